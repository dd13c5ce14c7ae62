import type { Tenancy } from '@tribune/agent-client/tenancy';
import type { Selectors } from '@tribune/http-api';
import { CommandError, withContext } from '../../errors/command-error';
import { text } from '../../flags/flag';
import { partitionFlag } from '../../flags/http-flags';
import { printJson } from '../../json/exact-json';
import { columns } from '../../output/columns';
import { command, type Command } from '../command';

/** A service of one cluster that another may use. */
type SharedService = Tenancy & {
  readonly Service: string;
  readonly SourcePeer?: string;
  readonly SourcePartition?: string;
  readonly Consumers?: { readonly Peers?: readonly string[] | null; readonly Partitions?: readonly string[] | null };
};

interface Listing {
  readonly which: 'exported' | 'imported';
  readonly about: string;
  /** What `-filter` can name. */
  readonly fields: Selectors;
  readonly peersTitle: string;
  peersOf(service: SharedService): string;
  readonly partitionsTitle: string;
  partitionsOf(service: SharedService): string;
}

/** Both commands print alike. Consul's agents do not filter these lists, so that is done here. */
const sharedServices = ({ which, about, fields, ...sides }: Listing): Command =>
  command({
    usage: `services ${which}-services [options]`,
    about,
    api: 'server',
    flags: {
      filter: text('go-bexpr filter string to filter the response'),
      format: text('Output format {pretty|json} (default: pretty)', 'pretty'),
      ...partitionFlag,
    },
    async run({ flags: { filter, format }, terminal, client }) {
      if (format !== 'json' && format !== 'pretty')
        throw new CommandError('Invalid format, valid formats are {pretty|json}');
      const answer = await withContext(`Error reading ${which} services`, () =>
        client().ask(`GET /v1/${which}-services`),
      );
      const services = await withContext('Error while creating filter', () => select(rowsOf(answer), filter, fields));
      if (services.length === 0) terminal.print(`No ${which} services found`);
      else if (format === 'json') terminal.print(printJson(services, '    '));
      else terminal.print(columns(tableOf(services, sides)));
      return 0;
    },
  });

/** The columns of tenants exist only while namespaces are enabled. */
function tableOf(services: readonly SharedService[], sides: Omit<Listing, 'which' | 'about' | 'fields'>): string[][] {
  const { peersTitle, peersOf, partitionsTitle, partitionsOf } = sides;
  if (services.every(({ Namespace }) => !Namespace))
    return [['Service', peersTitle], ...services.map((one) => [one.Service, peersOf(one)])];
  return [
    ['Service', 'Partition', 'Namespace', peersTitle, partitionsTitle],
    ...services.map((one) => [one.Service, one.Partition ?? '', one.Namespace ?? '', peersOf(one), partitionsOf(one)]),
  ];
}

/** Agents of Consul Enterprise put the imported services into an object. */
function rowsOf(answer: readonly SharedService[] | null): readonly SharedService[] {
  if (answer === null || Array.isArray(answer)) return answer ?? [];
  return (answer as unknown as { readonly ImportedServices: readonly SharedService[] | null }).ImportedServices ?? [];
}

function select(services: readonly SharedService[], filter: string, fields: Selectors): readonly SharedService[] {
  if (filter === '') return services;
  const { compileFilter } = require('@tribune/catalog-api') as typeof import('@tribune/catalog-api');
  return services.filter(compileFilter(filter, fields));
}

const common: Selectors = { Service: { kind: 'string' }, Partition: { kind: 'string' }, Namespace: { kind: 'string' } };

export const exportedServices = sharedServices({
  which: 'exported',
  about: '  Lists all the exported services and their consumers. Wildcards are expanded.',
  fields: {
    ...common,
    Consumers: { kind: 'struct', members: { Peers: { kind: 'strings' }, Partitions: { kind: 'strings' } } },
  },
  peersTitle: 'Consumer Peers',
  peersOf: ({ Consumers }) => (Consumers?.Peers ?? []).join(', '),
  partitionsTitle: 'Consumer Partitions',
  partitionsOf: ({ Consumers }) => (Consumers?.Partitions ?? []).join(', '),
});

export const importedServices = sharedServices({
  which: 'imported',
  about: '  Lists all the imported services and their sources. Wildcards are expanded.',
  fields: { ...common, SourcePeer: { kind: 'string' }, SourcePartition: { kind: 'string' } },
  peersTitle: 'Source Peer',
  peersOf: ({ SourcePeer }) => SourcePeer ?? '',
  partitionsTitle: 'Source Partition',
  partitionsOf: ({ SourcePartition }) => SourcePartition ?? '',
});
