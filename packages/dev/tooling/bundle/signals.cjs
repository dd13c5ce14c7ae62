// Loaded first by every program of this folder. Programs in Go, such as Consul, go on after these signals. Node would end, or open
// its debugger on SIGUSR1, through which every user of the machine can run code in this process.
for (const signal of ['USR1', 'USR2', 'ALRM', 'VTALRM', 'PROF', 'IO', 'PWR', 'XCPU', 'XFSZ'])
  process.on(`SIG${signal}`, () => undefined);

// Without a handler, SIGQUIT dumps core, with all keys and tokens. Programs in Go exit with this code instead.
process.on('SIGQUIT', () => process.listenerCount('SIGQUIT') === 1 && process.exit(2));

/** What a signal has opened before this file was loaded. It is `close` of `node:inspector`, which takes long to load. */
function closeDebugger() {
  const options = [...process.execArgv, process.env.NODE_OPTIONS ?? ''];
  if (!options.some((option) => option.includes('--inspect'))) (process._debugEnd ?? require('node:inspector').close)();
}

closeDebugger();
// Node opens it again in the first turn of its event loop, and `setImmediate` runs in the same one.
setImmediate(closeDebugger);
