import type * as LauncherModule from '@tribune/launcher';
import { expectArguments, usageError, withContext } from '../../errors/command-error';
import { int, text } from '../../flags/flag';
import { linesOf } from '../../output/printable';
import { command } from '../command';

export const raftRecover = command({
  usage: 'operator raft recover -data-dir=DIR -index=N',
  about: `  Recovers a stopped server whose log has an entry that cannot be applied. It
  keeps the state up to an index, and discards all later entries for good, also
  acknowledged writes. Stop all servers, copy their data directories, and run it
  with the same index on each, as the user of the agent. Then start them.

  If the servers exit with "log entry 5312 cannot be applied":

    $ tribune operator raft recover -data-dir=/var/lib/tribune -index=5311`,
  api: 'none',
  flags: {
    'data-dir': text('The data_dir of the server.', '', 'dir'),
    index: int('The last entry of the log to keep.'),
  },
  async run({ flags: { 'data-dir': path, index }, args, terminal }) {
    expectArguments(args);
    if (path === '' || index < 1) throw usageError('Both -data-dir and a positive -index are required');
    const { recoverDataDir } = require('@tribune/launcher') as typeof LauncherModule;
    const { discarded, voters } = await withContext('Error recovering the log', () => recoverDataDir(path, index));
    terminal.print(
      linesOf([
        `Recovered the state up to index ${index}. Later entries discarded: ${discarded}`,
        `Recover all servers before you start any: ${voters.join(', ')}`,
      ]),
    );
    return 0;
  },
});
