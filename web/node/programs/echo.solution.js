// {comment.echo.output}
node.on('echo', (request) => {
  console.log(request.src, 'sent', request.body);
  const { echo } = request.body;
  node.reply(request, { type: 'echo_ok', echo });
});
