// A host page's iframes share a thread and a network, so a sim outside the viewport lets the visible ones start first.

const MAX_WAIT_MS = 5000;
const POLL_MS = 20;

const pause = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));

function isInView(frame: Element): boolean {
  const { top, bottom } = frame.getBoundingClientRect();
  return top <= parent.innerHeight && bottom >= 0;
}

/** False for a cross-origin iframe, which can't tell. */
export const isOutOfView = (): boolean => !!frameElement && !isInView(frameElement);

/** Rejects if the iframe has another origin, or if its sim fails. */
async function untilReady(frame: HTMLIFrameElement): Promise<void> {
  for (let waited = 0; !frame.contentWindow!.microsim && waited < MAX_WAIT_MS; waited += POLL_MS) await pause(POLL_MS);
  await frame.contentWindow!.microsim?.ready;
}

/**
 * Resolves once the sims in the host's viewport are ready, this one is in view, or MAX_WAIT_MS has passed. A cross-origin
 * iframe can't see its neighbors, so it never waits.
 */
export async function yieldToVisibleSims(): Promise<void> {
  if (!isOutOfView()) return;
  const visibleSims = [...parent.document.querySelectorAll('iframe, micro-sim')]
    .map((each) => (each.shadowRoot?.querySelector('iframe') ?? each) as HTMLIFrameElement)
    .filter((frame) => /main\.html/.test(frame.src) && isInView(frame));
  let observer: IntersectionObserver | undefined;
  const scrolledTo = new Promise<void>((resolve) => {
    observer = new IntersectionObserver((entries) => entries.at(-1)!.isIntersecting && resolve());
    observer.observe(document.documentElement);
  });
  await Promise.race([Promise.allSettled(visibleSims.map(untilReady)), scrolledTo, pause(MAX_WAIT_MS)]);
  observer?.disconnect();
}
