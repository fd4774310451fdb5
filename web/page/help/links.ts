// Copyable links to the current settings and the current moment.

import { copyFrom } from '../../common/copy';
import { element } from '../../common/element';
import { LIVE } from '../../common/live';
import { embedded } from '../../common/host-page';
import type { MicroSim } from '../../microsim';
import english from './manual.texts.json';
import { createTranslator } from '../../common/words';

const say = createTranslator('page', english);

/** A labeled link with a Copy button, or a sentence that says why there is no link. */
export function copyableLink(sim: MicroSim, what: 'settings' | 'moment'): HTMLElement {
  const name = say(`link_${what}`);
  let href: string;
  try {
    href = sim.link(what);
  } catch (error) {
    return element('p', { className: 'quiet' }, say('no_link', { link: name, reason: (error as Error).message }));
  }
  const id = `link-to-${what}`;
  const field = element('input', { id, type: 'text', readOnly: true, value: href });
  const copy = element('button', { type: 'button', className: 'plain', ariaLabel: say(`copy_${what}`) }, say('copy'));
  const copyStatus = element('p', { className: 'quiet', ...LIVE });
  copy.addEventListener('click', async () => {
    const copied = await copyFrom(field);
    copyStatus.textContent = say(copied ? 'copied' : 'copy_by_key');
  });
  const row = element('div', { className: 'link' }, field, copy);
  if (embedded) {
    const open = element('a', { href, target: '_blank', rel: 'noopener', className: 'plain' }, say('open_full'));
    open.setAttribute('aria-describedby', 'new-tab');
    row.append(open);
  }
  // It comes before the first link, and applies to both.
  const warning = embedded && what === 'settings' ? element('p', { id: 'new-tab' }, say('new_tab')) : '';
  return element('div', {}, warning, element('label', { htmlFor: id }, name), row, copyStatus);
}
