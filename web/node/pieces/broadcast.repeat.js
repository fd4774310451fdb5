const others = node.ids.filter((id) => id !== node.id);

node.on('all', (request) => {
  for (const each of request.body.messages) seen.add(each);
});

setInterval(() => {
  for (const other of others) {
    node.send(other, { type: 'all', messages: [...seen] });
  }
}, 1000);
