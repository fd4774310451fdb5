// The example messages and pieces of each challenge (an exercise in Write a Node). The pieces' labels are in
// programs.texts.json.

/** A ready-made edit that the learner can apply to the program with one button. */
export interface Piece {
  /** The piece's code is in pieces/CHALLENGE.ID.js. */
  id: string;
  /** The id of a piece that this one builds on. It is applied first, unless the program already has its statements. */
  needs?: string;
  /**
   * The top-level statements to delete from the program: 'total' for `let total = …`, 'on copy' for the handler of
   * `copy` messages. See Statement.name in pieces.ts.
   */
  removes?: string[];
}

interface Challenge {
  /** Example requests, each with the reply that the client expects. */
  messages: [request: string, answer: string][];
  pieces: Piece[];
}

const KEY_VALUE_MESSAGES: Challenge['messages'] = [
  ["{ type: 'write', key: 0, value: 3 }", "{ type: 'write_ok' }"],
  ["{ type: 'read', key: 0 }", "{ type: 'read_ok', value: 3 }"],
  ["{ type: 'cas', key: 0, from: 3, to: 4 }", "{ type: 'cas_ok' }"],
];

export const CHALLENGES: Record<string, Challenge> = {
  echo: {
    messages: [["{ type: 'echo', echo: 'hello' }", "{ type: 'echo_ok', echo: 'hello' }"]],
    pieces: [{ id: 'print' }, { id: 'late' }, { id: 'shout' }],
  },
  'unique-ids': {
    messages: [["{ type: 'generate' }", "{ type: 'generate_ok', id: 'n2-17' }"]],
    pieces: ['clock', 'random', 'disk', 'name'].map((id) => ({ id, removes: ['last', 'node.show'] })),
  },
  broadcast: {
    messages: [
      ["{ type: 'broadcast', message: 7 }", "{ type: 'broadcast_ok' }"],
      ["{ type: 'read' }", "{ type: 'read_ok', messages: [7, 3] }"],
    ],
    pieces: [{ id: 'pass-on' }, { id: 'retry' }, { id: 'repeat' }, { id: 'disk' }],
  },
  counter: {
    messages: [
      ["{ type: 'add', delta: 3 }", "{ type: 'add_ok' }"],
      ["{ type: 'read' }", "{ type: 'read_ok', value: 12 }"],
    ],
    pieces: [
      { id: 'deltas', removes: ['on total', 'sums', 'on sums', 'setInterval'] },
      { id: 'sums', removes: ['total', 'on total', 'on added'] },
      { id: 'repeat', needs: 'sums' },
      { id: 'disk', needs: 'sums' },
    ],
  },
  register: {
    messages: KEY_VALUE_MESSAGES,
    pieces: [
      { id: 'leader', removes: ['others', 'store', 'on copy'] },
      { id: 'disk' },
      { id: 'service', removes: ['others', 'store', 'on copy', 'values', 'leader', 'apply', 'node.show'] },
    ],
  },
  raft: { messages: KEY_VALUE_MESSAGES, pieces: [] },
};

/**
 * The API reference in the Task panel. Each value is a usage example, and its key names the explanation in texts.json.
 */
export const INTERFACE = {
  'api.on': 'node.on(type, handler)',
  'api.reply': 'node.reply(request, body)',
  'api.send': 'node.send(to, body)',
  'api.rpc': 'await node.rpc(to, body)',
  'api.id': 'node.id, node.ids',
  'api.disk': 'node.disk',
  'api.show': 'node.show({ role, term })',
  'api.time': 'setTimeout, setInterval, Date, Math.random',
  'api.log': 'console.log(…)',
};
