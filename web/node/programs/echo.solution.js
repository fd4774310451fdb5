// Output shows what each request is made of.
node.on('echo', (request) => {
  console.log(request.src, 'sent', request.body);
  const { echo } = request.body;
  node.reply(request, { type: 'echo_ok', echo });
});
