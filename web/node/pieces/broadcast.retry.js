const others = node.ids.filter((id) => id !== node.id);

// {comment.broadcast.rpc}
async function tell(other, message) {
  try {
    await node.rpc(other, { type: 'gossip', message });
  } catch {
    await tell(other, message);
  }
}

node.on('broadcast', (request) => {
  const { message } = request.body;
  seen.add(message);
  for (const other of others) tell(other, message);
  node.reply(request, { type: 'broadcast_ok' });
});

node.on('gossip', (request) => {
  seen.add(request.body.message);
  // {comment.broadcast.reply}
  node.reply(request, { type: 'gossip_ok' });
});
