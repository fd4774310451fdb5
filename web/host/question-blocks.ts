// Gives a question back the blocks that HTML has cut off. MkDocs puts <micro-question> into its first paragraph, and a
// browser ends the element with that paragraph and ignores the end tag. Only the page's source shows where that was.

const END_MARK = 'micro-question-end';

let source: { url: string; page: Promise<Document | undefined> } | undefined;

/** The page as it was sent, with an element in place of each end tag. A file on a disk can't read itself. */
function sourcePage(): Promise<Document | undefined> {
  const url = location.href.split('#')[0]!;
  const parse = (html: string) =>
    new DOMParser().parseFromString(
      html.replace(/<\/micro-question\s*>/gi, `<${END_MARK}></${END_MARK}>$&`),
      'text/html',
    );
  // Our own pages are well formed, and their policy forbids the request.
  const mayFetch = url.startsWith('http') && !document.querySelector('meta[content^="default-src \'none\'"]');
  if (source?.url !== url) {
    const html = mayFetch ? fetch(url, { cache: 'force-cache' }).then((response) => response.text()) : Promise.reject();
    source = { url, page: html.then(parse, () => undefined) };
  }
  return source.page;
}

/** The blocks after a question's paragraph, up to its end. There are none if another question starts first. */
function blocksUpTo(question: Element, isLast: (block: Element) => boolean): Element[] {
  const blocks = [];
  for (let block = question.parentElement!.nextElementSibling; block; block = block.nextElementSibling) {
    blocks.push(block);
    if (isLast(block)) return blocks;
    if (block.querySelector('micro-question')) break;
  }
  return [];
}

export async function adoptCutOffBlocks(question: HTMLElement): Promise<void> {
  if (question.nextSibling || !question.parentElement?.matches('p') || !question.id) return;
  const original = (await sourcePage())?.getElementById(question.id);
  if (original?.querySelector(END_MARK)) return;
  if (!original) {
    // An end tag after a blank line leaves an empty paragraph.
    const endsQuestion = (block: Element) => block.matches('p:empty') || block.matches('h1, h2, h3, h4');
    const blocks = blocksUpTo(question, endsQuestion);
    if (blocks.pop()?.matches('p')) question.append(...blocks);
    return;
  }
  const hasEnd = (block: Element) =>
    block.matches(END_MARK) || !!block.querySelector(`${END_MARK}, micro-question`)?.matches(END_MARK);
  // Themes and math libraries replace a block with one of their own, so the number stays the same.
  let left = blocksUpTo(original, hasEnd).filter((block) => !block.matches(END_MARK)).length;
  if (left) question.append(...blocksUpTo(question, () => --left === 0));
}
