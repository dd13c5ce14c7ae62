import { basename } from 'node:path';
import type { PieceName } from '@tribune/config';
import { restartWithinMemoryLimit } from '@tribune/platform/memory-limit';
import { endProcess, outliveReaders } from '@tribune/platform/process';
import type * as LauncherModule from './agent-main';
import type * as ProgramModule from '../legacy/flags/run-program';
import { usesAgentFiles } from '../legacy/flags/uses-agent-files';

/** `gossip.js`, `raft-core.js`, …: with the agent's configuration, the same as `tribune agent -pieces=NAME`. */
function main(name: PieceName, argv: readonly string[]): void {
  if (!usesAgentFiles(name, argv, process.env))
    return (require('../legacy/flags/run-program') as typeof ProgramModule).runProgram(name);
  restartWithinMemoryLimit();
  outliveReaders();
  void (require('./agent-main') as typeof LauncherModule).runAgent([`-pieces=${name}`, ...argv]).then(endProcess);
}

main(basename(process.argv[1]!, '.js') as PieceName, process.argv.slice(2));
