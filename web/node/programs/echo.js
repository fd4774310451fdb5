// {comment.every-node}
// {comment.echo.task}
node.on('echo', (request) => {
  const { echo } = request.body;
  node.reply(request, { type: 'echo_ok', echo });
});
