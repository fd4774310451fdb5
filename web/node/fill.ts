/** A sentence of texts.json with its values: "Line {line}" becomes "Line 7". */
export const fill = (sentence: string, values: Record<string, string | number>): string =>
  sentence.replace(/\{(\w+)\}/g, (whole, name: string) => String(values[name] ?? whole));
