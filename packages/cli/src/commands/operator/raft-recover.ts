import type * as LauncherModule from '@tribune/launcher';
import { expectArguments, usageError, withContext } from '../../errors/command-error';
import { int, text, toggle } from '../../flags/flag';
import { linesOf, printable } from '../../output/printable';
import { command } from '../command';

type Plan = Awaited<ReturnType<typeof LauncherModule.planRecovery>>;

const CONTEXT = 'Error recovering the log';

export const raftRecover = command({
  usage: 'operator raft recover -data-dir=DIR -index=N [options]',
  about: `  Recovers a stopped server whose log has an entry that cannot be applied. It
  keeps the state up to an index, and discards all later entries. It lists them
  first, keeps a copy of the log in the data directory, and refuses to discard
  more than the failing entry without -discard-writes. Stop all servers, and run
  it with the same index on each, as the user of the agent. Then start them.

  If the servers exit with "log entry 5312 cannot be applied":

    $ tribune operator raft recover -data-dir=/var/lib/tribune -index=5311`,
  api: 'none',
  flags: {
    'data-dir': text('The data_dir of the server.', '', 'dir'),
    index: int('The last entry of the log to keep.'),
    'dry-run': toggle('Only lists what would be discarded.'),
    'discard-writes': toggle('Also discards writes other than the failing entry, which may have been acknowledged.'),
  },
  async run({ flags, args, terminal }) {
    const { 'data-dir': path, index, 'dry-run': isDryRun, 'discard-writes': discardsWrites } = flags;
    expectArguments(args);
    if (path === '' || index < 1) throw usageError('Both -data-dir and a positive -index are required');
    const { planRecovery, recoverDataDir } = require('@tribune/launcher') as typeof LauncherModule;
    terminal.print(linesOf(planLines(await withContext(CONTEXT, () => planRecovery(path, index)), index)));
    if (isDryRun) return 0;
    const { discarded, voters, copy } = await withContext(CONTEXT, () =>
      recoverDataDir(path, index, { discardsWrites }),
    );
    terminal.print(
      linesOf([
        `Kept a copy of the former log in ${copy}`,
        `Recovered the state up to index ${index}. Later entries discarded: ${discarded}`,
        `Recover all servers before you start any: ${voters.join(', ')}`,
      ]),
    );
    return 0;
  },
});

function planLines({ failing, writes, writeCount }: Plan, index: number): readonly string[] {
  if (!failing && writeCount === 0) return [`The log of this server has no write after index ${index}.`];
  const first = failing
    ? ['The entry that cannot be applied:', writeLine(failing), `    ${printable(failing.error)}`]
    : [`The first write after index ${index} can be applied.`];
  if (writeCount === 0) return [...first, 'No other write would be discarded.'];
  const unlisted = writeCount > writes.length ? [`  and ${writeCount - writes.length} more`] : [];
  return [...first, `Writes that would be discarded: ${writeCount}`, ...writes.map(writeLine), ...unlisted];
}

function writeLine({ index, summary, timeMs, author }: Plan['writes'][number]): string {
  const time = timeMs === undefined ? '' : new Date(timeMs).toISOString();
  return `  ${[index, time, printable(summary), author && `(${printable(author)})`].filter(Boolean).join('  ')}`;
}
