// A host page's iframes share a thread and a network, so a sim outside the viewport lets the visible ones start first.

const MAX_WAIT_MS = 5000;
const POLL_MS = 20;

const pause = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));

function isInView(frame: Element): boolean {
  const { top, bottom, left, right } = frame.getBoundingClientRect();
  return bottom > 0 && top < parent.innerHeight && right > 0 && left < parent.innerWidth;
}

/**
 * The sims that start before this one: those in view, unless this one is too. A cross-origin iframe can't see its
 * neighbors, so it has none.
 */
export function simsAhead(): HTMLIFrameElement[] {
  if (!frameElement || isInView(frameElement)) return [];
  return [...parent.document.querySelectorAll('iframe, micro-sim')]
    .map((each) => (each.shadowRoot?.querySelector('iframe') ?? each) as HTMLIFrameElement)
    .filter((frame) => /main\.html/.test(frame.src) && isInView(frame));
}

/** Rejects if the iframe has another origin, or if its sim fails. */
async function untilReady(frame: HTMLIFrameElement): Promise<void> {
  for (let waited = 0; !frame.contentWindow!.microsim && waited < MAX_WAIT_MS; waited += POLL_MS) await pause(POLL_MS);
  await frame.contentWindow!.microsim?.ready;
}

/** Resolves once the sims ahead of this one are ready, this one is in view, or MAX_WAIT_MS has passed. */
export async function yieldToVisibleSims(): Promise<void> {
  const ahead = simsAhead();
  if (!ahead.length) return;
  let observer: IntersectionObserver | undefined;
  const scrolledTo = new Promise<void>((resolve) => {
    observer = new IntersectionObserver((entries) => entries.at(-1)!.isIntersecting && resolve());
    observer.observe(document.documentElement);
  });
  await Promise.race([Promise.allSettled(ahead.map(untilReady)), scrolledTo, pause(MAX_WAIT_MS)]);
  observer?.disconnect();
}
