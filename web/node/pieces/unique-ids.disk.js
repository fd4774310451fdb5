node.on('generate', (request) => {
  node.disk.last = (node.disk.last ?? 0) + 1;
  const id = node.disk.last;
  node.reply(request, { type: 'generate_ok', id });
});
