/** Adds the styles of a script that loads later. The page's policy would refuse a style element. */
export function addStyles(rules: string): void {
  try {
    const sheet = document.styleSheets[0]!;
    sheet.insertRule(`@media all{${rules}}`, sheet.cssRules.length);
  } catch {
    // The sheet is missing, or a server has redirected it to another site.
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(rules);
    document.adoptedStyleSheets.push(sheet);
  }
}
