import { CONSUL_SERVICE_NAME, isCoveredBy, isWildcard, namedPort, partitionOfName } from '@tribune/model';
import { inPartition, type StoredName } from '@tribune/tenancy';
import type { Entries } from './entries';
import { exportedServices, type ExportedServices } from './kinds/exported-services';
import type { ServiceIntentions } from './kinds/service-intentions';
import { isSameName, nameKey } from './name';
import { groupNamed, memberOf, type GroupMember } from './sameness';

/** A service with the peers and partitions that may use it, as `/v1/exported-services` shows it. */
export interface ResolvedExport {
  readonly Service: StoredName;
  readonly Consumers: { readonly Peers?: readonly string[]; readonly Partitions?: readonly string[] };
}

type Exported = NonNullable<ExportedServices['Services']>[number];

export const exportsOf = (entries: Entries, partition: string): ExportedServices | undefined =>
  entries.get(exportedServices, inPartition(partition, partition));

/** Whether the partition of a service exports it to a peer or to another partition. */
export function isExported(entries: Entries, service: StoredName, { peer, partition }: GroupMember): boolean {
  if (isSameName(service, CONSUL_SERVICE_NAME)) return false;
  const isConsumer = (one: GroupMember): boolean => one.peer === peer && one.partition === partition;
  return (exportsOf(entries, partitionOfName(service))?.Services ?? []).some(
    (one) =>
      (isSameName(one.Name, service) || isCoveredBy(one.Name, service)) && consumersOf(one, entries).some(isConsumer),
  );
}

/** A partition uses its own services and those that are exported to it. The export of a service includes its named ports. */
export function isUsableIn(entries: Entries, service: StoredName, partition: string): boolean {
  if (partitionOfName(service) === partition || isExported(entries, service, { partition })) return true;
  const port = namedPort(service);
  return port !== undefined && isExported(entries, port.service, { partition });
}

/** A sameness group stands for its members. */
const consumersOf = ({ Name, Consumers }: Exported, entries: Entries): readonly GroupMember[] =>
  (Consumers ?? []).flatMap((one) =>
    one.SamenessGroup === ''
      ? [memberOf(one)]
      : (groupNamed(entries, partitionOfName(Name), one.SamenessGroup)?.members ?? []),
  );

/** The exported services of a partition by name. `services` are those of the catalog that are neither proxies nor gateways. */
export function resolvedExports(
  entries: Entries,
  partition: string,
  services: readonly StoredName[],
): readonly ResolvedExport[] {
  const byName = new Map<string, { readonly name: StoredName; readonly consumers: GroupMember[] }>();
  for (const exported of exportsOf(entries, partition)?.Services ?? []) {
    const { Name } = exported;
    const consumers = consumersOf(exported, entries);
    for (const name of isWildcard(Name) ? services.filter((one) => isCoveredBy(Name, one)) : [Name]) {
      if (isSameName(name, CONSUL_SERVICE_NAME)) continue;
      if (!byName.has(nameKey(name))) byName.set(nameKey(name), { name, consumers: [] });
      byName.get(nameKey(name))!.consumers.push(...consumers);
    }
  }
  return [...byName.values()]
    .sort((a, b) => (a.name < b.name ? -1 : 1))
    .map(({ name, consumers }) => {
      const Peers = sortedNames(consumers.map(({ peer }) => peer));
      const others = entries.hasTenants ? consumers.filter((one) => one.partition !== partition) : [];
      const Partitions = sortedNames(others.map((one) => one.partition));
      return { Service: name, Consumers: { ...(Peers && { Peers }), ...(Partitions && { Partitions }) } };
    });
}

function sortedNames(given: readonly (string | undefined)[]): readonly string[] | undefined {
  const names = [...new Set(given.flatMap((name) => name || []))].sort();
  return names.length > 0 ? names : undefined;
}

/** A service that a peer may use, as `/v1/imported-services` shows it. */
export interface Import {
  readonly Service: StoredName;
  readonly SourcePeer: string;
}

/** Services with an intention whose source is in a peered cluster, once for each peer. */
export function importedServices(intentions: readonly ServiceIntentions[]): readonly Import[] {
  return intentions
    .flatMap(({ Name: Service, Sources }) => {
      const peers = new Set((Sources ?? []).flatMap(({ Peer }) => (Peer === '' ? [] : [Peer])));
      return [...peers].sort().map((SourcePeer) => ({ Service, SourcePeer }));
    })
    .sort((a, b) => (a.Service < b.Service ? -1 : Number(a.Service > b.Service)));
}
