// The recap's pictures. They appear one at a time, so that a scene's text can be read.

import { contentChanged, element, setHidden, setText } from '../../common/element';
import { isDark } from '../../screen/environment';
import { currentScale } from '../../screen/scale';
import { withoutMarkup } from './markup';
import type { Still } from './narration';
import { say } from './say';

/** The smallest sizes at which the wide board and the narrow one are legible. */
const LEGIBLE_SIZES = [
  { width: 570, height: 320 },
  { width: 320, height: 330 },
];

export class StillViewer {
  private readonly canvas = element('canvas', { ariaHidden: 'true' });
  private readonly label = element('small');
  private readonly caption = element('span');
  private readonly next = element('button', { type: 'button', className: 'key', ariaLabel: say('recap_next_example') });
  readonly element = element(
    'figure',
    { className: 'stills' },
    element('div', {}, this.canvas),
    element('figcaption', {}, element('p', { ariaLive: 'polite' }, this.label, ' ', this.caption), this.next),
  );
  private index = 0;

  constructor(private readonly stills: Still[]) {
    setHidden(this.next, stills.length < 2);
    this.next.addEventListener('click', () => {
      this.index = (this.index + 1) % stills.length;
      this.showCaption();
      this.draw();
    });
    this.showCaption();
  }

  isLegible(): boolean {
    const [width, height] = this.size();
    return LEGIBLE_SIZES.some((least) => width >= least.width && height >= least.height);
  }

  /** Drawing plays a task's solution, so it happens only when the picture would change. */
  draw(): void {
    const [width, height] = this.size();
    const look = [width, height, devicePixelRatio * currentScale(), isDark()] as const;
    if (!width || !contentChanged(this.canvas, `${this.index} ${look}`)) return;
    const picture = this.stills[this.index]!.draw(...look);
    if (!picture) return;
    Object.assign(this.canvas, { width: picture.width, height: picture.height });
    this.canvas.getContext('2d')!.putImageData(new ImageData(picture.data, picture.width, picture.height), 0, 0);
  }

  private showCaption(): void {
    const count = this.stills.length;
    setText(this.label, count > 1 ? say('recap_example_of', { number: this.index + 1, count }) : say('recap_example'));
    setText(this.caption, withoutMarkup(this.stills[this.index]!.caption));
  }

  /** In the units that a scene is drawn in. */
  private size(): [width: number, height: number] {
    const scale = currentScale();
    return [Math.round(this.canvas.clientWidth / scale), Math.round(this.canvas.clientHeight / scale)];
  }
}
