node.on('generate', (request) => {
  const id = Math.floor(Date.now() / 1000);
  node.reply(request, { type: 'generate_ok', id });
});
