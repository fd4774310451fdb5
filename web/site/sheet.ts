// The script of a lesson's sheet. It writes out the address of the sim for readers of the paper, and offers to print.

import { element } from '../common/element';
import { say } from './say';

const link = document.querySelector<HTMLAnchorElement>('.where a')!;
if (link.protocol.startsWith('http')) link.textContent = link.href;

const button = element('button', { type: 'button', className: 'primary' }, say('sheet.script.print'));
button.addEventListener('click', () => print());
document.querySelector('.top')!.append(button);
