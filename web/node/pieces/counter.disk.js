const sums = (node.disk.sums ??= { [node.id]: 0 });
