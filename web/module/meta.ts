/** The content of the named meta element, or '' if there is none. */
export function meta(name: string, page = document): string {
  return page.querySelector<HTMLMetaElement>(`meta[name="${name}"]`)?.content ?? '';
}

/** The iframe's title on the host page, which tells two instances of a sim apart, or else the sim's own title. */
export const instanceName = (): string => window.frameElement?.getAttribute('title') || document.title;
