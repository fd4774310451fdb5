// The postMessage API. It accepts only well-formed messages from the parent window. See HostMessage and FrameMessage in
// microsim.d.ts.

import { withDecimalPoint } from '../../common/decimal';
import { neededSize } from './height';
import { embedded, postToHost } from '../../common/host-page';
import type { FrameMessage, HostMessage, MicroSim, Situation, Value } from '../../microsim';
import { applyTheme, THEMES } from '../../screen/environment';

const MAX_CHARACTERS = 100_000;
const MAX_SETTINGS = 1000;

let isSubscribed = false;

/** Starts answering the host page. Messages that arrive before the sim is ready are answered once it is. */
export function listenToHost(sim: MicroSim): void {
  if (!embedded) return;
  window.addEventListener('message', async ({ source, data }: MessageEvent<unknown>) => {
    if (source !== window.parent || !isHostMessage(data, sim.id)) return;
    if (data.op === 'theme') applyTheme(data.theme);
    await sim.ready.catch(() => {});
    postToHost(handleMessage(sim, data));
  });
}

/** Sends the sim's state to the host page, if it has subscribed with `watch`. */
export function notifyWatcher(sim: MicroSim): void {
  if (isSubscribed) postToHost({ type: 'microsim-change', id: sim.id, ...snapshot(sim) });
}

/** Performs the message's operation and returns the reply. */
function handleMessage(sim: MicroSim, message: HostMessage): FrameMessage {
  const { id, op } = message;
  const replyBase = { type: 'microsim-reply', id, op, ...neededSize() } as const;
  let echoedRequest = {};
  try {
    // The reply echoes the message's `request` member. Clone it first, so that one that can't be sent back (a port or a
    // stream) fails before the sim changes.
    if ('request' in message) echoedRequest = structuredClone({ request: message.request });
    checkSize(message);
    if (op === 'set') {
      if ('texts' in message) setAll(sim, message.texts);
      else {
        const { control, text, value } = message as { control: string; text?: unknown; value: Value };
        set(sim, control, typeof text === 'string' ? parseValue(sim, control, text) : value);
      }
    }
    if (op === 'press') sim.press(message.control);
    if (op === 'advance') sim.advance(message.seconds);
    if (op === 'seek') sim.seek(message.seconds);
    if (op === 'reset') sim.reset();
    if (op === 'watch') isSubscribed = true;
    return {
      ...replyBase,
      ...echoedRequest,
      ok: true,
      ...(op === 'link' && { link: sim.link(message.what) }),
      ...(op === 'history' && { history: sim.history() }),
      ...snapshot(sim),
    };
  } catch (error) {
    return { ...replyBase, ...echoedRequest, ok: false, error: String(error) };
  }
}

function checkSize(message: object): void {
  const { control, text, value, what, texts } = message as Record<string, unknown>;
  const settings = Object.entries(texts ?? {});
  if (settings.length > MAX_SETTINGS || [control, text, value, what, settings].join('').length > MAX_CHARACTERS)
    throw new RangeError(`A message can have at most ${MAX_CHARACTERS} characters and ${MAX_SETTINGS} settings.`);
}

function snapshot(sim: MicroSim): Situation {
  return {
    ...neededSize(),
    state: sim.state(),
    words: sim.describe(),
    hint: sim.hint(),
    now: sim.now,
    end: sim.end,
  };
}

/** Sets a control. The name 'only' isn't a control: as in a URL, it lists the controls to show. */
function set(sim: MicroSim, control: string, value: Value): void {
  if (control === 'only') sim.only(String(value));
  else sim.set(control, value);
}

/**
 * Sets controls in the order the sim declares them, as URL parameters do, because one can limit another. For example,
 * the number of replicas (n) limits the write quorum (w).
 */
function setAll(sim: MicroSim, texts: Record<string, string>): void {
  const order = sim.controls().map(({ id }) => id);
  const controls = Object.keys(texts).sort((a, b) => order.indexOf(a) - order.indexOf(b));
  let firstError: unknown;
  for (const control of controls) {
    try {
      set(sim, control, parseValue(sim, control, texts[control]!));
    } catch (error) {
      firstError ??= error; // still set the remaining controls
    }
  }
  if (firstError) throw firstError;
}

/** Parses a control's value the same way as a URL parameter. */
function parseValue(sim: MicroSim, control: string, text: string): Value {
  const kind = sim.controls().find(({ id }) => id === control)?.kind;
  return kind === 'slider' ? Number(withDecimalPoint(text)) : kind === 'toggle' ? !['0', 'false'].includes(text) : text;
}

/** Whether the data is a well-formed message for this sim. It checks only the types. The sim validates the values. */
function isHostMessage(data: unknown, simId: string): data is HostMessage {
  if (typeof data !== 'object' || data === null) return false;
  const { type, id, op, control, value, text, texts, seconds, what, theme } = data as Record<string, unknown>;
  if (type !== 'microsim' || id !== simId) return false;
  switch (op) {
    case 'set':
      return texts === undefined
        ? typeof control === 'string' &&
            (typeof text === 'string' || ['number', 'boolean', 'string'].includes(typeof value))
        : typeof texts === 'object' && texts !== null && Object.values(texts).every((each) => typeof each === 'string');
    case 'press':
      return typeof control === 'string';
    case 'advance':
    case 'seek':
      return typeof seconds === 'number';
    case 'link':
      return typeof what === 'string';
    case 'theme':
      return THEMES.includes(theme as never);
    case 'reset':
    case 'state':
    case 'hint':
    case 'size':
    case 'watch':
    case 'history':
      return true;
    default:
      return false;
  }
}
