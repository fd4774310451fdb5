let total = 0;
const others = node.ids.filter((id) => id !== node.id);
node.show({ total });

node.on('add', (request) => {
  const { delta } = request.body;
  total += delta;
  node.show({ total });
  for (const other of others) {
    node.send(other, { type: 'added', delta });
  }
  node.reply(request, { type: 'add_ok' });
});

node.on('added', (request) => {
  total += request.body.delta;
  node.show({ total });
});

node.on('read', (request) => {
  node.reply(request, { type: 'read_ok', value: total });
});
