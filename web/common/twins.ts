// Tells apart the frames of one sim on a host page. They share the tab's storage, but each needs its own bookmark.

/** A frame can't always see its <micro-sim>, so the element puts this and its countEarlierTwins() in the frame's name. */
export const TWIN_NAME = 'microsim-twin-';

/** How many iframes and <micro-sim> elements before this one show the same sim. */
export function countEarlierTwins(frame: Element, id: string): number {
  const all = [...(frame.getRootNode() as ParentNode).querySelectorAll('iframe,micro-sim')];
  const showsSim = (each: Element) => `/${each.getAttribute('src') ?? each.getAttribute('name')}/`.includes(`/${id}/`);
  return all.slice(0, all.indexOf(frame)).filter(showsSim).length;
}

/** What this frame adds to the key of its bookmark. It is empty for the first frame of a sim. */
export function twinSuffix(id: string): string {
  const position = ownPosition(id);
  return position > 0 ? ` ${position}` : '';
}

function ownPosition(id: string): number {
  if (window.name.startsWith(TWIN_NAME)) return Number(window.name.slice(TWIN_NAME.length));
  if (frameElement) return countEarlierTwins(frameElement, id);
  // A host on another origin reveals only the order of its frames.
  return Array.from({ length: parent.length }, (_, i) => parent[i]).indexOf(window);
}
