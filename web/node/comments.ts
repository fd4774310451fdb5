// Shortens a program that is over the size limit only because of its comments and its indentation.

import { javascriptLanguage } from '@codemirror/lang-javascript';

/** Every line keeps its number. Strings and regular expressions are left alone. */
export function withoutComments(program: string, keepsIndentation: boolean): string {
  const trim = (code: string) =>
    code.replace(keepsIndentation ? /(?<![ \t])[ \t]+\n/g : /(?<![ \t])[ \t]*\n[ \t]*/g, '\n');
  let [result, code, copied] = ['', '', 0];
  javascriptLanguage.parser.parse(program).iterate({
    enter({ name, from, to }) {
      const isComment = name.endsWith('Comment');
      if (!isComment && name !== 'TemplateString' && name !== 'String') return true;
      const text = program.slice(from, to);
      code += program.slice(copied, from);
      copied = to;
      if (isComment) code += ` ${text.replace(/[^\n]/g, '')}`;
      else [result, code] = [result + trim(code) + text, ''];
      return false;
    },
  });
  return result + trim(code + program.slice(copied));
}
