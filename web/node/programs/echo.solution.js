// Asks the next node, and passes its answer on.
node.on('echo', async (request) => {
  let { echo } = request.body;
  const place = node.ids.indexOf(node.id);
  const next = node.ids[(place + 1) % node.ids.length];
  try {
    ({ echo } = await node.rpc(next, { type: 'ask', echo }));
  } catch {
    console.log(next, 'is silent, so I answer myself.');
  }
  node.reply(request, { type: 'echo_ok', echo });
});

node.on('ask', (request) => {
  const { echo } = request.body;
  node.reply(request, { type: 'ask_ok', echo });
});
