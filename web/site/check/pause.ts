// Keeps a long job from blocking the page.

const SLICE_MS = 20;

let sliceStart = 0;

/** Lets the page respond if the job has run for a while. Unlike a timer, a message isn't held back in a hidden tab. */
export async function pause(): Promise<void> {
  if (performance.now() - sliceStart < SLICE_MS) return;
  await nextTask();
}

export async function nextTask(): Promise<void> {
  const { port1, port2 } = new MessageChannel();
  await new Promise((resolve) => {
    port1.onmessage = resolve;
    port2.postMessage(0);
  });
  port1.close();
  sliceStart = performance.now();
}
