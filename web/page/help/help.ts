// The header's menu, the “?” keyboard shortcut, and the dialog that they open. The dialog's content (manual.ts) loads
// on demand.

import { element, requireElement } from '../../common/element';
import { embedded } from '../../common/host-page';
import { RESULTS_REQUEST } from '../../common/results-request';
import { languages } from '../../common/language';
import { createTranslator } from '../../common/words';
import type { HelpContent } from './content';
import { language } from './manual.texts.json';
import { results } from '../results/results.texts.json';
import { closeOnChoice } from '../../controls/overlays/popovers';
import { say } from '../../controls/say';

const sayPageText = createTranslator('page', { language, results });

type Kind = 'share' | 'help' | 'language' | 'results';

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

export class Help {
  readonly dialog = element('dialog', { id: 'help' });
  /** The checkbox, shown in the help, that turns the “?” shortcut on or off. */
  private readonly shortcutToggle = element('input', { type: 'checkbox', checked: true });

  constructor(private readonly content: HelpContent) {
    const menu = requireElement('#menu');
    menu.before(
      element('button', { type: 'button', className: 'dots', ariaLabel: say('menu'), popoverTargetElement: menu }),
    );
    menu.addEventListener('beforetoggle', () => this.fillMenu(menu), { once: true });
    closeOnChoice(menu);
    this.dialog.setAttribute('aria-labelledby', 'help-title');
    this.dialog.addEventListener(RESULTS_REQUEST, () => this.open('results'));
    // Close on a backdrop click, whose target is the dialog element itself.
    this.dialog.addEventListener('click', (event) => {
      if (event.target === this.dialog) this.dialog.close();
    });
    // The shortcut works only while the sim has focus. Elsewhere the key may mean something else or come from
    // dictation.
    const hasFocus = ({ target }: Event) => !!(target as Element).closest?.('.page');
    window.addEventListener('keydown', (event) => {
      const hasNoModifier = !event.ctrlKey && !event.metaKey && !event.altKey;
      if (event.key !== '?' || !hasNoModifier || !this.shortcutToggle.checked || !hasFocus(event)) return;
      event.preventDefault();
      this.open('help');
    });
  }

  private fillMenu(menu: HTMLElement): void {
    const lesson = menu.querySelector('.lesson');
    menu.append(
      ...(embedded && document.fullscreenEnabled ? [createFullScreenButton()] : []),
      this.createButton('share', say('share')),
      ...(lesson ? [lesson] : []),
      this.createButton('results', sayPageText('results')),
      this.createButton('help', say('help')),
      ...(languages().length > 1 ? [this.createButton('language', sayPageText('language'))] : []),
    );
  }

  private createButton(kind: Kind, label: string): HTMLElement {
    const onclick = () => this.open(kind);
    return element('button', { type: 'button', className: `opens-${kind}`, ariaHasPopup: 'dialog', onclick }, label);
  }

  private async open(kind: Kind): Promise<void> {
    const { helpDialog, languageDialog, resultsDialog, shareDialog } = await import('./manual');
    const close = () => this.dialog.close();
    if (this.dialog.open) return;
    this.dialog.replaceChildren(
      kind === 'help'
        ? await helpDialog(this.content, this.shortcutToggle, close)
        : await { share: shareDialog, language: languageDialog, results: resultsDialog }[kind](this.content, close),
    );
    this.dialog.showModal();
  }
}
