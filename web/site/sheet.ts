// The worksheet's script. It spells out the sim's URL so that it is usable on paper, and adds a Print button.

import { carryUnsavedWorkBack } from '../common/carry-work';
import { element } from '../common/element';
import { applyAccentToText } from '../page/boot/accent';
import { bookSettings } from '../page/boot/book';
import { say } from './say';

applyAccentToText(bookSettings().get('accent'));
carryUnsavedWorkBack();

const link = document.querySelector<HTMLAnchorElement>('.where a')!;
if (link.protocol.startsWith('http')) link.textContent = link.href;

const button = element('button', { type: 'button', className: 'primary' }, say('sheet.script.print'));
button.addEventListener('click', () => print());
document.querySelector('.top')!.append(button);
