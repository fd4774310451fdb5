node.on('echo', (request) => {
  const { echo } = request.body;
  setTimeout(() => {
    node.reply(request, { type: 'echo_ok', echo });
  }, 300);
});
