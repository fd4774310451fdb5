// Keeps a sim's controls in view in a book that doesn't load sims/shared/embed.js.
//
// An iframe's height is fixed, but on a phone the controls wrap onto more lines, and the last ones would end up below
// its edge. This script runs inside the frame and makes it as tall as they need. It never makes a frame shorter than
// its author did. It leaves a frame alone if that has a data-height, or is on another origin.
//
// The copy command puts it into each sim's folder in an MkDocs book, and replaces it on every upgrade.

(() => {
  // The MicroSim book tools read the sim's height from this line.
  const canvasHeight = 0;

  // The height that those tools give a new iframe, whichever sim it shows.
  const STOCK_HEIGHT = '450px';

  const frame = /** @type {HTMLIFrameElement | null} */ (window.frameElement);
  const layout = document.querySelector('.layout');
  if (!frame || !layout || frame.hasAttribute('data-height')) return;

  /** embed.js sizes the frames itself, and may load after this script. */
  const hostSizesFrames = () => Boolean(parent.customElements.get('micro-sim'));

  /** Settings and full screen make do with whatever room there is. */
  const isCovered = () => Boolean(document.fullscreenElement) || layout.matches('.settings-open');

  /** @param {number} height  the room that the sim should get, inside the frame's border */
  const growTo = (height) => {
    if (height <= innerHeight) return;
    const hasBorderBox = parent.getComputedStyle(frame).boxSizing === 'border-box';
    const border = hasBorderBox ? frame.offsetHeight - innerHeight : 0;
    frame.style.minHeight = `${height + border}px`;
  };

  const fit = () => {
    if (isCovered()) return;
    // Start from the author's height, so that the frame shrinks back when the phone is turned sideways.
    frame.style.removeProperty('min-height');
    if (hostSizesFrames()) return;
    if (frame.getAttribute('height') === STOCK_HEIGHT) growTo(canvasHeight);
    // The layout is taller than the frame only once the scene can't shrink any further.
    growTo(Math.ceil(layout.getBoundingClientRect().height - 0.5));
  };

  // Resizing the frame from within the observer would be reported as a loop.
  const observer = new ResizeObserver(() => requestAnimationFrame(fit));
  observer.observe(layout);

  // While the frame is held at a greater height, the layout can't reveal that it needs less. The scene grows instead.
  const stage = document.querySelector('.stage');
  if (stage) observer.observe(stage);

  // A link may open another page in the frame.
  addEventListener('pagehide', () => frame.style.removeProperty('min-height'));
})();
