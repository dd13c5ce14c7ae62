import { expectArguments } from '../../errors/command-error';
import { int, optionalUint } from '../../flags/flag';
import { formatFlag, isJson } from '../../flags/format-flag';
import { tenancyFlags } from '../../flags/http-flags';
import { printJson } from '../../json/exact-json';
import { columns } from '../../output/columns';
import { command } from '../command';
import { authorOf } from '../events/event-rows';
import { noHistory, versionsOf, type EntryVersion } from './past';
import { entryFlags, requireNames } from './read';

/** Not in Consul. */
export const configHistory = command({
  usage: 'config history [options] -kind <kind> -name <name>',
  about: `  Lists the versions of a config entry, the newest first: when it was changed,
  by whom, and why, if a message was given.

      $ tribune config history -kind service-router -name web

  The first column is a revision, which "config diff" and "config restore" take.
  The servers keep versions for some days.`,
  api: 'server',
  flags: {
    ...entryFlags,
    before: optionalUint('Only list versions that are older than this revision.'),
    limit: int('Most versions to list.', 50),
    ...formatFlag,
    ...tenancyFlags,
  },
  async run({ flags, args, terminal, client }) {
    expectArguments(args);
    requireNames(flags);
    const wantsJson = isJson(flags.format);
    const before = flags.before === undefined ? undefined : String(flags.before);
    const versions = await versionsOf(client(), flags, { limit: flags.limit, before });
    if (wantsJson) terminal.print(printJson(versions, '    '));
    else if (versions.length === 0) throw noHistory(flags);
    else terminal.print(columns([HEAD, ...versions.map(rowOf)]));
    return 0;
  },
});

const HEAD = ['Revision', 'Time', 'Action', 'Author', 'Message'];

const rowOf = (version: EntryVersion): string[] => [
  String(version.Revision),
  version.Time,
  version.Action,
  authorOf(version) || '-',
  version.Message,
];
