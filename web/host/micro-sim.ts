// The <micro-sim> custom element: a sim in an iframe, configured through attributes.
//
//   <micro-sim name="quorum-calculator" n="5" w="3"></micro-sim>
//   <micro-sim name="quorum-calculator" settings="n=5&w=3"></micro-sim>
//
// The attributes are reconciled with the running sim whenever either changes, so they can be set before or after it
// loads.

import { DATA_SIMS_ADVICE, diagnoseMissingSim } from './diagnose';
import { attempt } from '../common/attempt.mjs';
import { element, setHidden } from '../common/element';
import { countEarlierTwins, TWIN_NAME } from '../common/twins';
import { lacksEndTag } from './end-tag';
import {
  frameUrl,
  addStyles,
  elements,
  connectedFrames,
  parseSettings,
  borrowing,
  navigate,
  postToSim,
} from './frames';
import { fixedHeight } from './height';
import { HOST_CSS, FULL_WIDTH_CSS } from './print';
import type { FrameMessage, MicroSimElement, OwnGuide } from '../microsim';

/** Each sim's height in pixels with all panels closed, by name. The build fills this in. */
declare const HEIGHTS: Record<string, number>;

/** Global HTML attributes and `settings`, which aren't passed to the sim as parameters. */
const GLOBAL_ATTRIBUTES = /^(id|class|style|title|slot|part|hidden|inert|dir|role|tabindex|settings|(data|aria)-.*)$/;
/** Parameters that only apply at startup. Changing one reloads the sim. */
const STARTUP_PARAMS =
  /^(name|link-version|seed|do|at|play|guide|score|story|task|figure|progress|fuzz|paused|timeline|goals|accent|theme|scale|renderer|lang)$/;

const STYLES = `:host{display:block;width:-moz-available;width:-webkit-fill-available}
:host([hidden]),[hidden]{display:none!important}
p{overflow-wrap:anywhere}
img{display:block;max-width:100%}
iframe{display:block;width:100%;max-height:100%;border:0;${FULL_WIDTH_CSS}}`;

const UNCLOSED_MESSAGE =
  'This sim seems to lack its end tag. Write <micro-sim …></micro-sim>: HTML ignores the slash in <micro-sim … />.';

/** How long a visible iframe may take to load. Some browsers fire no event for a blocked iframe. */
const LOAD_TIMEOUT_MS = 12_000;

const findScriptUrl = () => globalThis.document?.querySelector<HTMLScriptElement>('script[src*="/shared/embed"]')?.src;

// Read these now. With instant navigation, as in Material for MkDocs, relative URLs outlive the page that they were for.
const ownUrl = (globalThis.document?.currentScript as HTMLScriptElement | null)?.src ?? '';
const scriptUrl = /\/embed[^/]*$/.test(ownUrl) ? ownUrl : findScriptUrl();
const firstPageUrl = globalThis.document?.baseURI;
const firstFolder = globalThis.document?.documentElement.dataset.sims;

/** The URL of the sims folder: from the nearest data-sims attribute, else this script's location, else /sims/. */
export function simsFolderUrl(sim: Element): URL {
  const holder = sim.closest<HTMLElement>('[data-sims]');
  const url = scriptUrl ?? findScriptUrl();
  if (!holder && url) return new URL('..', url);
  const folder = holder?.dataset.sims ?? '/sims/';
  const isFromFirstPage = holder === document.documentElement && folder === firstFolder;
  return new URL(folder.replace(/[^/]$/, '$&/'), isFromFirstPage ? firstPageUrl : document.baseURI);
}

/** The language that an element inherits, looking through shadow roots. */
function inheritedLanguage(sim?: Element): string | undefined {
  return (
    sim &&
    (sim.closest<HTMLElement>('[lang]:not([lang=auto])')?.lang ??
      inheritedLanguage((sim.getRootNode() as ShadowRoot).host))
  );
}

/** The file named by the `guide` parameter. Empty if the parameter only turns scoring on or off. */
const guideFileName = (settings: URLSearchParams) => settings.get('guide')?.replace(/^(0|1|true|false)$/, '');

/** Serializes the settings for the sim's URL. `guide=own` tells the sim to expect a guide file in a message. */
function serializeSettings(wanted: URLSearchParams): string {
  const settings = new URLSearchParams(wanted);
  settings.delete('name');
  if (guideFileName(settings)) settings.set('guide', 'own');
  return `${settings}`;
}

// HTMLElement doesn't exist during server-side rendering.
export class SimElement extends (globalThis.HTMLElement ?? Object) implements MicroSimElement {
  state: object | undefined;
  // The iframe lives in a shadow tree, so the page's iframe styles don't affect it and frameworks don't remove it as an
  // unknown child.
  readonly #frame = element('iframe', { loading: 'lazy', allow: 'fullscreen' });
  readonly #error = element('p', { hidden: true });
  readonly #endTagWarning = element('p', { hidden: true });
  readonly #fallbackContent = element('slot', { hidden: true });
  /** The settings that the sim was loaded with, or that were last sent to it. */
  #sentSettings = new URLSearchParams();
  #ready = false;
  /** The messages that wait for the sim to be ready. */
  readonly #queue: object[] = [];
  /** A token that identifies the current load attempt. Cleared when the sim responds. */
  #loadAttempt: object | undefined;
  #loadTimer = 0;
  readonly #visibilityObserver = new IntersectionObserver((entries) => {
    clearTimeout(this.#loadTimer);
    if (entries.pop()!.isIntersecting)
      this.#loadTimer = window.setTimeout(() => this.#checkLoaded(true), LOAD_TIMEOUT_MS);
  });

  constructor() {
    super();
    const tree = this.attachShadow({ mode: 'open' });
    addStyles(tree, STYLES + HOST_CSS);
    tree.append(this.#error, this.#frame, this.#endTagWarning, this.#fallbackContent);
    this.#frame.addEventListener('load', () => this.#checkLoaded(false));
    new MutationObserver(() => this.isConnected && this.#syncSettings()).observe(this, { attributes: true });
  }

  disconnectedCallback(): void {
    elements.delete(this);
    connectedFrames.delete(this.#frame);
    this.#stopWaiting();
  }

  connectedCallback(): void {
    elements.add(this);
    this.#load();
    void lacksEndTag(this).then((lacks) => {
      if (!lacks) return;
      this.#endTagWarning.textContent = UNCLOSED_MESSAGE;
      for (const part of [this.#endTagWarning, this.#fallbackContent]) setHidden(part, false);
    });
  }

  ask(message: object): void {
    // Send changed attributes first, because the MutationObserver won't report them until the current script ends.
    if (this.isConnected) this.#syncSettings();
    if (this.#ready && this.isConnected) postToSim(this.#frame, message);
    else this.#queue.push(message);
  }

  /** Reading `play` gives the method `play(url)`. */
  get play(): (url: string) => void {
    return this.#play;
  }

  /** Assigning `play` sets the attribute, because React and Vue assign to a property of the same name if one exists. */
  set play(value: unknown) {
    if (value === undefined || value === null) this.removeAttribute('play');
    else this.setAttribute('play', `${value}`);
  }

  /** Loads a link, which keeps this element's look and can give its settings back. */
  #play(url: string): void {
    this.#open(url, borrowing(this.#wantedSettings()));
  }

  #open(url: string, extraParams = ''): void {
    this.#sentSettings = this.#wantedSettings();
    this.#ready = false;
    this.#showError();
    this.#loadAttempt = {};
    this.#visibilityObserver.observe(this.#frame);
    navigate(this.#frame, url, extraParams);
  }

  /** Handles a message from the sim. */
  handleMessage(message: FrameMessage): void {
    const { type, id } = message;
    if ('state' in message) this.state = message.state;
    if (type === 'microsim-loading' && id === this.#sentSettings.get('name')) void this.#sendGuide();
    // Clear any error. Only these two messages prove that the new sim works, since others may come from the old one.
    if (/loading|ready/.test(type)) this.#showError();
    if (type !== 'microsim-ready') return;
    this.#ready = true;
    this.#syncSettings();
    postToSim(this.#frame, { op: 'watch' });
    for (const waiting of this.#queue.splice(0)) this.ask(waiting);
  }

  /** Fetches the author's guide file and sends it to the sim, whose CSP doesn't let it fetch the file itself. */
  async #sendGuide(): Promise<void> {
    const file = guideFileName(this.#sentSettings);
    if (!file) return;
    const guide: OwnGuide = { type: 'microsim-steps', file, settings: serializeSettings(this.#sentSettings) };
    try {
      const response = await fetch(file);
      if (response.ok) guide.bytes = new Uint8Array(await response.arrayBuffer());
      else guide.error = `status ${response.status} for ${response.url}`;
    } catch (error) {
      guide.error = `${error}`;
    }
    if (file === guideFileName(this.#sentSettings)) postToSim(this.#frame, guide);
  }

  /** If the iframe shows no sim, displays the reason. */
  async #checkLoaded(timedOut: boolean): Promise<void> {
    const attempt = this.#loadAttempt;
    const page = this.#frame.contentDocument; // null if it is cross-origin or was blocked
    const isBlank = page?.URL === 'about:blank';
    if (!attempt || (isBlank && !timedOut) || page?.querySelector('[name=microsim]')) return;
    const isMissing = () => attempt === this.#loadAttempt;
    const content = await diagnoseMissingSim(frameUrl(this.#frame), isBlank ? null : page, isMissing);
    if (!isMissing()) return;
    connectedFrames.delete(this.#frame);
    this.#showError(...content);
  }

  #stopWaiting(): void {
    this.#loadAttempt = undefined;
    this.#visibilityObserver.disconnect();
    clearTimeout(this.#loadTimer);
  }

  /** The sim's name and settings according to the current attributes. */
  #wantedSettings(): URLSearchParams {
    const wanted = parseSettings(this.getAttribute('settings') ?? '');
    for (const { name, value } of this.attributes)
      if (!GLOBAL_ATTRIBUTES.test(name)) wanted.set(name, name === 'name' ? value.toLowerCase() : value);
    if (wanted.get('lang') === 'auto') wanted.set('lang', inheritedLanguage(this) || 'en');
    return wanted;
  }

  /** Reloads the sim if the language that it should use has changed. */
  followLanguage(): void {
    if (this.#wantedSettings().get('lang') !== this.#sentSettings.get('lang')) this.#load();
  }

  /** Sends changed settings to the running sim, or reloads it if one of them only applies at startup. */
  #syncSettings(): void {
    const [sent, wanted] = [this.#sentSettings, this.#wantedSettings()];
    const changed = [...new Set([...sent.keys(), ...wanted.keys()])].filter(
      (name) => sent.get(name) !== wanted.get(name),
    );
    // Removing an attribute that had a value needs a reload to restore the default. There are two exceptions: a boolean
    // attribute becomes false, and `only` becomes empty.
    const wasValueRemoved = (name: string) => !wanted.has(name) && name !== 'only' && sent.get(name) !== '';
    if (changed.some((name) => STARTUP_PARAMS.test(name) || wasValueRemoved(name))) return this.#load();
    if (!this.#ready || !changed.length) return;
    this.#sentSettings = wanted;
    const texts = changed.map((name) => [name, wanted.get(name) ?? (name === 'only' ? '' : 'false')]);
    postToSim(this.#frame, { op: 'set', texts: Object.fromEntries(texts) });
  }

  #load(): void {
    const { name, ...settings } = Object.fromEntries(this.#wantedSettings());
    if (!name) return this.#showError('This sim lacks its name.');
    const url = attempt(() => new URL(`${name}/main.html`, simsFolderUrl(this)));
    if (!url) return this.#showError(DATA_SIMS_ADVICE); // the host page has no usable base URL
    const frame = this.#frame;
    frame.title = this.title || name.replace(/-/g, ' ');
    const twins = countEarlierTwins(this, name);
    if (twins) frame.name = TWIN_NAME + twins;
    frame.style.height =
      fixedHeight(frame) ||
      `${((settings.figure ? 0 : HEIGHTS[name]) || 520) * +(settings.scale ?? '1').replace(',', '.')}px`;
    url.hash = serializeSettings(this.#wantedSettings());
    this.#open(url.href);
    if (!HEIGHTS[name]) console.error(`There is no sim “${name}”. There are ${Object.keys(HEIGHTS).join(', ')}.`);
  }

  /** Shows an error and the author's fallback content in place of the sim. With no arguments, shows the sim again. */
  #showError(...content: (string | Node)[]): void {
    const isOk = !content.length;
    this.#stopWaiting();
    this.#error.replaceChildren(...content);
    setHidden(this.#error, isOk);
    setHidden(this.#fallbackContent, isOk && !!this.#endTagWarning.hidden);
    setHidden(this.#frame, !isOk);
  }
}
