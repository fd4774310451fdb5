// Every node runs this program.
// A client sends { type: 'echo', echo: 'some text' }.
node.on('echo', (request) => {
  const { echo } = request.body;
  node.reply(request, { type: 'echo_ok', echo });
});
