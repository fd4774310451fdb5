// A puzzle on paper: its goal and rules, its scene, and room for the student's solution.

import { element } from '../../common/element';
import { createTranslator } from '../../common/words';
import type { Engine } from '../../module/engine';
import { withoutMarkup } from '../story/markup';
import { results_moves } from './results.texts.json';

const say = createTranslator('page', { results_moves });

/** The height of the title and the sentence that sims/stage/raster/still.cpp draws above a wide scene, in CSS pixels. */
const HEADER_HEIGHT = 76;

/** The picture may end up in the host page, which has none of our styles. */
function styled(css: string, ...children: (Node | string)[]): HTMLElement {
  const box = element('div', {}, ...children);
  box.style.cssText = css;
  return box;
}

/** Crops off the header, and the band of settings at the bottom, which has a color of its own. */
function sceneOf(picture: HTMLCanvasElement, pixelRatio: number): HTMLCanvasElement {
  const { width, height } = picture;
  const leftEdge = new Uint32Array(picture.getContext('2d')!.getImageData(0, 0, 1, height).data.buffer);
  let bottom = height - pixelRatio;
  while (leftEdge[bottom - 1] === leftEdge[height - pixelRatio - 1]) bottom--;
  const top = HEADER_HEIGHT * pixelRatio;
  const scene = element('canvas', { width, height: Math.max(1, bottom - top) });
  scene.getContext('2d')!.drawImage(picture, 0, -top);
  scene.style.cssText = 'width:100%;min-height:0;flex:1 1 0;object-fit:contain';
  return scene;
}

/** The settings that make up a design, if the puzzle asks for one. */
function choicesIn(engine: Engine): string[] {
  if (!engine.story()!.canAttack) return [];
  const { locked } = engine.page();
  return engine
    .controls()
    .filter(({ id, kind, place }) => place === 'panel' && kind !== 'button' && id !== 'explore' && !(id in locked))
    .map(({ label }) => label);
}

const blank = (label: string): HTMLElement =>
  styled('flex:1 1 30%;padding-top:1em;border-bottom:1px solid #888', label, '\u00a0');

/** Returns `picture` itself unless the engine shows a puzzle that is yet to be tried. */
export function asWorksheet(engine: Engine, picture: HTMLCanvasElement, pixelRatio: number): HTMLElement {
  const story = engine.story();
  if (story?.screen !== 'challenge' || story.current < story.steps.length || story.hasMoves) return picture;
  const choices = choicesIn(engine);
  const sheet = styled(
    `display:flex;flex-direction:column;gap:.25em;aspect-ratio:${picture.width}/${picture.height};width:100%;
     max-height:100vh;min-height:0;color:#000;font-size:2cqw;line-height:1.3`,
    styled('font-weight:600', withoutMarkup(story.goal ?? '')),
    styled('', [withoutMarkup(story.sentence), story.budget].filter(Boolean).join(' ')),
    sceneOf(picture, pixelRatio),
    styled('display:flex;flex-wrap:wrap;gap:0 1em', ...(choices.length ? choices : [say('results_moves')]).map(blank)),
    choices.length ? '' : styled('display:flex', blank('')),
  );
  return styled('container-type:inline-size', sheet);
}
