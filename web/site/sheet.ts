// The worksheet's script. It spells out the sim's URL so that it is usable on paper, and adds a Print button.

import { carryUnsavedWorkBack } from '../common/carry-work';
import { element } from '../common/element';
import { say } from './say';

carryUnsavedWorkBack();

const link = document.querySelector<HTMLAnchorElement>('.where a')!;
if (link.protocol.startsWith('http')) link.textContent = link.href;

const button = element('button', { type: 'button', className: 'primary' }, say('sheet.script.print'));
button.addEventListener('click', () => print());
document.querySelector('.top')!.append(button);
