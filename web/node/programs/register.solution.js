// {comment.register.leader}
// {comment.register.down}
const [leader] = node.ids;
const values = (node.disk.values ??= {});

function apply({ type, key, value, from, to }) {
  if (type === 'write') {
    values[key] = value;
    return { type: 'write_ok' };
  }
  const now = values[key];
  if (now === undefined) return { type: 'error', code: 20 };
  if (type === 'read') return { type: 'read_ok', value: now };
  if (now !== from) return { type: 'error', code: 22 };
  values[key] = to;
  return { type: 'cas_ok' };
}

// {comment.register.time-out}
// {comment.register.twice}
async function serve(request) {
  const { body } = request;
  if (node.id === leader) node.reply(request, apply(body));
  else node.reply(request, await node.rpc(leader, body));
}

node.on('read', serve);
node.on('write', serve);
node.on('cas', serve);
