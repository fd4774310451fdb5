// Sends the body back, with another type.
node.on('echo', (request) => {
  console.log(request.src, 'sent', request.body);
  node.reply(request, { ...request.body, type: 'echo_ok' });
});
