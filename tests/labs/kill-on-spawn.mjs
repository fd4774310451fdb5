// Preloaded into a lab to kill it at the worst moment: a new process exists, but the lab hasn't learned its id yet.
// It waits for the program that has KILL_ON_SPAWN among its arguments.

import childProcess from 'node:child_process';
import { syncBuiltinESMExports } from 'node:module';

childProcess.spawn = new Proxy(childProcess.spawn, {
  apply(spawn, self, parameters) {
    const child = Reflect.apply(spawn, self, parameters);
    if (child.spawnargs.includes(process.env.KILL_ON_SPAWN)) process.kill(process.pid, 'SIGKILL');
    return child;
  },
});
syncBuiltinESMExports();
