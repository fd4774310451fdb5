// {comment.every-node}
let last = 0;

node.on('generate', (request) => {
  last += 1;
  const id = `${node.id}-${last}`;
  node.reply(request, { type: 'generate_ok', id });
});
