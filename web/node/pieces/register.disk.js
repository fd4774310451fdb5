const values = (node.disk.values ??= {});
