// Writes to cmi, a learning platform's record of an attempt, and keeps track of what the platform really has.

import { attempt } from '../common/attempt.mjs';

/** The SCORM 1.2 `API` object. Every method returns a string. */
export interface ScormApi {
  LMSInitialize(nothing: ''): string;
  LMSGetValue(name: string): string;
  LMSSetValue(name: string, value: string): string;
  LMSCommit(nothing: ''): string;
  LMSFinish(nothing: ''): string;
}

const PROBE_TIMEOUT_MS = 10_000;

export class AttemptRecord {
  /** The latest value of each field that this visit has written. */
  private readonly values = new Map<string, string>();
  /** The fields whose latest value the platform rejected. */
  private refused: string[] = [];
  /** The fields whose value was accepted, but may not have reached the server. */
  private lost: string[] = [];
  /** Resolves once the outcome of every commit so far is known. */
  private checked: Promise<unknown> = Promise.resolve();

  constructor(private readonly platform: ScormApi) {}

  /** The platform's copy in this browser, which may be ahead of its server. */
  read(name: string): string {
    return String(this.platform.LMSGetValue(`cmi.${name}`) ?? '');
  }

  /** Whether everything that was written to these fields has been committed. */
  isSaved(...names: string[]): boolean {
    return ![...this.refused, ...this.lost].some((name) => names.includes(name));
  }

  /** Commits the fields that have changed, along with those that failed before. Await it before isSaved(). */
  store(fields: Record<string, string>): Promise<unknown> {
    const changed = Object.keys(fields).filter((name) => fields[name] !== this.values.get(name));
    for (const name of changed) this.values.set(name, fields[name]!);
    const names = [...new Set([...this.lost, ...this.refused, ...changed])];
    if (!names.length) return this.checked;
    // Moodle sends only the values that have changed since the last commit, even if that commit failed. So the only way
    // to send a value again is to commit a different one first.
    if (this.lost.length) {
      for (const name of this.lost) this.set(name, standInFor(name, this.values.get(name)!));
      this.commit();
    }
    this.refused = names.filter((name) => !this.set(name, this.values.get(name)!));
    const sent = names.filter((name) => !this.refused.includes(name));
    this.lost = [];
    // When its request fails, Moodle queues a beacon and reports success, so check that the server can be reached.
    const check = async () => (this.commit() && (await isServerReachable())) || this.lost.push(...sent);
    return (this.checked = Promise.all([this.checked, check()]));
  }

  /** Ends the visit. It retries nothing, because a closing page's requests may arrive in any order. */
  finish(sessionTime?: string): void {
    if (sessionTime) {
      this.set('core.session_time', sessionTime);
      this.commit();
    }
    this.platform.LMSFinish('');
  }

  private set(name: string, value: string): boolean {
    return String(this.platform.LMSSetValue(`cmi.${name}`, value)) === 'true';
  }

  private commit(): boolean {
    // A platform's synchronous request throws when the browser is offline.
    return String(attempt(() => this.platform.LMSCommit(''))) === 'true';
  }
}

/** Any response will do. SCORM requires this page to come from the platform's origin. */
async function isServerReachable(): Promise<boolean> {
  if (!location.protocol.startsWith('http')) return true; // an app that keeps the record on the device
  const signal = AbortSignal.timeout(PROBE_TIMEOUT_MS);
  return !!(await fetch(location.href, { method: 'HEAD', cache: 'no-store', redirect: 'manual', signal }).catch(
    () => {},
  ));
}

/** Another value for a field, which does no harm if it is the last one to reach the platform. */
function standInFor(name: string, value: string): string {
  if (name === 'suspend_data') return `${value}_`;
  if (name === 'core.lesson_status') return value === 'incomplete' ? 'browsed' : 'incomplete';
  if (name === 'core.exit') return '';
  return Math.abs(Number(value) - 0.01).toFixed(2);
}
