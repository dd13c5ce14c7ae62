import { CommandError, expectArguments } from '../../errors/command-error';
import { int, optionalUint } from '../../flags/flag';
import { formatFlag, isJson } from '../../flags/format-flag';
import { tenancyFlags } from '../../flags/http-flags';
import { printJson, type Json } from '../../json/exact-json';
import { columns } from '../../output/columns';
import { command } from '../command';
import { authorOf } from '../events/event-rows';
import { queryKv } from './get';
import { withoutSlash } from './key';
import { noHistory, type KeyVersion } from './past';

/** Not in Consul. */
export const kvHistory = command({
  usage: 'kv history [options] KEY',
  about: `  Lists the versions of a key, the newest first: when it was changed, by whom,
  and why, if a message was given. The table also lists what happened to its
  proposals and canary values.

      $ tribune kv history app/color

  The first column is a revision, which "kv get -revision", "kv diff" and
  "kv restore" take. The servers keep versions for some days.`,
  api: 'server',
  flags: {
    before: optionalUint('Only list versions that are older than this revision.'),
    limit: int('Most versions to list.', 50),
    ...formatFlag,
    ...tenancyFlags,
  },
  async run({ flags, args, terminal, client }) {
    expectArguments(args, 1);
    const key = withoutSlash(args[0] ?? '');
    if (key === '') throw new CommandError('Error! Missing KEY argument');
    const wantsJson = isJson(flags.format);
    const before = flags.before === undefined ? undefined : String(flags.before);
    const history = await queryKv(client(), { key, history: true, limit: flags.limit, before }, terminal);
    const versions = history?.Versions ?? [];
    const rows = [...versions, ...(history?.Steps ?? [])].sort((a, b) => b.Revision - a.Revision);
    if (wantsJson) terminal.print(printJson(versions as unknown as Json, '    '));
    else if (rows.length === 0) throw noHistory(key);
    else terminal.print(columns([HEAD, ...rows.map(rowOf)]));
    return 0;
  },
});

const HEAD = ['Revision', 'Time', 'Action', 'Bytes', 'Author', 'Message'];

const rowOf = ({ Revision, Time, Action, Value, ModifyIndex, Author, Message }: KeyVersion): string[] => [
  String(Revision),
  Time,
  Action,
  ModifyIndex === undefined ? '-' : String(Buffer.byteLength(Value ?? '', 'base64')),
  authorOf({ Author }) || '-',
  Message,
];
