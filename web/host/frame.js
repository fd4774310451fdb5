// Sizes a sim's iframe in a book that doesn't load sims/shared/embed.js.
//
// No fixed height suits every reader: the one for a desktop puts the buttons below the edge of a phone's screen. The sim
// works out the height that it needs and sends it to its host page. This script runs inside the frame, and acts on that
// message in the host's place. It leaves a frame alone if the author chose its height, or if it is on another origin.
//
// The copy command puts it into each sim's folder in an MkDocs book, and replaces it on every upgrade.

(() => {
  // The MicroSim book tools read the sim's height from this line.
  const canvasHeight = 0;

  // The heights that no author chose: ours, and the one that those tools give a new iframe, whichever sim it shows.
  const STOCK_HEIGHTS = [canvasHeight + 2, 450];

  const frame = /** @type {HTMLIFrameElement | null} */ (window.frameElement);
  if (!frame || frame.hasAttribute('data-height') || frame.style.height) return;
  if (!STOCK_HEIGHTS.includes(parseInt(frame.height, 10))) return;

  const host = parent;

  /** embed.js sizes the frames itself, and may load after this script. */
  const hasEmbedScript = () => Boolean(host.customElements.get('micro-sim'));

  /** The sim accepts messages only from its host page. @param {object} data */
  const tellSim = (data) => dispatchEvent(new MessageEvent('message', { source: host, data }));

  /** Lets a figure ask for a height that fits the window. A host that is itself in a frame may grow with its content. */
  const sendWindowHeight = () => {
    if (host === top) tellSim({ type: 'microsim-window', height: host.innerHeight });
  };

  /** @param {number} height  the room that the sim gets, inside the frame's border */
  const resize = (height) => {
    const hasBorderBox = host.getComputedStyle(frame).boxSizing === 'border-box';
    const border = hasBorderBox ? frame.offsetHeight - frame.clientHeight : 0;
    frame.style.height = `${height + border}px`;
  };

  /** @param {MessageEvent} event */
  const onMessage = ({ source, data }) => {
    const hasHeight = /^microsim-(resize|reply)$/.test(data?.type) && data.height > 0;
    if (source !== window || !hasHeight || hasEmbedScript()) return;
    resize(data.height);
    sendWindowHeight();
  };

  host.addEventListener('message', onMessage);
  host.addEventListener('resize', sendWindowHeight);

  // The host page outlives this one, for example if a link opens another run in the frame.
  addEventListener('pagehide', ({ persisted }) => {
    if (persisted) return;
    host.removeEventListener('message', onMessage);
    host.removeEventListener('resize', sendWindowHeight);
    if (!hasEmbedScript()) frame.style.removeProperty('height');
  });

  // The sim may have sent its height before this script loaded.
  const id = document.querySelector('meta[name=microsim]')?.getAttribute('content');
  if (!hasEmbedScript()) tellSim({ type: 'microsim', id, op: 'size' });
})();
