import { basename } from 'node:path';
import type { PieceName } from '@tribune/config';
import { restartWithinMemoryLimit } from '@tribune/platform/memory-limit';
import { endProcess, outliveReaders } from '@tribune/platform/process';
import type * as LauncherModule from './agent-main';
import type * as GatewayModule from './gateway-variables';

/** `gossip.js`, `raft-core.js`, … are the same as `tribune agent -pieces=NAME`. */
function main(name: PieceName, argv: readonly string[]): void {
  if (argv.some((word) => /^--?h(elp)?$/.test(word)))
    return console.log(`This is "tribune agent -pieces=${name}". "tribune agent -help" lists its flags.`);
  restartWithinMemoryLimit();
  outliveReaders();
  const hasFiles = argv.some((word) => /^--?config-(file|dir)\b/.test(word));
  const hasVariables = name === 'dns-gateway' && !hasFiles && process.env.TRIBUNE_CATALOG_ADDRESS !== undefined;
  const flags = hasVariables ? (require('./gateway-variables') as typeof GatewayModule).gatewayFlags(process.env) : [];
  if ('problem' in flags) {
    process.stderr.write(`${flags.problem}\n`);
    return endProcess(1);
  }
  const { runAgent } = require('./agent-main') as typeof LauncherModule;
  void runAgent([`-pieces=${name}`, ...flags, ...argv]).then(endProcess);
}

main(basename(process.argv[1]!, '.js') as PieceName, process.argv.slice(2));
