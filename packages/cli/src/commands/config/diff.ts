import type { HttpClient } from '@tribune/agent-client/http-client';
import { CommandError, expectArguments } from '../../errors/command-error';
import { tenancyFlags } from '../../flags/http-flags';
import { printJson, type JsonObject } from '../../json/exact-json';
import { colouredDiff } from '../../output/diff-colours';
import { command } from '../command';
import { describeDifference, sideOf, type Side } from '../kv/value-difference';
import { entryForUsers } from './entry-json';
import { entryAt, noHistory, versionsOf, type EntryName } from './past';
import { entryFlags, requireNames } from './read';

/** Not in Consul. */
export const configDiff = command({
  usage: 'config diff [options] -kind <kind> -name <name> [REV [REV]]',
  about: `  Compares two versions of a config entry.

  Show what the last change did:

      $ tribune config diff -kind service-router -name web

  Compare a revision with the entry as it is now, or two revisions:

      $ tribune config diff -kind service-router -name web 1042
      $ tribune config diff -kind service-router -name web 1042 1077

  Each can also be a time (2026-12-23T15:04:05Z), or how long ago it was (2h).`,
  api: 'server',
  flags: { ...entryFlags, ...tenancyFlags },
  async run({ flags, args, terminal, client }) {
    expectArguments(args, 2);
    requireNames(flags);
    const [from, to] = args.length > 0 ? args : await lastChange(flags, client());
    const [before, after] = await Promise.all([entryAt(client(), flags, from), entryAt(client(), flags, to)]);
    const name = `${flags.kind}/${flags.name}`;
    if (!before && !after) throw new CommandError(`Error! No config entry exists at: ${name}`);
    terminal.write(colouredDiff(describeDifference(name, textSide(before, from), textSide(after, to)), terminal));
    return 0;
  },
});

/** The revisions before and after it. */
async function lastChange(entry: EntryName, client: HttpClient): Promise<readonly [string, string]> {
  const [newest] = await versionsOf(client, entry, { limit: 1 });
  if (!newest) throw noHistory(entry);
  return [String(newest.Revision - 1), String(newest.Revision)];
}

function textSide(entry: JsonObject | undefined, moment: string | undefined): Side {
  if (!entry) return sideOf(undefined, moment);
  const { CreateIndex: _, ModifyIndex: __, ...written } = entryForUsers(entry);
  return sideOf(Buffer.from(`${printJson(written, '    ')}\n`), moment);
}
