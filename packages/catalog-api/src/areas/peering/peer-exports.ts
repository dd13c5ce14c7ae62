import { EXPORT_KINDS } from '@tribune/config-entry/stored-entries';
import { hasWildcard, namedExports } from '@tribune/federation';
import { ExportedMesh } from '@tribune/mesh';
import type { PeerMesh, PeerService } from '@tribune/model';
import type { ReadTables, WatchKey } from '@tribune/state-store';
import { isQualified, type StoredName } from '@tribune/tenancy';
import { meshServicesIn } from '../config-entry/mesh-services';
import type { QueryRun } from '../../http/queries/query-run';

/** What is exported to a peer. */
export class PeerExports {
  private constructor(
    private readonly peer: StoredName,
    private readonly tables: ReadTables,
    private readonly registered: readonly StoredName[],
  ) {}

  /** @param tables that do not change */
  static async of(peer: StoredName, tables: ReadTables, run: QueryRun): Promise<PeerExports> {
    const registered = await meshServicesIn(run, tables);
    return new PeerExports(
      peer,
      tables,
      registered.map(({ name }) => name),
    );
  }

  get services(): readonly StoredName[] {
    return namedExports(this.tables, this.peer, this.registered);
  }

  /** A peer of an earlier version gets only those of the default tenant. */
  get plainServices(): readonly StoredName[] {
    return this.services.filter(isPlain);
  }

  /** How proxies of such a peer reach them. Undefined without a service mesh. */
  async mesh(datacenter: string, run: QueryRun): Promise<PeerMesh | undefined> {
    const own = new ExportedMesh({ tables: this.tables, datacenter });
    const contact = own.contactFor(this.peer);
    if (contact.trustDomain === '') return undefined;
    const services: PeerService[] = [];
    const all = new Set([...this.registered, ...own.virtualServices]);
    await run.each(namedExports(this.tables, this.peer, [...all]).filter(isPlain), (name) => {
      const service = own.service(name);
      if (service) services.push(service);
    });
    return { ...contact, services };
  }
}

const isPlain = (name: string): boolean => !isQualified(name);

/** The services that a wildcard export stands for. It reads one instance of each service, so it is quick enough for a list of peerings. */
export function wildcardServices(tables: ReadTables, partition: string): readonly StoredName[] {
  if (!hasWildcard(tables, partition)) return [];
  const names: StoredName[] = [];
  for (let after: StoredName | undefined; ;) {
    const [first] = tables.services.byName(after);
    if (!first) return names;
    if (first.kind === '') names.push(first.service);
    after = first.service;
  }
}

/** The exports that a peering shows change with these rows. */
export const exportWatches = (tables: ReadTables, partition: string): readonly WatchKey[] => [
  ...EXPORT_KINDS.map((kind) => `entries/${kind}`),
  ...(hasWildcard(tables, partition) ? ['services'] : []),
];
