import type { HttpClient } from '@tribune/agent-client/http-client';
import { partitionRecord } from '@tribune/http-api';
import { expectArguments } from '../../errors/command-error';
import { optionalText, optionalToggle, text, type FlagValues } from '../../flags/flag';
import { messageFlag } from '../../flags/message-flag';
import { printJson } from '../../json/exact-json';
import { command } from '../command';
import { readDefinition } from './definition-file';
import { onlyArgument, requireName, withTenancy } from './requests';
import { partitionLines, shownFlags, tenantPrinter, writtenFlags, type Partition } from './tenant-text';

const settingFlags = {
  description: optionalText('What the partition is for.'),
  'disable-gossip': optionalToggle('The partition has no gossip pool, so client agents cannot join it.'),
  name: text('The name of the partition: letters, digits and inner hyphens. Required.'),
  ...writtenFlags,
  ...messageFlag,
};

type Flags = FlagValues<typeof settingFlags>;

const bodyOf = (flags: Flags, before: Partial<Partition>): string =>
  printJson({
    Name: flags.name,
    Description: flags.description ?? before.Description ?? '',
    DisableGossip: flags['disable-gossip'] ?? before.DisableGossip ?? false,
  });

const readPartition = (client: HttpClient, name: string): Promise<Partition> =>
  withTenancy(client, `Error reading partition ${JSON.stringify(name)}`, async () => {
    const found = await client.ask('GET /v1/partition/{name}', { name }, { accepts: [404] });
    if (!found) throw new Error('it does not exist');
    return found;
  });

export const partitionCreate = command({
  usage: 'partition create -name NAME [options]',
  about: `  Creates an admin partition, which has a namespace "default".

      $ tribune partition create -name eu -description "The clusters in Europe"`,
  api: 'server',
  flags: settingFlags,
  async run({ flags, args, terminal, client }) {
    const name = requireName(flags, args);
    const print = tenantPrinter(flags, terminal, partitionLines);
    const create = () => client().ask('PUT /v1/partition', {}, { body: bodyOf(flags, {}) });
    print(await withTenancy(client(), `Error creating partition ${JSON.stringify(name)}`, create));
    return 0;
  },
});

export const partitionUpdate = command({
  usage: 'partition update -name NAME [options]',
  about: '  Changes an admin partition. What no flag names stays as it is.',
  api: 'server',
  flags: settingFlags,
  async run({ flags, args, terminal, client }) {
    const name = requireName(flags, args);
    const print = tenantPrinter(flags, terminal, partitionLines);
    const body = bodyOf(flags, await readPartition(client(), name));
    const update = () => client().ask('PUT /v1/partition/{name}', { name }, { body });
    print(await withTenancy(client(), `Error updating partition ${JSON.stringify(name)}`, update));
    return 0;
  },
});

export const partitionWrite = command({
  usage: 'partition write [options] FILE',
  about: `  Creates an admin partition from a file in HCL or JSON, or replaces its settings.
  The file "-" is standard input.

      name        = "eu"
      description = "The clusters in Europe"`,
  api: 'server',
  flags: { ...shownFlags, ...messageFlag },
  async run({ flags, args, terminal, client }) {
    const print = tenantPrinter(flags, terminal, partitionLines);
    const definition = await readDefinition(partitionRecord, onlyArgument(args, "a file, or '-'"), terminal.stdin);
    const write = () => client().ask('PUT /v1/partition', {}, { body: printJson(definition) });
    print(await withTenancy(client(), `Error writing partition ${JSON.stringify(definition.Name)}`, write));
    return 0;
  },
});

export const partitionRead = command({
  usage: 'partition read [options] NAME',
  about: '  Shows an admin partition.',
  api: 'server',
  flags: shownFlags,
  async run({ flags, args, terminal, client }) {
    const name = onlyArgument(args, 'the name of a partition');
    const print = tenantPrinter(flags, terminal, partitionLines);
    print(await readPartition(client(), name));
    return 0;
  },
});

export const partitionList = command({
  usage: 'partition list [options]',
  about: '  Lists the admin partitions.',
  api: 'server',
  flags: shownFlags,
  async run({ flags, args, terminal, client }) {
    expectArguments(args);
    const print = tenantPrinter(flags, terminal, partitionLines);
    const all = await withTenancy(client(), 'Error listing partitions', () => client().ask('GET /v1/partitions'));
    print([...all]);
    return 0;
  },
});

export const partitionDelete = command({
  usage: 'partition delete [options] NAME',
  about: `  Deletes an admin partition. The servers remove its nodes and namespaces in the
  background.`,
  api: 'server',
  flags: messageFlag,
  async run({ args, terminal, client }) {
    const name = onlyArgument(args, 'the name of a partition');
    // The API also confirms the deletion of a partition that does not exist, which would hide a typo.
    await readPartition(client(), name);
    await withTenancy(client(), `Error deleting partition ${JSON.stringify(name)}`, () =>
      client().tell('DELETE /v1/partition/{name}', { name }),
    );
    terminal.print(`Partition ${JSON.stringify(name)} is marked for deletion.`);
    return 0;
  },
});
