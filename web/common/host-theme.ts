// Tells whether a host page is light or dark, however that page implements its themes.

/**
 * Whether the page around the element is dark. Light text implies a dark theme. Some pages signal their theme only with
 * an attribute or a class ("slate" is the dark theme of Material for MkDocs).
 */
function isDark(element: Element): boolean {
  const { documentElement, body } = element.ownerDocument;
  const themeNames = [documentElement, body].flatMap(({ classList, dataset }) => [
    ...classList,
    dataset.theme,
    dataset.bsTheme,
    dataset.mdColorScheme,
  ]);
  const { color } = getComputedStyle(element);
  const [firstComponent = 0, green = 0] = color.split(/[( ]/).map(parseFloat).filter(Number.isFinite);
  // Use the green channel of rgb(). In lab() and lch() lightness comes first and runs to 100; in oklab() and oklch(),
  // to 1.
  const textLightness = /^rgb/.test(color) ? green / 255 : /^l/.test(color) ? firstComponent / 100 : firstComponent;
  return themeNames.includes('dark') || themeNames.includes('slate') || textLightness > 0.5;
}

export const themeAround = (element: Element): 'dark' | 'light' => (isDark(element) ? 'dark' : 'light');

/** Inside a sim's page, the theme that `wanted` stands for. With 'auto', a same-origin iframe takes its host's. */
export const resolveTheme = (wanted: string): string =>
  wanted === 'auto' && frameElement ? themeAround(frameElement) : wanted;
