setInterval(() => {
  for (const other of others) {
    node.send(other, { type: 'sums', sums });
  }
}, 700);
