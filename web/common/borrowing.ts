// A link that plays in an author's frame only borrows it. Its parameter `defaults` has the frame's own parameters, so
// that the page can keep their look and give their settings back (sims/stage/session/url_settings.hpp).

/** A link gets these from the frame, unless it sets them itself. */
const LOOK = ['only', 'figure', 'timeline', 'goals', 'accent', 'theme', 'scale', 'renderer', 'lang'];

/** These say how a page opens, and aren't settings. */
const OPENING = ['name', 'do', 'at', 'play', 'program', 'progress', 'story', 'guide', 'score', 'paused', 'fuzz'];

/** The id of a sim is the name of its folder. */
export const simIdIn = (url: string): string | undefined => /([^/]*)\/[^/]*$/.exec(url.split(/[?#]/)[0]!)?.[1];

/** The parameter that carries a page's settings, such as "&defaults=n%3D5". */
export function defaultsParameter(page: URLSearchParams): string {
  const settings = [...page].filter(([name]) => ![...LOOK, ...OPENING].includes(name));
  const query = settings.map((setting) => setting.map(encodeURIComponent).join('=')).join('&');
  return `&defaults=${encodeURIComponent(page.get('defaults') ?? query)}`;
}

/** A link's query, with the look and the settings of its frame. Another sim has no use for those settings. */
export function inFrame(query: string, frame: URLSearchParams): string {
  const link = new URLSearchParams(query);
  const look = LOOK.filter((name) => frame.has(name) && !link.has(name))
    .map((name) => `&${name}=${encodeURIComponent(frame.get(name)!)}`)
    .join('');
  const isSameSim = !frame.has('name') || frame.get('name') === simIdIn(location.href);
  const own = query.replace(/(^|&)defaults(=[^&]*)?(?=&|$)/g, '');
  return (own + look + (isSameSim ? defaultsParameter(frame) : '')).replace(/^&/, '');
}
