node.on('echo', (request) => {
  const echo = `${request.body.echo}!`;
  node.reply(request, { type: 'echo_ok', echo });
});
