// Keeps question, scene and buttons of each sim of the chapter in one view: the scene gets what the question leaves.
// A lower frame would do that too, but a chart below the buttons would then have to be scrolled inside it.

// In rem.
const VIEW = 40;
const MOST = 32.5; // the first screen of a sim in a wide window (web/page/page.css)

function fit(sim: Element): void {
  const question = sim.closest('.try') ?? sim.parentElement!.previousElementSibling!;
  const above = sim.getBoundingClientRect().top - question.getBoundingClientRect().top;
  const room = VIEW - above / parseFloat(getComputedStyle(document.documentElement).fontSize);
  // There is no such document if the chapter was opened from a disk.
  const first = sim.shadowRoot?.querySelector('iframe')?.contentDocument?.querySelector<HTMLElement>('.first');
  first?.style.setProperty('--tall', `${Math.min(MOST, room)}`);
}

export function fitViews(): void {
  const fitAll = () => document.querySelectorAll('micro-sim').forEach(fit);
  addEventListener('resize', fitAll);
  addEventListener('message', ({ data }) => /^microsim-(loading|ready|resize)$/.test(data?.type) && fitAll());
  fitAll();
}
