node.on('generate', (request) => {
  const id = Math.floor(Math.random() * 1000);
  node.reply(request, { type: 'generate_ok', id });
});
