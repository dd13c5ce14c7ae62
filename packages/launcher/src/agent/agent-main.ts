import { writeFileSync } from 'node:fs';
import { basename } from 'node:path';
import { useHostResolver } from '@tribune/platform';
import { keepHeapSmall } from '../host/heap-size';
import type * as RunAgentModule from './run-agent';

/** `tribune agent`: the exit code. The services are loaded here, not by commands that only read the configuration. */
export function runAgent(argv: readonly string[]): Promise<number> {
  nameProcess();
  useHostResolver();
  const startedUp = keepHeapSmall();
  return (require('./run-agent') as typeof RunAgentModule).runAgent(argv, startedUp);
}

/** What `pgrep`, `killall` and `top` show; otherwise it is the name of a thread of Node. */
function nameProcess(): void {
  try {
    // `consul` when it was called through a link of that name.
    writeFileSync('/proc/self/comm', basename(process.argv[1]!).replace(/\.\w+$/, ''));
  } catch {
    // Only Linux has this file.
  }
}
