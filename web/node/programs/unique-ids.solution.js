// The name sets the nodes apart.
// The count on disk outlasts a restart.
node.disk.last ??= 0;

node.on('generate', (request) => {
  node.disk.last += 1;
  const id = `${node.id}-${node.disk.last}`;
  node.reply(request, { type: 'generate_ok', id });
});
