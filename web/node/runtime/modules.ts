// Rewrites an ES module as the plain script that the interpreter and a download run. Every line keeps its number.

import { javascriptLanguage } from '@codemirror/lang-javascript';

export type SyntaxNode = ReturnType<typeof javascriptLanguage.parser.parse>['topNode'];
type Edit = [from: number, to: number, text: string];

const FUNCTIONS = /^(ArrowFunction|Function(Expression|Declaration)|MethodDeclaration)$/;
/** Follows `Promise.resolve(name)`, in place of `import(name)`. */
const THEN_REQUIRE = '.then(require).then((module) => Object.assign(Object.create(module), { default: module }))';

export function childrenOf(node: SyntaxNode): SyntaxNode[] {
  const children = [];
  for (let child = node.firstChild; child; child = child.nextSibling)
    if (!child.name.endsWith('Comment')) children.push(child);
  return children;
}

export const isFunction = (node: SyntaxNode): boolean =>
  FUNCTIONS.test(node.name) || (node.name === 'Property' && !!node.getChild('ParamList'));

const isInFunction = ({ parent }: SyntaxNode): boolean => !!parent && (isFunction(parent) || isInFunction(parent));

function importAsRequire(node: SyntaxNode, textOf: (node: SyntaxNode) => string): string | undefined {
  const children = childrenOf(node);
  const path = node.getChild('String');
  if (!path || children.some(({ type }) => type.isError)) return undefined;
  const patterns = children.flatMap((child) => {
    if (child.name === 'VariableDefinition') return [textOf(child)];
    if (child.name !== 'ImportGroup') return [];
    const names = childrenOf(child)
      .map((part) => (part.name === 'as' ? ':' : textOf(part)))
      .join('');
    const alias = /\bdefault:([\w$]+),?/.exec(names);
    return alias ? [alias[1]!, names.replace(alias[0], '')] : [names];
  });
  const call = `require(${textOf(path)})`;
  return patterns.length ? `const ${patterns.map((each) => `${each} = ${call}`).join(', ')};` : `${call};`;
}

/** Nothing imports a program, so only its declarations matter. */
function withoutExport(node: SyntaxNode): Edit | undefined {
  const [, second, third] = childrenOf(node);
  if (second?.name === 'ExportGroup' && !node.getChild('String')) return [node.from, node.to, ';'];
  if (second?.name.endsWith('Declaration')) return [node.from, second.from, ''];
  if (second?.name !== 'default' || !third) return undefined;
  return [node.from, third.from, third.name.endsWith('Declaration') ? '' : 'module.exports = '];
}

/** Rewrites an ES module as a plain script. Scripts and code that can't be rewritten are left unchanged. */
export function asScript(program: string): string {
  const textOf = ({ from, to }: SyntaxNode) => program.slice(from, to);
  const edits: Edit[] = [];
  let [needsFunction, hasErrors] = [false, false];
  javascriptLanguage.parser.parse(program).iterate({
    enter({ node }) {
      const { name, from, to } = node;
      hasErrors ||= node.type.isError;
      if (name === 'await' || name === 'ReturnStatement') needsFunction ||= !isInFunction(node);
      if (name === 'DynamicImport')
        edits.push([from, from + 'import'.length, 'Promise.resolve'], [to, to, THEN_REQUIRE]);
      if (node.parent?.name !== 'Script') return;
      const call = name === 'ImportDeclaration' && importAsRequire(node, textOf);
      const edit = call ? ([from, to, call] as Edit) : name === 'ExportDeclaration' && withoutExport(node);
      if (edit) edits.push(edit);
    },
  });
  let script = program;
  for (const [from, to, text] of edits.sort((a, b) => b[0] - a[0]))
    script = script.slice(0, from) + text + program.slice(from, to).replace(/[^\n]/g, '') + script.slice(to);
  // Past a syntax error, the parser can't tell where a function ends.
  if (!needsFunction || hasErrors) return script;
  return `queueMicrotask(async () => { ${script.replace(/^#!.*/, '')}\n});`;
}
