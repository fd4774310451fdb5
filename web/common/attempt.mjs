/**
 * Returns what `use` returns, or undefined if it throws.
 * @type {<Result>(use: () => Result) => Result | undefined}
 */
export const attempt = (use) => {
  try {
    return use();
  } catch {
    return undefined;
  }
};
