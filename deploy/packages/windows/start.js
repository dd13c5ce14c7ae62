// This script is embedded in a copy of node.exe, which runs it under any name. The program is in `lib` beside that file.
const { existsSync, realpathSync } = require('node:fs');
const { createRequire } = require('node:module');
const { dirname, join } = require('node:path');

const program = join(dirname(realpathSync(process.execPath)), 'lib', 'tribune.js');
if (!existsSync(program)) {
  console.error(`${program} is missing. Keep the directory lib of the archive beside ${process.execPath}.`);
  process.exit(1);
}
const load = createRequire(program);
const { argv } = process;
// The agent starts its helper processes as it would with Node: with options, a module to preload, and a script.
if (argv[2] === '--disable-sigusr1' && argv[3] === '--require') {
  load(argv.splice(1, 4)[3]);
  load(argv[1]);
} else {
  load(program);
}
