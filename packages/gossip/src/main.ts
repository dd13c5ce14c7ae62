// `node dist/main.js` is the program `gossip`. The launcher runs it; it depends on this package, so it is named by its path.
(require('../../launcher/dist/programs/run-program') as { runProgram(name: string): void }).runProgram('gossip');

export {};
