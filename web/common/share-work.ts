// Shares the learner's work between open pages where storage doesn't: when it is full or blocked, and on a disk, where
// Firefox gives every file storage of its own.

import { attempt } from './attempt.mjs';
import { noteErasure, predatesErasure } from './browser-storage';
import {
  hasUnsavedWork,
  holder,
  keysStartingWith,
  OWN_WORK_EVENT,
  read,
  save,
  unsavedWork,
  WORK_EVENT,
} from './storage';
import type { LocalKey } from './stored';

declare global {
  interface Window {
    /** Tells the pages that share their unsaved work in memory from those of other tabs. */
    microsimTab?: number;
  }
}

/** A message without `work` asks for it. `null` means that a key is no longer unsaved. */
interface TabMessage {
  from: number;
  to?: number;
  work?: Record<string, string | null>;
}

const ERASED = 'erased';

export const isOnDisk = (): boolean => location.protocol === 'file:';

/** Every page that shows or stores a learner's work calls this once. */
export function shareWork(): void {
  shareWithOtherTabs();
  if (isOnDisk()) shareBetweenFiles();
}

/** A browser that blocks storage may block channels too. */
const openChannel = (): BroadcastChannel | undefined => attempt(() => new BroadcastChannel(WORK_EVENT));

export const shareErasure = (): void => openChannel()?.postMessage(ERASED);

export function shareWithOtherTabs(): void {
  const channel = openChannel();
  if (!channel) return;
  const from = (holder.microsimTab ??= Math.random());
  const post = (message: Omit<TabMessage, 'from'>) => predatesErasure() || channel.postMessage({ ...message, from });
  /** The keys that other tabs may hold as unsaved. Every other change reaches them through storage. */
  const shared = new Set(Object.keys(unsavedWork()));
  addEventListener(OWN_WORK_EVENT, ({ detail: key }: CustomEventInit<string>) => {
    if (key! in unsavedWork()) shared.add(key!);
    if (shared.has(key!)) post({ work: { [key!]: unsavedWork()[key!] ?? null } });
  });
  channel.onmessage = ({ data }: MessageEvent<TabMessage | typeof ERASED>) => {
    if (data === ERASED) {
      noteErasure();
      dispatchEvent(new Event(WORK_EVENT));
      return;
    }
    if (data.work === undefined) {
      if (data.from !== from && hasUnsavedWork()) post({ to: data.from, work: unsavedWork() });
      return;
    }
    for (const key of Object.keys(data.work)) shared.add(key);
    if (data.from !== from && (data.to ?? from) === from) {
      for (const [key, value] of Object.entries(data.work)) {
        if (value === null) delete unsavedWork()[key];
        else if (!data.to || !(key in unsavedWork())) unsavedWork()[key] = value;
      }
    }
    dispatchEvent(new Event(WORK_EVENT));
  };
  post({});
}

/** These list the tasks of every sim, and each file knows only some. */
const LISTS = ['microsims-finished', 'microsims-solved'];

const isWork = (key: string): key is LocalKey => /^microsims-(result-|program-|finished$|solved$)/.test(key);

/** The results page that this one has opened. */
let resultsWindow: Window | null = null;

/** On a disk, the results page gets the work from the page that opened it. */
export function openResultsFromDisk(url: string): void {
  resultsWindow = open(url);
}

/** Work travels from a sim to the page around it, and from there to the results page. */
function shareBetweenFiles(): void {
  const send = (keys: string[]) => {
    const work = Object.fromEntries(keys.filter(isWork).map((key) => [key, read(key)]));
    // Files have no origin to address, and only another file can put one in a frame.
    const receiver = parent === window ? resultsWindow : parent;
    if (!predatesErasure()) receiver?.postMessage({ type: WORK_EVENT, work }, '*');
  };
  const sendAll = () => send(keysStartingWith('microsims-'));
  const isOwnFrame = (source: unknown) =>
    [...document.querySelectorAll('iframe, micro-sim')]
      .map((each) => each.shadowRoot?.querySelector('iframe') ?? (each as HTMLIFrameElement))
      .some((frame) => frame.contentWindow === source && frame.src.startsWith('file:'));
  addEventListener(OWN_WORK_EVENT, ({ detail: key }: CustomEventInit<string>) => send([key!]));
  addEventListener('message', ({ source, data }) => {
    if (data?.type !== WORK_EVENT || !source) return;
    if (source === resultsWindow) sendAll();
    else if (data.work && (source === opener || isOwnFrame(source))) receive(data.work);
  });
  if (parent !== window) sendAll();
  else opener?.postMessage({ type: WORK_EVENT }, '*');
}

function receive(work: Record<string, string>): void {
  for (const [key, value] of Object.entries(work)) {
    if (!isWork(key)) continue;
    const merged = LISTS.includes(key) ? [...new Set(`${read(key)} ${value}`.trim().split(' '))].join(' ') : value;
    if (merged !== read(key)) save(key, merged);
  }
  dispatchEvent(new Event(WORK_EVENT));
}
