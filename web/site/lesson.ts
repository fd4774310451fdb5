// The lesson page's script. It fills the site's URL into the embed code, lets a teacher expand all answers, expands the
// section that the URL fragment points to, and reopens the guide if it was open last time.

import { loadBookmark } from '../common/bookmark';
import { copyFrom } from '../common/copy';
import { element } from '../common/element';
import { applyAccentToText } from '../page/boot/accent';
import { bookSettings } from '../page/boot/book';
import { say } from './say';

applyAccentToText(bookSettings().get('accent'));

const main = document.querySelector('main')!;

const [, placeholderUrl] =
  /src="([^"]*\/)[^/"]+\/main\.html/.exec(main.querySelector('.embed pre')?.textContent ?? '') ?? [];
if (placeholderUrl && location.protocol.startsWith('http')) {
  const simsFolderUrl = new URL('../', location.href).href;
  const walker = document.createTreeWalker(main, NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) {
    const text = walker.currentNode as Text;
    text.data = text.data.replaceAll(placeholderUrl, simsFolderUrl);
  }
}

for (const code of main.querySelectorAll<HTMLElement>('pre')) {
  const copyButton = element('button', { type: 'button' }, say('lesson.script.copy'));
  copyButton.addEventListener('click', async () => {
    copyButton.textContent = say((await copyFrom(code)) ? 'lesson.script.copied' : 'lesson.script.selected');
  });
  code.after(copyButton);
}

const answers = [...main.querySelectorAll<HTMLDetailsElement>('details.answer')];
const answersButton = element('button', { type: 'button' }, say('lesson.script.show_answers'));
answersButton.addEventListener('click', () => {
  const anyClosed = answers.some((answer) => !answer.open);
  for (const answer of answers) answer.open = anyClosed;
  answersButton.textContent = say(anyClosed ? 'lesson.script.hide_answers' : 'lesson.script.show_answers');
});
if (answers.length) document.getElementById('activities')?.after(answersButton);

const expandTarget = () => {
  const target = location.hash && document.getElementById(location.hash.slice(1));
  if (target instanceof HTMLDetailsElement) target.open = true;
};
addEventListener('hashchange', expandTarget);
expandTarget();

const simFrame = main.querySelector<HTMLIFrameElement>('iframe[name=sim]')!;
if (loadBookmark(location.pathname.split('/').at(-2)!)) simFrame.src += '#guide=1';

// Some servers redirect "main.html?w=2" to "main" and drop the query. If the iframe was redirected, point the links
// straight at the final path.
const skipRedirect = () => {
  const path = simFrame.contentDocument?.location.pathname;
  if (!path?.endsWith('/main')) return;
  for (const link of main.querySelectorAll<HTMLAnchorElement>('a[href^="main.html?"]')) link.pathname = path;
};
simFrame.addEventListener('load', skipRedirect);
skipRedirect();
