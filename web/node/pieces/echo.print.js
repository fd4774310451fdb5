node.on('echo', (request) => {
  const { echo } = request.body;
  console.log(request.src, 'sent', request.body);
  node.reply(request, { type: 'echo_ok', echo });
});
