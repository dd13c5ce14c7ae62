import { Controller } from '@nestjs/common';
import { toRead } from '@tribune/acl';
import { exportedServices, importedServices, resolvedExports, serviceIntentions } from '@tribune/config-entry';
import { entriesIndex, ENTRY_TOPICS, ENTRY_WATCHES, StoredEntries } from '@tribune/config-entry/stored-entries';
import { movedTo, partitionOfName } from '@tribune/model';
import { frozenTables, maxIndex, type ReadTables } from '@tribune/state-store';
import { shownName, tenantOf, type StoredName } from '@tribune/tenancy';
import { needs } from '../../answers/read-access';
import { Reads, type ReadSpec } from '../../answers/reads';
import type { Call } from '../../call';
import type { Answering } from '../../reply';
import { tenantJson } from '../../tenant-json';
import { Serves } from '../../route';
import type { QueryRun } from '../../../core/queries/query-run';
import { meshServicesIn } from '../../../core/catalog/mesh-services';

const TOPICS = [...ENTRY_TOPICS, { kind: 'catalog' } as const];

/** Services that other clusters may use, and those that they let this one use. */
@Controller()
export class ExportedServicesController {
  constructor(private readonly reads: Reads) {}

  @Serves('GET /v1/exported-services')
  exported(call: Call): Answering | Promise<Answering> {
    return this.serve(call, async (tables, run) => {
      const names = (await meshServicesIn(run, tables)).map(({ name }) => name);
      const exported = resolvedExports(new StoredEntries(tables), call.tenant.partition, names);
      return exported.map(({ Service, Consumers }) => ({ ...serviceJson(Service, call.hasTenants), Consumers }));
    });
  }

  /** Consul lists the services with intentions for a peer. Those that other partitions export here follow. */
  @Serves('GET /v1/imported-services')
  imported(call: Call): Answering | Promise<Answering> {
    return this.serve(call, async (tables, run) => {
      const { partition } = call.tenant;
      const intentions = new StoredEntries(tables).ofKind(serviceIntentions);
      const ofPeers = importedServices(intentions.filter(({ Name }) => partitionOfName(Name) === partition));
      const ofPartitions = await exportedHere(partition, tables, run);
      return [
        ...ofPeers.map(({ Service, SourcePeer }) => ({ ...serviceJson(Service, call.hasTenants), SourcePeer })),
        ...ofPartitions.map((name) => ({
          ...serviceJson(movedTo(partition, name), call.hasTenants),
          SourcePartition: partitionOfName(name),
        })),
      ];
    });
  }

  private serve(
    call: Call,
    valueOf: (tables: ReadTables, run: QueryRun) => Promise<object>,
  ): Answering | Promise<Answering> {
    const evaluate: ReadSpec['evaluate'] = (tables) => ({
      index: Math.max(entriesIndex(tables), maxIndex(tables, 'services')),
      watch: [...ENTRY_WATCHES, 'services'],
      content: {
        kind: 'deferred',
        make: async (run) => ({ kind: 'json', value: await valueOf(frozenTables(tables), run) }),
      },
    });
    return this.reads.serve(call, {
      topics: TOPICS,
      access: needs(toRead.mesh(call.qualifyNode(''))),
      crossesTenants: true,
      family: 'kv',
      evaluate,
    });
  }
}

/** The services that other partitions export to this one. */
async function exportedHere(partition: string, tables: ReadTables, run: QueryRun): Promise<readonly StoredName[]> {
  const entries = new StoredEntries(tables);
  const names = (await meshServicesIn(run, tables)).map(({ name }) => name);
  return entries
    .ofKind(exportedServices)
    .flatMap(({ Name }) => resolvedExports(entries, partitionOfName(Name), names))
    .filter(({ Consumers }) => Consumers.Partitions?.includes(partition))
    .map(({ Service }) => Service);
}

const serviceJson = (name: StoredName, hasTenants: boolean): object => ({
  Service: shownName(name, hasTenants),
  ...tenantJson(tenantOf(name), hasTenants),
});
