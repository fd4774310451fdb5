// The author's color for a sim's buttons and sliders (controls/kit/controls.css), and for the pages around the sims.

type Rgb = number[];

const BLACK: Rgb = [0, 0, 0];
const WHITE: Rgb = [255, 255, 255];
/** The luminance limits that give an outline 3:1 contrast: `lightest` in the light theme, `darkest` in the dark one. */
const OUTLINE = { lightest: 0.24, darkest: 0.2 };
/** The same for text, which needs 4.5:1. */
const TEXT = { lightest: 0.15, darkest: 0.32 };
/** Above this luminance, black text has more contrast than white. Either way, it has at least 4.5:1. */
const NEEDS_BLACK_TEXT = 0.179;

/** Takes a CSS color's name, or its hex digits with or without the "#". */
export function parseAccent(text: string): Rgb | undefined {
  const color = text.replace(/^#?([\da-f]{3}|[\da-f]{6})$/i, '#$1');
  if (!/^(#(\w{3}){1,2}|[a-z]+)$/i.test(color)) return undefined;
  const probe = document.documentElement.appendChild(document.createElement('i'));
  probe.style.backgroundColor = color;
  const channels = /^rgb\((.*)\)$/.exec(getComputedStyle(probe).backgroundColor)?.[1];
  probe.remove();
  return channels?.split(',').map(Number);
}

/** Relative luminance, as WCAG 2 defines it. */
function luminance(color: Rgb): number {
  const [red = 0, green = 0, blue = 0] = color.map((channel) =>
    channel <= 10 ? channel / 255 / 12.92 : ((channel / 255 + 0.055) / 1.055) ** 2.4,
  );
  return 0.2126 * red + 0.7152 * green + 0.0722 * blue;
}

function mixedUntil(color: Rgb, other: Rgb, isEnough: (luminance: number) => boolean): Rgb {
  const mixed = () => color.map((channel, i) => 0.95 * channel + 0.05 * other[i]!);
  return isEnough(luminance(color)) ? color : mixedUntil(mixed(), other, isEnough);
}

const css = (color: Rgb): string => `rgb(${color.map(Math.round).join(' ')})`;

/** The accent as a CSS color that is within these limits in either theme. */
function legible(accent: Rgb, { lightest, darkest }: typeof OUTLINE): string {
  const onLight = mixedUntil(accent, BLACK, (value) => value <= lightest);
  const onDark = mixedUntil(accent, WHITE, (value) => value >= darkest);
  return `light-dark(${css(onLight)}, ${css(onDark)})`;
}

export function applyAccent(accent: Rgb): void {
  const { style } = document.documentElement;
  style.setProperty('--control-fill', css(accent));
  style.setProperty('--control-ink', css(luminance(accent) > NEEDS_BLACK_TEXT ? BLACK : WHITE));
  style.setProperty('--control-edge', legible(accent, OUTLINE));
}

/** Colors the links and buttons of a lesson or of the results page, given the book's `accent`. */
export function applyAccentToText(text: string | null): void {
  const accent = parseAccent(text ?? '');
  if (accent) document.documentElement.style.setProperty('--accent', legible(accent, TEXT));
}
