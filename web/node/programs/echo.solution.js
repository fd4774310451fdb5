// The answer is the request's body, with another type.
node.on('echo', (request) => {
  console.log(request.src, 'sent', request.body);
  node.reply(request, { ...request.body, type: 'echo_ok' });
});
