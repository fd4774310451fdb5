const ENOUGH_IN_VIEW = 0.6;

/** Calls `onSeen` once, as soon as most of the element is in the viewport. */
export function onFirstView(element: Element, onSeen: () => void): void {
  const observer = new IntersectionObserver(
    (entries) => {
      if (entries.at(-1)!.intersectionRatio < ENOUGH_IN_VIEW) return;
      observer.disconnect();
      onSeen();
    },
    { threshold: ENOUGH_IN_VIEW },
  );
  observer.observe(element);
}
