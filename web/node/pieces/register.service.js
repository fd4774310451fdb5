async function serve(request) {
  node.reply(request, await node.rpc('lin-kv', request.body));
}

node.on('read', serve);
node.on('write', serve);
node.on('cas', serve);
