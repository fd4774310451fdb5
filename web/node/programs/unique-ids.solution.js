// {comment.unique-ids.name}
// {comment.unique-ids.disk}
node.disk.last ??= 0;

node.on('generate', (request) => {
  node.disk.last += 1;
  const id = `${node.id}-${node.disk.last}`;
  node.reply(request, { type: 'generate_ok', id });
});
