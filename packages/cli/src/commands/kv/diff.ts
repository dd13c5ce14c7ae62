import { valueOf, type KvPair } from '@tribune/agent-client/kv-pair';
import { CommandError, expectArguments } from '../../errors/command-error';
import { tenancyFlags } from '../../flags/http-flags';
import { colouredDiff } from '../../output/diff-colours';
import { command } from '../command';
import { withoutSlash } from './key';
import { noHistory, pairAt, versionsOf } from './past';
import { describeDifference, sideOf, type Side } from './value-difference';

/** Not in Consul. */
export const kvDiff = command({
  usage: 'kv diff [options] KEY [REV [REV]]',
  about: `  Compares two versions of a key. Text is shown as a unified diff, other
  values by their size.

  Show what the last change did:

      $ tribune kv diff app/color

  Compare a revision with the key as it is now, or two revisions:

      $ tribune kv diff app/color 1042
      $ tribune kv diff app/color 1042 1077

  Each can also be a time (2026-12-23T15:04:05Z), or how long ago it was (2h).`,
  api: 'server',
  flags: tenancyFlags,
  async run({ args, terminal, client }) {
    expectArguments(args, 3);
    const key = withoutSlash(args[0] ?? '');
    if (key === '') throw new CommandError('Error! Missing KEY argument');
    const [from, to] = args.length > 1 ? [args[1], args[2]] : await lastChange(key, client());
    const [before, after] = await Promise.all([pairAt(client(), key, from), pairAt(client(), key, to)]);
    if (!before && !after) throw new CommandError(`Error! No key exists at: ${key}`);
    terminal.write(colouredDiff(describeDifference(key, pairSide(before, from), pairSide(after, to)), terminal));
    return 0;
  },
});

/** The revisions before and after it. */
async function lastChange(key: string, client: Parameters<typeof pairAt>[0]): Promise<readonly [string, string]> {
  const [newest] = await versionsOf(client, key, { limit: 1 });
  if (!newest) throw noHistory(key);
  return [String(newest.Revision - 1), String(newest.Revision)];
}

const pairSide = (pair: KvPair | undefined, moment: string | undefined): Side =>
  sideOf(pair && valueOf(pair), moment, String(pair?.Flags ?? 0));
