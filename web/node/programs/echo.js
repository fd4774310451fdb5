// Every node runs this program.
// Task says what the clients send.
node.on('echo', (request) => {
  const { echo } = request.body;
  node.reply(request, { type: 'echo_ok', echo });
});
