// Recognizes a replay link that has lost its end, as happens when mail wraps it.

/** `fragment` has the parameters after the "#", where web/page/results/report.ts puts a replay. */
export function isCutShort(fragment: string): boolean {
  const has = (name: string) => fragment.includes(`&${name}=`);
  if (fragment.includes('&play=1')) return false;
  // Only a handwritten link has a run but no link-version.
  if (fragment.startsWith('play=1')) return (has('task') && has('link-version')) || !(has('do') || has('at'));
  // Up to 0.8.0, a replay had play=1 only at its end. A link to settings has no `at` either.
  const mayBeSettings = has('speed') || has('program') || /&seed=\d+($|&(?!do?\b)\w)/.test(fragment);
  return /&task=[\w-]+&li/.test(fragment) && !has('at') && !mayBeSettings;
}
