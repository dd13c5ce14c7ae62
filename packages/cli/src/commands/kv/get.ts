import type { HttpClient } from '@tribune/agent-client/http-client';
import { valueOf, type KvPair } from '@tribune/agent-client/kv-pair';
import { listedName } from '@tribune/agent-client/tenancy';
import { optionalUint, text, toggle } from '../../flags/flag';
import { formatFlag, isJson } from '../../flags/format-flag';
import { tenancyFlags } from '../../flags/http-flags';
import type { AnswerOf, HttpApi, ParametersOf } from '@tribune/http-api';
import { addressOf } from '@tribune/http-api/address';
import { parseJson, printJson } from '../../json/exact-json';
import type { Terminal } from '../../terminal/terminal';
import { linesOf } from '../../output/printable';
import { command } from '../command';
import { CommandError, withContext, expectArguments } from '../../errors/command-error';
import { withoutSlash } from './key';

export const kvGet = command({
  usage: 'kv get [options] [KEY_OR_PREFIX]',
  about: `  Retrieves the value at the given key name. If no key exists with that name, an
  error is returned. If a key exists with that name but has no data, nothing is
  returned. If the name or prefix is omitted, it defaults to "" which is the
  root of the key-value store.

      $ tribune kv get foo

  This returns the raw value. To view all known metadata of the key as well,
  including ModifyIndex and any user-supplied flags:

      $ tribune kv get -detailed foo

  To treat the path as a prefix and list all pairs which start with it:

      $ tribune kv get -recurse foo

  To just list the keys which start with the prefix, with -recurse of all levels:

      $ tribune kv get -keys foo

  Each of them can also show the past: at a revision, at a time, or so long ago:

      $ tribune kv get -revision=1042 foo
      $ tribune kv get -at=2h -recurse foo`,
  api: 'server',
  flags: {
    at: text('Show the past: a time such as 2026-12-23T15:04:05Z, or how long ago, such as 2h.'),
    base64: toggle('Base64 encode the value. The default value is false.'),
    detailed: toggle(
      'Provide additional metadata about the key in addition to the value such as the ModifyIndex and any flags that may have been set on the key. The default value is false.',
    ),
    keys: toggle(
      'List keys which start with the given prefix, but not their values. This option is commonly combined with the -separator option. The default value is false.',
    ),
    revision: optionalUint('Show what was there after this revision.'),
    recurse: toggle('Recursively look at all keys prefixed with the given path. The default value is false.'),
    separator: text(
      'String to use as a separator between keys. The default value is "/", but this option is only taken into account when paired with the -keys flag.',
      '/',
    ),
    ...formatFlag,
    ...tenancyFlags,
  },
  async run({ flags, args, terminal, client }) {
    expectArguments(args, 1);
    const key = withoutSlash(args[0] ?? '');
    if (key === '' && !flags.keys && !flags.recurse) throw new CommandError('Error! Missing KEY argument');
    const wantsJson = isJson(flags.format);
    const past = pastOf(flags);
    if (flags.keys && (wantsJson || !flags.recurse || !flags.detailed)) {
      const separator = flags.recurse || flags.separator === '' ? undefined : flags.separator;
      const names = (await queryKv(client(), { key, keys: true, separator, ...past }, terminal)) ?? [];
      if (wantsJson) terminal.print(printJson(names, '    '));
      else if (names.length > 0) terminal.print(linesOf(names));
      return 0;
    }
    const recurse = flags.recurse ? true : undefined;
    const pairs = (await queryKv(client(), { key, recurse, ...past }, terminal)) ?? [];
    if (!flags.recurse && pairs.length === 0) throw new CommandError(`Error! No key exists at: ${key}`);
    if (wantsJson) {
      terminal.print(printJson(flags.recurse ? pairs : pairs[0]!, '    '));
      return 0;
    }
    const show = (pair: KvPair): Buffer => (flags.base64 ? Buffer.from(pair.Value ?? '') : valueOf(pair));
    const named = (pair: KvPair): KvPair => ({ ...pair, Key: listedName(client().tenancy, pair, pair.Key) });
    if (flags.detailed) printDetails(pairs, flags.keys ? undefined : show, terminal);
    else printValues(pairs.map(named), flags.recurse, show, terminal);
    return 0;
  },
});

function pastOf({ at, revision }: { readonly at: string; readonly revision: bigint | undefined }) {
  if (at !== '' && revision !== undefined) throw new CommandError('Cannot specify both -at and -revision!');
  return { ...(at !== '' && { at }), ...(revision !== undefined && { revision }) };
}

/** Null for 404. */
export function queryKv<const Given extends ParametersOf<'GET /v1/kv/{key}'>>(
  client: HttpClient,
  asked: Given,
  terminal?: Terminal,
): Promise<AnswerOf<HttpApi['GET /v1/kv/{key}'], Given> | null> {
  return withContext('Error querying Consul agent', async () => {
    const { status, headers, body } = await client.request({
      ...addressOf('GET /v1/kv/{key}', asked),
      accepts: [404],
    });
    const missing = headers['x-tribune-keys-not-kept'];
    if (missing !== undefined)
      terminal?.printError(`Keys whose versions of that time are not known any more, and are left out: ${missing}`);
    if ('history' in asked && headers['x-consul-results-filtered-by-acls'] === 'true')
      terminal?.printError(
        'Older versions are left out: they need key:write, because the token got its permissions later.',
      );
    return status === 404 ? null : (parseJson(body.toString()) as AnswerOf<HttpApi['GET /v1/kv/{key}'], Given>);
  });
}

function printValues(pairs: readonly KvPair[], named: boolean, show: (pair: KvPair) => Buffer, terminal: Terminal) {
  for (const pair of pairs) {
    if (named) terminal.write(`${pair.Key}:`);
    terminal.write(Buffer.concat([show(pair), NEWLINE]));
  }
}

const NEWLINE = Buffer.from('\n');
/** The longest field name and six spaces. */
const NAME_WIDTH = 17;

/** Without `show`, the line of the value is empty. */
function printDetails(
  pairs: readonly KvPair[],
  show: ((pair: KvPair) => Buffer) | undefined,
  terminal: Terminal,
): void {
  pairs.forEach((pair, at) => {
    if (at > 0) terminal.print('');
    const row = (name: string, value: unknown): void => terminal.print(`${name.padEnd(NAME_WIDTH)}${String(value)}`);
    row('CreateIndex', pair.CreateIndex);
    row('Flags', pair.Flags);
    row('Key', pair.Key);
    row('LockIndex', pair.LockIndex);
    row('ModifyIndex', pair.ModifyIndex);
    row('Session', pair.Session || '-');
    if (pair.Partition) row('Partition', pair.Partition);
    if (pair.Namespace) row('Namespace', pair.Namespace);
    terminal.write(show ? Buffer.concat([Buffer.from('Value'.padEnd(NAME_WIDTH)), show(pair), NEWLINE]) : NEWLINE);
  });
}
