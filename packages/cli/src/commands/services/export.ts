import type { HttpClient } from '@tribune/agent-client/http-client';
import { CommandError, withContext } from '../../errors/command-error';
import { text } from '../../flags/flag';
import { tenancyFlags } from '../../flags/http-flags';
import { messageFlag } from '../../flags/message-flag';
import { printJson, type Json, type JsonObject } from '../../json/exact-json';
import { command } from '../command';

interface Consumer {
  readonly Peer?: string;
  readonly Partition?: string;
}
interface ExportedService {
  readonly Name: string;
  readonly Namespace?: string;
  readonly Consumers?: readonly Consumer[] | null;
}
/** The configuration entry `exported-services`. */
interface ExportedServices {
  readonly Kind: string;
  readonly Name: string;
  readonly Services?: readonly ExportedService[] | null;
  readonly ModifyIndex?: number;
}

const KIND = 'exported-services';

export const servicesExport = command({
  usage: 'services export [options] -name NAME -consumer-peers CLUSTER,...',
  about: `  Export a service to a peered cluster.

      $ tribune services export -name=web -consumer-peers=other-cluster

  Use the -consumer-partitions flag instead of -consumer-peers to export to a
  different partition in the same cluster.`,
  api: 'client',
  flags: {
    'consumer-partitions': text(
      'A comma-separated list of admin partitions within the same datacenter to export the service to.',
    ),
    'consumer-peers': text('(Required) A comma-separated list of cluster peers to export the service to.'),
    name: text('(Required) Specify the name of the service you want to export.'),
    ...messageFlag,
    ...tenancyFlags,
  },
  async run({ flags, terminal, client }) {
    const { name, 'consumer-peers': peers, 'consumer-partitions': partitions } = flags;
    if (name === '') throw new CommandError('Missing the required -name flag');
    if (peers === '' && partitions === '')
      throw new CommandError('Missing the required -consumer-peers or -consumer-partitions flag');
    const consumers: Consumer[] = [
      ...namesOf('peer', peers).map((Peer) => ({ Peer })),
      ...namesOf('partition', partitions).map((Partition) => ({ Partition })),
    ];
    const { Namespace, Partition = 'default' } = client().tenancy;
    const before = await readEntry(client(), Partition);
    const service: ExportedService = { Name: name, ...(Namespace && { Namespace }) };
    await write(client(), withConsumers(before, service, consumers), before.ModifyIndex ?? 0);
    const targets = [
      ...(peers === '' ? [] : [`to cluster peers ${JSON.stringify(peers)}`]),
      ...(partitions === '' ? [] : [`to partitions ${JSON.stringify(partitions)}`]),
    ];
    terminal.print(`Successfully exported service ${JSON.stringify(name)} ${targets.join(' and ')}`);
    return 0;
  },
});

function namesOf(what: string, list: string): readonly string[] {
  const names = list === '' ? [] : list.split(',');
  if (names.includes('')) throw new CommandError(`Invalid ${what} ""`);
  return names;
}

async function readEntry(client: HttpClient, name: string): Promise<ExportedServices> {
  const entry = await withContext(`Error reading config entry ${KIND}/${name}`, () =>
    client.ask('GET /v1/config/{kind}/{name}', { kind: KIND, name }, { accepts: [404] }),
  );
  return entry ? (entry as unknown as ExportedServices) : { Kind: KIND, Name: name };
}

/** The entry with the service added, and each consumer that it does not have yet. */
function withConsumers(
  entry: ExportedServices,
  service: ExportedService,
  consumers: readonly Consumer[],
): ExportedServices {
  const services = entry.Services ?? [];
  const isSame = (one: ExportedService): boolean =>
    one.Name === service.Name && (one.Namespace || 'default') === (service.Namespace || 'default');
  const before = services.find(isSame);
  const known = before?.Consumers ?? [];
  const added = consumers.filter(
    (one) => !known.some(({ Peer, Partition }) => (one.Peer ? Peer === one.Peer : Partition === one.Partition)),
  );
  const after = { ...service, ...before, Consumers: [...known, ...added] };
  const Services = before ? services.map((one) => (one === before ? after : one)) : [...services, after];
  return { ...entry, Services };
}

async function write(client: HttpClient, entry: ExportedServices, index: number): Promise<void> {
  const { Hash: _, ...body } = entry as unknown as JsonObject;
  const isWritten = await withContext('Error writing config entry', () =>
    client.ask('PUT /v1/config', { cas: index }, { body: printJson(body as Json) }),
  );
  if (!isWritten) throw new CommandError('Config entry was changed during update. Please try again');
}
