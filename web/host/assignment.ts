// Reads a page as an assignment: its title, and its sims, links to tasks and questions, in its order. The page's links to
// My results open on that assignment.

import { type Assignment, fragmentFor, saveAssignment, type Task } from '../common/assignments';
import { element } from '../common/element';
import { isOnDisk, openResultsFromDisk } from '../common/share-work';
import { hasUnsavedWork, WORK_EVENT } from '../common/storage';
import { parseSettings, settingsFromUrl } from './frames';
import { questionText } from './question-text';

/** The checker looks no further for the end of a heading. */
const MAX_TITLE_LENGTH = 80;

/** The results page can only read what was stored on its own site. Its other parts belong to no assignment. */
const isResultsLink = (link: HTMLAnchorElement): boolean =>
  link.origin === location.origin &&
  /\/shared\/results(\.[\w-]+)*$/.test(link.pathname) &&
  !['#check', '#all'].includes(link.hash);

const findResultsLink = (): HTMLAnchorElement | undefined =>
  [...document.querySelectorAll<HTMLAnchorElement>('a[href*="shared/results"]')].find(isResultsLink);

/** The same for every URL of a page, such as "/week-3/", "/week-3/index.html" and "/week-3.html". */
export const pageKey = (): string =>
  encodeURIComponent(location.pathname.replace(/(\/|\/index\.html|\.html)$/, '') || '/');

/** Each question that has a box, with what its answer is stored under. */
export const owners = new WeakMap<Element, string>();

/** The sim and the parameters of a <micro-sim>, a frame or a link. */
function simOf(source: Element): [sim: string | undefined, settings: URLSearchParams] {
  if (source.matches('micro-sim')) {
    const settings = parseSettings(source.getAttribute('settings') ?? '');
    for (const { name, value } of source.attributes) settings.set(name, value);
    return [settings.get('name')?.toLowerCase(), settings];
  }
  const url = (source as HTMLAnchorElement).href ?? (source as HTMLIFrameElement).src;
  return [/([\w-]+)\/(main|offline)\b/.exec(url)?.[1], settingsFromUrl(`${url}`)];
}

function tasksOf(source: Element): Task[] {
  if (source.matches('micro-question')) {
    const owner = owners.get(source);
    const isOptional = !!source.closest('[data-optional]');
    return owner ? [{ kind: 'question', owner, id: source.id, question: questionText(source), isOptional }] : [];
  }
  const [sim, settings] = simOf(source);
  if (!sim || source.closest('[data-aside]')) return [];
  const exploring: Task[] = source.matches('a') ? [] : [{ kind: 'sim', sim }];
  if (settings.has('do') || settings.has('play')) return exploring; // watching a run earns nothing
  const id = settings.get('task');
  if (id) return [{ kind: 'task', sim, id }];
  const opensStory = /^(|1|true)$/.test(settings.get('story') ?? '0') || settings.has('score');
  return opensStory
    ? [
        { kind: 'story', sim },
        { kind: 'sim', sim },
      ]
    : exploring;
}

/** The page's main heading. Some themes use <h1> for the site's name, so the window's title has to start with it. */
function titleOf(): string {
  const headings = [...document.querySelectorAll('h1')].map(questionText);
  const own = headings.find((heading) => heading && document.title.startsWith(heading));
  const inArticle = document.querySelector('main h1, article h1');
  const title = own || (inArticle && questionText(inArticle)) || document.title || location.pathname;
  return title.replace(/\s+/g, ' ').slice(0, MAX_TITLE_LENGTH).trim();
}

function readPage(): Assignment | undefined {
  if (!findResultsLink() && !document.querySelector('micro-question')) return undefined;
  const tasks = [...document.querySelectorAll('micro-sim, iframe[src], a[href], micro-question')].flatMap(tasksOf);
  if (!tasks.length) return undefined;
  const [owner = pageKey(), ...others] = new Set(tasks.flatMap((task) => (task.kind === 'question' ? task.owner : [])));
  return { id: others.length ? pageKey() : owner, title: titleOf(), path: location.pathname, time: Date.now(), tasks };
}

/** Call this when the learner works on the page. One that was only read leaves no record. */
export function recordPage(): Assignment | undefined {
  const assignment = readPage();
  if (assignment) saveAssignment(assignment);
  return assignment;
}

/** A link can also be opened from its menu or with the middle button, and neither is a click. */
function prepareLink(event: Event): void {
  const link = (event.target as Element).closest?.('a');
  if (!link?.href) return;
  if (!isResultsLink(link)) {
    if (tasksOf(link).length) recordPage();
    return;
  }
  const assignment = recordPage();
  link.hash = assignment ? fragmentFor(assignment.id) : '';
  // This page has to stay open, because it has the only copy of the work. A frame's new tab would have other storage.
  if (hasUnsavedWork() && parent === window) link.target = '_blank';
  if (event.type !== 'click' || !isOnDisk()) return;
  event.preventDefault();
  openResultsFromDisk(link.href);
}

/** `resultsUrl` is for a page that has no link of its own. */
export function watchAssignment(resultsUrl: string): void {
  for (const type of ['click', 'auxclick', 'contextmenu']) addEventListener(type, prepareLink, true);
  // A sim on the page has changed the work. If it is erasing everything, waiting keeps this from storing a new record.
  addEventListener(WORK_EVENT, ({ target }) => target !== window && setTimeout(recordPage));
  window.microsimAssignment = () => {
    const handIn = () => {
      const link = document.body.appendChild(element('a', { href: findResultsLink()?.href ?? resultsUrl }));
      link.click();
      link.remove();
    };
    const title = readPage()?.title;
    return title ? { title, handIn } : undefined;
  };
}
