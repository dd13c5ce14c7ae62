import { readFileSync } from 'node:fs';
import type { HttpClient } from '@tribune/agent-client/http-client';
import { exactText } from '@tribune/formats/file-text';
import { addressOf } from '@tribune/http-api/address';
import { messageOf } from '@tribune/platform/coded-error';
import { fileErrorText } from '@tribune/platform/file-error';
import { CommandError, withContext } from '../../errors/command-error';
import { pairs, toggle } from '../../flags/flag';
import { tenancyFlags } from '../../flags/http-flags';
import { messageFlag } from '../../flags/message-flag';
import { parseJson, printJson, type Json } from '../../json/exact-json';
import { command } from '../command';
import { type Intention, intentionText, readIntention } from './intention';

export const intentionCreate = command({
  usage: 'intention create [options] SRC DST | -file FILE...',
  about: `  Create one or more intentions. The data can be specified as a single source and
  destination pair or via a set of files when the "-file" flag is specified.

      $ tribune intention create web db

  A service of another namespace is written NAMESPACE/NAME, and one of another
  partition PARTITION/NAMESPACE/NAME:

      $ tribune intention create shop/web billing/db

  To consume data from a set of files:

      $ tribune intention create -file one.json two.json

  An "allow" intention is created by default (allowlist). To create a "deny"
  intention, the "-deny" flag should be specified.

  If a conflicting intention is found, creation will fail. To replace any
  conflicting intentions, specify the "-replace" flag. Metadata and any other
  fields of the previous intention will not be preserved.`,
  api: 'server',
  flags: {
    allow: toggle('Create an intention that allows when matched.'),
    deny: toggle('Create an intention that denies when matched.'),
    file: toggle('Read intention data from one or more files.'),
    meta: pairs(
      'Metadata to set on the intention, formatted as key=value. This flag may be specified multiple times to set multiple meta fields.',
      'value',
    ),
    replace: toggle('Replace matching intentions.'),
    ...messageFlag,
    ...tenancyFlags,
  },
  async run({ flags, args, terminal, client }) {
    if (flags.allow && flags.deny) throw new CommandError('Only one of -allow or -deny may be specified.');
    const given = await withContext('Error', () =>
      flags.file ? args.map(fromFile) : [fromArguments(args, flags.deny ? 'deny' : 'allow', flags.meta)],
    );
    for (const intention of given) {
      if (flags.replace && (await replace(client(), intention))) continue;
      const text = intentionText(intention);
      await withContext(`Error creating intention ${JSON.stringify(text)}`, () =>
        client().tell('POST /v1/connect/intentions', {}, { body: bodyOf(intention) }),
      );
      terminal.print(`Created: ${text}`);
    }
    return 0;
  },
});

const bodyOf = (intention: Intention): string => printJson(intention);

function fromArguments(args: readonly string[], action: string, meta: ReadonlyMap<string, string>): Intention {
  const [source, destination] = args;
  if (args.length !== 2) throw new Error('Must specify two arguments: source and destination');
  return {
    ...target('Source', source!),
    ...target('Destination', destination!),
    SourceType: 'consul',
    Action: action,
    Meta: Object.fromEntries(meta),
  } as unknown as Intention;
}

/** `name`, `namespace/name` or `partition/namespace/name`. */
function target(side: 'Source' | 'Destination', text: string): Readonly<Record<string, string>> {
  const parts = text.split('/').reverse();
  if (parts.length > 3) throw new Error(`Invalid intention ${side.toLowerCase()}: input can contain at most two '/'`);
  const [name, namespace, partition] = parts;
  return {
    [`${side}Name`]: name!,
    ...(namespace !== undefined && { [`${side}NS`]: namespace }),
    ...(partition !== undefined && { [`${side}Partition`]: partition }),
  };
}

function fromFile(path: string): Intention {
  const intention = readJson(path) as unknown as Intention;
  if ((intention.Permissions?.length ?? 0) > 0)
    throw new Error(
      `cannot create L7 intention from file ${JSON.stringify(path)} using this CLI; use 'tribune config write' instead`,
    );
  return intention;
}

function readJson(path: string): Json {
  let bytes: Buffer;
  try {
    bytes = readFileSync(path);
  } catch (error) {
    throw new Error(fileErrorText('open', path, error));
  }
  const value = parseJson(exactText(bytes));
  if (value === null || typeof value !== 'object' || Array.isArray(value))
    throw new Error(`${path}: the intention must be a JSON object`);
  return value;
}

/** False when there is nothing to replace. */
async function replace(client: HttpClient, intention: Intention): Promise<boolean> {
  const [source, destination] = [
    exactName(intention.SourcePartition, intention.SourceNS, intention.SourceName),
    exactName(intention.DestinationPartition, intention.DestinationNS, intention.DestinationName),
  ];
  const sides = `with source ${JSON.stringify(source)} and destination ${JSON.stringify(destination)}`;
  const address = addressOf('GET /v1/connect/intentions/exact', { source, destination });
  const before = await readIntention(client, address).catch((error: unknown) => {
    throw new CommandError(`Error looking up intention for replacement ${sides}: ${messageOf(error)}`);
  });
  if (!before) return false;
  const { ID = '' } = before;
  await withContext(`Error replacing intention ${sides}`, () =>
    client.tell('PUT /v1/connect/intentions/{id}', { id: ID }, { body: bodyOf({ ...intention, ID }) }),
  );
  return true;
}

const exactName = (partition: string | undefined, namespace: string | undefined, name: string): string =>
  [partition, namespace || (partition && 'default'), name].filter(Boolean).join('/');
