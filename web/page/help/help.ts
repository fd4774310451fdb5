// The header's menu, the “?” keyboard shortcut, and the dialog that they open. The dialog's content (manual.ts) loads
// on demand.

import { element, requireElement } from '../../common/element';
import { embedded } from '../../common/host-page';
import { RESULTS_REQUEST } from '../../common/results-request';
import { languages } from '../../common/language';
import { createTranslator } from '../../common/words';
import type { HelpContent } from './content';
import type { DialogKind } from './manual';
import { language } from './manual.texts.json';
import { results } from '../results/results.texts.json';
import { closeOnChoice } from '../../controls/overlays/popovers';
import { say } from '../../controls/say';

const sayPageText = createTranslator('page', { language, results });

/** The page stays loaded, so it keeps its run and its score. */
function createFullScreenButton(): HTMLElement {
  const onclick = () =>
    document.fullscreenElement ? document.exitFullscreen() : document.documentElement.requestFullscreen();
  const button = element('button', { type: 'button', className: 'full-screen', onclick });
  const updateLabel = () => {
    button.textContent = say(document.fullscreenElement ? 'exit_full_screen' : 'full_screen');
  };
  updateLabel();
  document.addEventListener('fullscreenchange', updateLabel);
  return button;
}

/** Adds the menu's button to the header, and returns the dialog. */
export function createHelp(content: HelpContent): HTMLDialogElement {
  const dialog = element('dialog', { id: 'help' });
  /** The checkbox, shown in the help, that turns the “?” shortcut on or off. */
  const shortcutToggle = element('input', { type: 'checkbox', checked: true });
  const menu = requireElement('#menu');

  async function open(kind: DialogKind): Promise<void> {
    const { dialogBody } = await import('./manual');
    if (dialog.open) return;
    dialog.replaceChildren(await dialogBody(kind, content, { shortcutToggle, close: () => dialog.close() }));
    dialog.showModal();
  }

  function createButton(kind: DialogKind, label: string): HTMLElement {
    const onclick = () => open(kind);
    return element('button', { type: 'button', className: `opens-${kind}`, ariaHasPopup: 'dialog', onclick }, label);
  }

  const fillMenu = () =>
    menu.append(
      embedded && document.fullscreenEnabled ? createFullScreenButton() : '',
      createButton('share', say('share')),
      menu.querySelector('.lesson') ?? '',
      createButton('results', sayPageText('results')),
      createButton('help', say('help')),
      languages().length > 1 ? createButton('language', sayPageText('language')) : '',
    );

  menu.before(
    element('button', { type: 'button', className: 'dots', ariaLabel: say('menu'), popoverTargetElement: menu }),
  );
  menu.addEventListener('beforetoggle', fillMenu, { once: true });
  closeOnChoice(menu);
  dialog.setAttribute('aria-labelledby', 'help-title');
  dialog.addEventListener(RESULTS_REQUEST, () => open('results'));
  // Close on a backdrop click, whose target is the dialog element itself.
  dialog.addEventListener('click', ({ target }) => target === dialog && dialog.close());
  // The shortcut works only while the sim has focus. Elsewhere the key may mean something else or come from dictation.
  const hasFocus = ({ target }: Event) => !!(target as Element).closest?.('.page');
  addEventListener('keydown', (event) => {
    const hasNoModifier = !event.ctrlKey && !event.metaKey && !event.altKey;
    if (event.key !== '?' || !hasNoModifier || !shortcutToggle.checked || !hasFocus(event)) return;
    event.preventDefault();
    open('help');
  });
  return dialog;
}
