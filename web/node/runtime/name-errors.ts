// Advice for a program that uses a variable or a method that doesn't exist here.

import { sayInOneLine } from '../words';
import { formatCodePoint } from './syntax-errors';

/** The members of the objects that we provide. Those of `node` include the ones from Maelstrom's demos. */
const MEMBERS: Record<string, string[]> = {
  node: 'on reply send rpc show nodeId nodeIds newMsgId retryRPC main'.split(' '),
  crypto: 'randomUUID randomBytes randomInt getRandomValues'.split(' '),
  process: 'on once nextTick hrtime'.split(' '),
};

/** What to write in place of names from other Maelstrom libraries, and of names that need a `require`. */
const REPLACEMENTS: [names: RegExp, replacement: string][] = [
  [/^(on|handle|(add|register)(Handler)?|onMessage)$/i, 'node.on(type, handler)'],
  [/^(reply|respond|sendReply)$/i, 'node.reply(request, body)'],
  [/^send(Msg|Message)?$/i, 'node.send(to, body)'],
  [/^((sync|send)_?)?rpc$/i, 'await node.rpc(to, body)'],
  [/^(get)?node_?id$/i, 'node.id'],
  [/^(get)?node_?ids$/i, 'node.ids'],
  [/^(uuid(v4)?|v4|randomUUID|nanoid|ulid)$/i, 'crypto.randomUUID()'],
  [/^(sleep|delay)$/, 'await new Promise((resolve) => setTimeout(resolve, ms))'],
  [/^readline$/, "require('readline')"],
  [/^EventEmitter$/, "require('events')"],
  [/^(fs|localStorage)$/, 'node.disk'],
  [/^(fetch|WebSocket|XMLHttpRequest)$/, 'node.send(to, body)'],
  [/^(Buffer|TextEncoder|TextDecoder)$/, 'JSON.stringify(value)'],
  [/^(Deno|Bun)$/, 'node.on(type, handler)'],
];

const replacementFor = (name: string) => REPLACEMENTS.find(([names]) => names.test(name))?.[1];

/** Returns the error with advice added, or undefined if we have none. */
export function explainName(message: string, program: string, line: number): string | undefined {
  const name = /^ReferenceError: (.*) is not defined$/.exec(message)?.[1];
  if (name) return explainVariable(name, program);
  const code = program.split('\n')[line - 1] ?? '';
  if (/^TypeError: .*not a (constructor|function)$/.test(message) && /\bnew\s+[\w.]*Node\b/.test(code))
    return sayInOneLine('ownClass');
  return /^TypeError: .*not a function$/.test(message) ? explainMethod(code, program) : undefined;
}

function explainVariable(name: string, program: string): string {
  // An invisible character inside a name would give the baffling "node is not defined".
  const visible = name.replace(/\p{Default_Ignorable_Code_Point}/gu, (found) => `<${formatCodePoint(found)}>`);
  const error = `ReferenceError: ${visible} is not defined`;
  const replacement = replacementFor(name);
  if (replacement) return sayInOneLine('useInstead', { error, replacement });
  const similar = name === 'Node' ? undefined : findSimilar(name, ['node', ...(program.match(/[\w$]+/g) ?? [])]);
  return similar ? sayInOneLine('didYouMean', { error, similar }) : sayInOneLine('undeclared', { error });
}

function explainMethod(code: string, program: string): string | undefined {
  if (/\.(un)?ref\(/.test(code)) return sayInOneLine('noUnref');
  const hasOwnNode = /\bnode\s*=(?!=|\s*require\b)/.test(program);
  for (const [, object = '', method = ''] of code.matchAll(/(?<![\w.])(node|crypto|process)\.(\w+)\(/g)) {
    const members = MEMBERS[object]!;
    if (members.includes(method) || (object === 'node' && hasOwnNode)) continue;
    const error = `TypeError: ${object}.${method} is not a function`;
    if (/^(run|start|listen|init|serve|exit)$/.test(method)) return sayInOneLine('deleteCall', { error });
    const isProperty = object === 'node' && /^(ids?|disk)$/.test(method);
    const replacement = isProperty ? `node.${method}` : replacementFor(method);
    if (replacement) return sayInOneLine('useInstead', { error, replacement });
    const similar = findSimilar(method, members);
    if (similar) return sayInOneLine('didYouMean', { error, similar: `${object}.${similar}` });
    return sayInOneLine('availableMethods', { error, methods: members.slice(0, 5).join(', ') });
  }
  return undefined;
}

/** Whether a path such as 'node.repyl' is nearly the name of something that we provide. */
export function isTypo(path: string): boolean {
  const [object = '', member = ''] = path.split('.');
  return !!findSimilar(member, MEMBERS[object] ?? []);
}

/** Finds a name that differs only in case, or by one added, missing, wrong or swapped letter. */
function findSimilar(name: string, candidates: string[]): string | undefined {
  const variants = (word: string) => {
    const lower = word.toLowerCase();
    return [lower, ...Array.from(lower, (_, i) => lower.slice(0, i) + lower.slice(i + 1))];
  };
  if (name.length < 4 || name.length > 40) return undefined;
  const wanted = new Set(variants(name));
  const isSimilar = (other: string) =>
    other !== name && Math.abs(other.length - name.length) < 2 && variants(other).some((each) => wanted.has(each));
  return [...new Set(candidates)].find(isSimilar);
}
