const others = node.ids.filter((id) => id !== node.id);

node.on('gossip', (request) => {
  const { message } = request.body;
  if (seen.has(message)) return;
  seen.add(message);
  for (const other of others) {
    node.send(other, { type: 'gossip', message });
  }
});
