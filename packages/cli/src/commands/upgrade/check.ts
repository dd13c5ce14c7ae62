import type * as LauncherModule from '@tribune/launcher';
import { linesOf } from '../../output/printable';
import { command } from '../command';
import { stateOfCluster } from '../migrate/datacenter-state';
import { section } from '../migrate/section';
import type { Change, Inspected } from './change';
import { CHANGES } from './changes';
import { inspectRunning } from './running';

const HAS_CHANGES = 2;

export const upgradeCheck = command({
  usage: 'upgrade check [options] [FILE_OR_DIRECTORY...] [AGENT_FLAG...]',
  about: `  Reads a running datacenter of an earlier version and the configuration of one
  of its agents, and names what this version would change for them. It changes
  nothing. Run it on that agent's machine. With ACLs, it needs a management token.

    $ tribune upgrade check /etc/tribune.d

  If the agent has flags, add them after the files, in the form -name=value:

    $ tribune upgrade check /etc/tribune.d -client=0.0.0.0

  Returns 0 if it finds no change, 2 if it finds one, and 1 after an error. Its
  notes name what changes only if you rely on it. It cannot see your programs,
  scripts and other systems, so also read the steps of the upgrade guide.`,
  api: 'server',
  flags: {},
  async run({ args, terminal, client }) {
    const inspected: Inspected = {
      running: await inspectRunning(client()),
      view: (await stateOfCluster(client())).view,
      local: args.length > 0 ? (require('@tribune/launcher') as typeof LauncherModule).inspectUpgrade(args) : undefined,
    };
    const lines = (part: keyof Pick<Change, 'find' | 'note'>): readonly string[] =>
      CHANGES.flatMap((change) => shortened(change[part]?.(inspected) ?? []).map((line) => `[${change.name}] ${line}`));
    const found = lines('find');
    const verdict = found.length === 0 ? 'Ready to upgrade' : 'Review these changes before you upgrade';
    terminal.print(linesOf([...section('Changes', found), ...section('Notes', lines('note')), verdict]));
    return found.length === 0 ? 0 : HAS_CHANGES;
  },
});

const LINES_MAX = 50;

const shortened = (lines: readonly string[]): readonly string[] =>
  lines.length <= LINES_MAX ? lines : [...lines.slice(0, LINES_MAX), `and ${lines.length - LINES_MAX} more`];
