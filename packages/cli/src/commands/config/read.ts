import { listedName } from '@tribune/agent-client/tenancy';
import { CommandError, withContext } from '../../errors/command-error';
import { text } from '../../flags/flag';
import { formatFlag, isJson } from '../../flags/format-flag';
import { tenancyFlags } from '../../flags/http-flags';
import { printJson } from '../../json/exact-json';
import { command } from '../command';
import { entryForUsers } from './entry-json';
import { nameOf } from './entry-file';
import { oneLine } from '../../output/printable';

export const entryFlags = {
  kind: text('The kind of configuration to read.'),
  name: text('The name of configuration to read.'),
};

export const configRead = command({
  usage: 'config read [options] -kind <config kind> -name <config name>',
  about: `  Reads the config entry specified by the given kind and name and outputs its
  JSON representation.

  Example:

      $ tribune config read -kind proxy-defaults -name global`,
  api: 'server',
  flags: { ...entryFlags, ...tenancyFlags },
  async run({ flags: { kind, name }, terminal, client }) {
    requireNames({ kind, name });
    const entry = await withContext(`Error reading config entry ${kind}/${name}`, () => {
      requireKind(kind);
      return client().ask('GET /v1/config/{kind}/{name}', { kind, name });
    });
    terminal.print(printJson(entryForUsers(entry), '    '));
    return 0;
  },
});

export function requireNames({ kind, name }: { readonly kind: string; readonly name: string }): void {
  if (kind === '') throw new CommandError('Must specify the -kind parameter');
  if (name === '') throw new CommandError('Must specify the -name parameter');
}

function requireKind(kind: string): void {
  const { kindNamed } = require('@tribune/config-entry') as typeof import('@tribune/config-entry');
  if (!kindNamed(kind)) throw new Error(`invalid config entry kind: ${kind}`);
}

export const configList = command({
  usage: 'config list [options] -kind <config kind>',
  about: `  Lists all of the config entries for a given kind. The -kind parameter is
  required.

  Example:

      $ tribune config list -kind service-defaults`,
  api: 'server',
  flags: {
    filter: text('Filter to use with the request.'),
    kind: text('The kind of configurations to list.'),
    ...formatFlag,
    ...tenancyFlags,
  },
  async run({ flags: { kind, filter, format }, terminal, client }) {
    if (kind === '') throw new CommandError('Must specify the -kind parameter');
    const wantsJson = isJson(format);
    const entries = await withContext(`Error listing config entries for kind ${JSON.stringify(kind)}`, () =>
      client().ask('GET /v1/config/{kind}', { kind, filter: filter || undefined }),
    );
    if (wantsJson) terminal.print(printJson(entries.map(entryForUsers), '    '));
    else
      for (const entry of entries)
        terminal.print(oneLine(listedName(client().tenancy, entry, nameOf(kind, entry['Name'] as string | undefined))));
    return 0;
  },
});
