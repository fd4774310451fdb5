const seen = (node.disk.seen ??= new Set());
