// A host page's iframes share a thread and a network, so a sim outside the viewport lets the visible ones start first.

const MAX_WAIT_MS = 5000;
const POLL_MS = 20;
/** A host that isn't being rendered, as in a background tab, never reports where its frames are. */
const MAX_LOCATING_MS = 500;

declare global {
  interface Window {
    microsimsAhead?: Promise<HTMLIFrameElement[]>;
  }
}

const pause = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));

/** Waits for the host's next layout instead of forcing one, and returns the frames that are in its viewport. */
function framesInView(frames: Element[]): Promise<Element[]> {
  return new Promise((resolve) => {
    // This frame's own observer would have to wait until this frame is rendered.
    const observer = new (parent as typeof window).IntersectionObserver((entries) => {
      observer.disconnect();
      resolve(entries.filter(({ isIntersecting }) => isIntersecting).map(({ target }) => target));
    });
    for (const frame of frames) observer.observe(frame);
    setTimeout(resolve, MAX_LOCATING_MS, frames);
  });
}

async function findSimsAhead(): Promise<HTMLIFrameElement[]> {
  if (!frameElement) return [];
  const others = [...parent.document.querySelectorAll('iframe, micro-sim')]
    .map((each) => (each.shadowRoot?.querySelector('iframe') ?? each) as HTMLIFrameElement)
    .filter((frame) => frame !== frameElement && /main\.html/.test(frame.src));
  if (!others.length) return [];
  const inView = await framesInView([frameElement, ...others]);
  return inView.includes(frameElement) ? [] : others.filter((frame) => inView.includes(frame));
}

/**
 * The sims that start before this one: those in view, unless this one is too. A cross-origin iframe can't see its
 * neighbors, so it has none. The answer is on `window` so that begin.ts and page.ts share it.
 */
export const simsAhead = (): Promise<HTMLIFrameElement[]> => (window.microsimsAhead ??= findSimsAhead());

/** Rejects if the iframe has another origin, or if its sim fails. */
async function untilReady(frame: HTMLIFrameElement): Promise<void> {
  for (let waited = 0; !frame.contentWindow!.microsim && waited < MAX_WAIT_MS; waited += POLL_MS) await pause(POLL_MS);
  await frame.contentWindow!.microsim?.ready;
}

/** Resolves once the sims ahead of this one are ready, this one is in view, or MAX_WAIT_MS has passed. */
export async function yieldToVisibleSims(): Promise<void> {
  const timeout = pause(MAX_WAIT_MS);
  const ahead = await simsAhead();
  if (!ahead.length) return;
  let observer: IntersectionObserver | undefined;
  const scrolledTo = new Promise<void>((resolve) => {
    observer = new IntersectionObserver((entries) => entries.at(-1)!.isIntersecting && resolve());
    observer.observe(document.documentElement);
  });
  await Promise.race([Promise.allSettled(ahead.map(untilReady)), scrolledTo, timeout]);
  observer?.disconnect();
}
