import type * as LauncherModule from '@tribune/launcher';
import { restartWithinMemoryLimit } from '@tribune/platform/memory-limit';
import type { Terminal } from '../terminal/terminal';

/** `tribune agent`: the exit code. */
export function runAgent(argv: readonly string[], terminal: Terminal): Promise<number> {
  terminal.outliveReaders();
  restartWithinMemoryLimit();
  return (require('@tribune/launcher') as typeof LauncherModule).runAgent(argv);
}
