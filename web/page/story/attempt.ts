// Keeps an attempt at a figure's goal across a reload.

import { clearBookmark, loadBookmark, saveBookmark } from '../../common/bookmark';
import type { Engine, Page } from '../../module/engine';
import { parametersOfMoment } from '../guide/progress';

function resume(engine: Engine, saved: Record<string, string>): void {
  engine.reset();
  const authors = parametersOfMoment(engine);
  const { settings } = JSON.parse(engine.page()) as Page;
  // Reset may have begun the run with the reader's settings. As moves, they leave Restore Defaults to the author's.
  const changes = Object.keys(saved).filter((id) => id in settings && saved[id] !== authors[id]);
  engine.play([...changes.map((id) => `${id}=${saved[id]}@0`), saved.do].join(','), saved.at ?? '');
}

/** `key` stands for the sim, its URL and its place in the host page. */
export function keepAttemptAtGoal(key: string, engine: Engine): void {
  const goals = () => (JSON.parse(engine.page()) as Page).goals;
  const saved = loadBookmark(key, false) as Record<string, string> | undefined;
  if (saved?.do && goals()) resume(engine, saved);
  addEventListener('pagehide', () => {
    if (goals()?.started) saveBookmark(key, parametersOfMoment(engine));
    else clearBookmark(key);
  });
}
