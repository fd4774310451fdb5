// Fits a sim's iframe to the reader's screen in a book, which needn't load sims/shared/embed.js.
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

  // After a jump, Material for MkDocs leaves up to this much between its header and a heading.
  const GAP_BELOW_HEADER = 24;

  const frame = /** @type {HTMLIFrameElement | null} */ (window.frameElement);
  if (!frame) return;

  const host = parent;

  // The host page outlives this one, for example if a link opens another run in the frame.
  const lifetime = new AbortController();
  const { signal } = lifetime;
  addEventListener('pagehide', ({ persisted }) => persisted || lifetime.abort());

  // A lesson's embed code has a placeholder for the book's URL if mkdocs.yml had none when the sims were copied.
  for (const code of host.document.querySelectorAll('pre')) {
    const texts = host.document.createTreeWalker(code, NodeFilter.SHOW_TEXT);
    for (let text = texts.nextNode(); text; text = texts.nextNode())
      text.nodeValue = text.nodeValue?.replaceAll('https://YOUR-SITE/', new URL('../../', location.href).href) ?? '';
  }

  /** The heading right above the sim, or above the folded specification that precedes it. */
  const findHeading = () => {
    const sim = /** @type {ShadowRoot} */ (frame.getRootNode()).host ?? frame;
    let before = (sim.closest('p') ?? sim).previousElementSibling;
    if (before?.matches('details')) before = before.previousElementSibling;
    return before?.matches('h2, h3, h4, h5, h6') ? /** @type {HTMLElement} */ (before) : undefined;
  };

  /**
   * If the screen has no room for both the sim and its heading, a jump to the heading scrolls it behind the book's header.
   * @type {(heading: HTMLElement, header: Element) => void}
   */
  const aimAtSim = (heading, header) => {
    const headingTop = heading.getBoundingClientRect().top;
    const { top, bottom } = frame.getBoundingClientRect();
    const headerHeight = header.getBoundingClientRect().height;
    const showsBottom = host.innerHeight - (bottom - headingTop);
    const showsTop = headerHeight - (top + frame.clientTop - headingTop);
    const margin = parseFloat(host.getComputedStyle(heading).scrollMarginTop);
    const hasJustJumped = heading.matches(':target') && Math.abs(headingTop - margin) < 2;
    const hasRoom = showsBottom >= headerHeight + GAP_BELOW_HEADER;
    heading.style.scrollMarginTop = hasRoom ? '' : `${Math.max(showsBottom, showsTop)}px`;
    if (hasJustJumped) heading.scrollIntoView();
  };

  const [heading, header] = [findHeading(), host.document.querySelector('.md-header')];
  if (heading && header) {
    const aim = () => aimAtSim(heading, header);
    // A browser may not run the observers of a frame that is out of sight, so this one is the host's.
    const observer = new /** @type {typeof window} */ (host).ResizeObserver(aim);
    observer.observe(frame);
    host.addEventListener('resize', aim, { signal });
    signal.addEventListener('abort', () => observer.disconnect());
  }

  if (frame.hasAttribute('data-height') || frame.style.height) return;
  if (!STOCK_HEIGHTS.includes(parseInt(frame.height, 10))) return;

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

  host.addEventListener('message', onMessage, { signal });
  host.addEventListener('resize', sendWindowHeight, { signal });
  signal.addEventListener('abort', () => hasEmbedScript() || frame.style.removeProperty('height'));

  // The sim may have sent its height before this script loaded.
  const id = document.querySelector('meta[name=microsim]')?.getAttribute('content');
  if (!hasEmbedScript()) tellSim({ type: 'microsim', id, op: 'size' });
})();
