import { CommandError, expectArguments, withContext } from '../../errors/command-error';
import { toggle } from '../../flags/flag';
import { tenancyFlags } from '../../flags/http-flags';
import { messageFlag } from '../../flags/message-flag';
import { formatFlag, isJson } from '../../flags/format-flag';
import type { AnswerOf, HttpApi } from '@tribune/http-api';
import { printJson } from '../../json/exact-json';
import type { Terminal } from '../../terminal/terminal';
import { command } from '../command';
import { withoutSlash } from './key';
import { oneLine } from '../../output/printable';

type RestoredKeys = AnswerOf<HttpApi['PUT /v1/kv/{key}'], { recurse: true }>;

/** Not in Consul. */
export const kvRestore = command({
  usage: 'kv restore [options] KEY_OR_PREFIX REV|TIME',
  about: `  Gives a key the value and flags that it had at a revision or time. Deleted
  keys come back, but without their locks.

      $ tribune kv restore app/color 1042
      $ tribune kv restore app/color 2026-12-23T15:04:05Z

  Roll all keys with a prefix back by two hours, in one transaction. Preview the
  rollback first:

      $ tribune kv restore -recurse -dry-run app/ 2h
      $ tribune kv restore -recurse app/ 2h

  To revert a single change, for example a recursive delete, and keep what
  was written since, specify the -undo option. Without a revision, it reverts
  the last change:

      $ tribune kv restore -undo -recurse app/`,
  api: 'server',
  flags: {
    'dry-run': toggle('Only list what would be written.'),
    locked: toggle('Also restore keys that a session holds. Without this option they stay as they are.'),
    recurse: toggle('Restore all keys which start with the given path.'),
    undo: toggle('Take back the change of this revision, and keep later ones.'),
    ...messageFlag,
    ...formatFlag,
    ...tenancyFlags,
  },
  async run({ flags, args, terminal, client }) {
    expectArguments(args, 2);
    const [key, moment] = [withoutSlash(args[0] ?? ''), args[1]];
    if (key === '' && !flags.recurse) throw new CommandError('Error! Missing KEY argument');
    if (moment === undefined && !flags.undo) throw new CommandError('Error! Missing REV or TIME argument');
    const wantsJson = isJson(flags.format);
    const query = {
      ...(flags.undo ? { undo: moment ?? 'last' } : { restore: moment }),
      recurse: flags.recurse ? true : undefined,
      locked: flags.locked ? true : undefined,
      'dry-run': flags['dry-run'] ? true : undefined,
    } as const;
    const answer = (await withContext(`Error! Did not restore ${key}`, () =>
      client().ask('PUT /v1/kv/{key}', { key, ...query }),
    )) as RestoredKeys | boolean;
    if (wantsJson) terminal.print(printJson(answer, '    '));
    else if (typeof answer === 'boolean') terminal.print(`Success! Restored key: ${key}`);
    else printRestored(answer, flags['dry-run'], terminal);
    return 0;
  },
});

const REASONS: Readonly<Record<string, string>> = {
  changed: 'it was written again since',
  unknown: 'its old version is not known any more',
};

function printRestored({ RestoredTo, Changes, Kept }: RestoredKeys, isDryRun: boolean, terminal: Terminal): void {
  for (const { Key, Action } of Changes) terminal.print(oneLine(`${Action.padEnd(6)} ${Key}`));
  for (const { Key, Reason, Session } of Kept)
    terminal.print(oneLine(`keep   ${Key}: ${REASONS[Reason] ?? `it is locked by session ${Session}`}`));
  const keys = `${Changes.length} ${Changes.length === 1 ? 'key' : 'keys'}`;
  terminal.print(`${keys} ${isDryRun ? 'would be ' : ''}restored to revision ${RestoredTo}`);
}
