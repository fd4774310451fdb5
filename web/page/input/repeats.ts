// Ignores the rest of a double click, a double tap or a held Enter key if it would make a move that nobody meant. The
// first press may swap the controls: a guide's Next button becomes an answer, or closing a notice uncovers the scene. Or
// the second press may undo the first, by healing the link that it cut.

const CONTROL_SELECTOR = 'button, a, summary, input, select, canvas, dialog';
/** Within a goal, one move too many can lose it. */
const IN_GOAL = '.page:is(.in-goal, :has(.goals.started:not([hidden]))) .controls :is(button, select, [type=radio])';
/** A double tap counts once on these. People press the other buttons, and the scene's steppers, quickly on purpose. */
const ACTS_ONCE = `canvas, [data-target]:not([data-target$='+'], [data-target$='-']), label:has([type=checkbox]), ${IN_GOAL}`;
/** The two halves of a double tap are at most this far apart. */
const DOUBLE_TAP = { ms: 400, pixels: 24 };

function isDoubleTap(first: MouseEvent, second: MouseEvent): boolean {
  const distance = Math.hypot(second.clientX - first.clientX, second.clientY - first.clientY);
  return second.timeStamp - first.timeStamp < DOUBLE_TAP.ms && distance < DOUBLE_TAP.pixels;
}

export function ignoreStrayRepeats(): void {
  let isFinger = false;
  let lastAccepted: MouseEvent | undefined;
  let firstClickedControl: Element | null = null;
  let isStray = false;
  let firstKeyTarget: EventTarget | null = null;
  const ignore = (event: Event) => {
    event.preventDefault();
    event.stopImmediatePropagation();
  };
  const onMouseDown = (event: MouseEvent) => {
    const target = event.target as Element;
    const control = target.closest?.('label') ?? target.closest?.(CONTROL_SELECTOR);
    const isQuick = !!lastAccepted && isDoubleTap(lastAccepted, event);
    // Browsers count a finger's taps badly: iOS never does, and Android includes taps on neighboring targets.
    const isRepeat = isFinger ? isQuick : event.detail > 1;
    if (!isRepeat) firstClickedControl = control;
    isStray = !!control && isRepeat && (control !== firstClickedControl || (isQuick && control.matches(ACTS_ONCE)));
    if (isStray) ignore(event);
    else lastAccepted = event;
  };
  const onClick = (event: MouseEvent) => {
    if (isStray && event.detail > 0) ignore(event);
    isStray = false;
  };
  const onKeyDown = (event: KeyboardEvent) => {
    if (!event.repeat) firstKeyTarget = event.target;
    else if (event.key === 'Enter' && event.target !== firstKeyTarget) ignore(event);
    else if (/^(Enter|Arrow)/.test(event.key) && (event.target as Element).matches(IN_GOAL)) ignore(event);
  };
  addEventListener('pointerdown', ({ pointerType }) => (isFinger = pointerType === 'touch'), true);
  addEventListener('mousedown', onMouseDown, true);
  addEventListener('click', onClick, true);
  addEventListener('keydown', onKeyDown, true);
}
