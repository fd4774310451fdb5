// {comment.every-node}
let total = 0;
const others = node.ids.filter((id) => id !== node.id);

node.on('add', (request) => {
  total += request.body.delta;
  for (const other of others) {
    node.send(other, { type: 'total', total });
  }
  node.reply(request, { type: 'add_ok' });
});

node.on('total', (request) => {
  total = Math.max(total, request.body.total);
});

node.on('read', (request) => {
  node.reply(request, { type: 'read_ok', value: total });
});
