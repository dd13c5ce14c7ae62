import {
  ChainError,
  compileChain,
  exportedServices,
  exportsOf,
  ingressGateway,
  isHttpLike,
  isSameName,
  kindNamed,
  mesh,
  proxyDefaults,
  referenceProblem,
  ROUTING_KINDS,
  serviceIntentions,
  serviceResolver,
  serviceRouter,
  serviceSplitter,
  type Change,
  type DiscoveryChain,
  type Entries,
  type Entry,
  type IngressGateway,
  type Kind,
  type ServiceIntentions,
  type ServiceResolver,
} from '@tribune/config-entry';
import { StoredEntries } from '@tribune/config-entry/stored-entries';
import { isWildcard } from '@tribune/model';
import type { ReadTables } from '@tribune/state-store';
import { DEFAULT_NAME, type StoredName } from '@tribune/tenancy';

/**
 * Whether Consul accepts this change of a configuration entry. Tribune's own writes have other rules for discovery chains: Consul
 * does not look for indirect users of a service, but it restricts exported services and ingress listeners further.
 */
export function fitsOthers(change: Change, tables: ReadTables): boolean {
  const [before, after] = [new StoredEntries(tables), new StoredEntries(tables, change)];
  if (referenceProblem(change, before.get(kindNamed(change.kind)!, change.name), after) !== undefined) return false;
  if (change.kind === mesh.kind) return true;
  if (change.kind === exportedServices.kind)
    return ROUTING_KINDS.flatMap((kind) => after.ofKind(kind)).every(
      ({ Name }) => !isExported(Name, change, after) || !resolversOf(Name, after).some(leavesDatacenter),
    );
  const { services, gateways, intentions } = checkedWith(change, before);
  // A service without routing entries has a valid chain, and there can be thousands with intentions.
  const destinations = intentions.map(({ Name }) => Name).filter((service) => isRouted(service, after));
  try {
    return (
      [...new Set([...services, ...gateways.flatMap(servicesOf), ...destinations])].every((service) => {
        const chain = chainOf(service, after);
        return !isExported(service, change, after) || staysExportable(chain, service, before, after);
      }) &&
      gateways.every((gateway) =>
        fitsListeners(gateway, change.kind === ingressGateway.kind && !!change.entry, after),
      ) &&
      intentions.every((entry) => fitsPermissions(entry, after))
    );
  } catch (error) {
    if (error instanceof ChainError) return false;
    throw error;
  }
}

interface Checked {
  readonly services: readonly StoredName[];
  readonly gateways: readonly IngressGateway[];
  readonly intentions: readonly ServiceIntentions[];
}

function checkedWith({ kind, name, entry }: Change, entries: Entries): Checked {
  const written = entry ? [entry] : [];
  if (kind === serviceIntentions.kind)
    return { services: [], gateways: [], intentions: written as ServiceIntentions[] };
  if (kind === ingressGateway.kind) return { services: [], gateways: written as IngressGateway[], intentions: [] };
  const isGlobal = kind === proxyDefaults.kind;
  const isAffected = (services: readonly StoredName[]): boolean =>
    isGlobal || services.some((service) => isSameName(service, name));
  const routed = ROUTING_KINDS.flatMap((one) => entries.ofKind(one).filter((of) => isAffected(relatedTo(one, of))));
  return {
    services: [...(isGlobal ? [] : [name]), ...routed.map(({ Name }) => Name)],
    gateways: entries.ofKind(ingressGateway).filter((gateway) => isAffected(servicesOf(gateway))),
    intentions: entries.ofKind(serviceIntentions),
  };
}

const relatedTo = (kind: Kind, entry: Entry | undefined): readonly StoredName[] =>
  entry ? kind.relatedServices!(entry) : [];

const isRouted = (service: StoredName, entries: Entries): boolean =>
  ROUTING_KINDS.some((kind) => entries.get(kind, service));

const servicesOf = ({ Listeners }: Pick<IngressGateway, 'Listeners'>): readonly StoredName[] =>
  (Listeners ?? []).flatMap(({ Services }) => Services ?? []).flatMap(({ Name }) => (isWildcard(Name) ? [] : [Name]));

/** Consul checks every chain as if it were used in `dc1`. */
const chainOf = (service: StoredName, entries: Entries): DiscoveryChain =>
  compileChain({ service, datacenter: 'dc1', trustDomain: 'consul' }, entries);

/** A service may change its protocol behind a TCP listener. A gateway that is being written must have the same one. */
const fitsListeners = ({ Listeners }: IngressGateway, isWritten: boolean, entries: Entries): boolean =>
  (Listeners ?? []).every((listener) =>
    servicesOf({ Listeners: [listener] }).every((service) => {
      const { protocol, start } = chainOf(service, entries);
      const isForwarded = listener.Protocol === 'tcp' && start.startsWith('resolver:');
      return protocol === listener.Protocol || (isForwarded && !isWritten);
    }),
  );

const fitsPermissions = ({ Name, Sources }: ServiceIntentions, entries: Entries): boolean =>
  isWildcard(Name) ||
  !Sources?.some(({ Permissions }) => Permissions?.length) ||
  isHttpLike(chainOf(Name, entries).protocol);

/** The wildcard stands for the services with routing entries, and for any name that is being written. */
function isExported(service: StoredName, change: Change, entries: Entries): boolean {
  const isCovered = service === change.name ? change.entry !== undefined : isRouted(service, entries);
  return (exportsOf(entries, DEFAULT_NAME)?.Services ?? []).some(
    ({ Name, Consumers }) => (isWildcard(Name) ? isCovered : Name === service) && Consumers?.some(({ Peer }) => Peer),
  );
}

/** The chain of a service that a peer uses must stay in this datacenter, and with TCP it must not get new targets. */
function staysExportable(chain: DiscoveryChain, service: StoredName, before: Entries, after: Entries): boolean {
  if (resolversOf(service, after).some(leavesDatacenter)) return false;
  if (isHttpLike(chain.protocol)) return true;
  const known = identitiesIn(chainOf(service, before));
  return identitiesIn(chain).every((identity) => known.includes(identity));
}

function resolversOf(service: StoredName, entries: Entries): readonly ServiceResolver[] {
  // A set can grow while it is read.
  const reached = new Set([service, ...relatedTo(serviceRouter, entries.get(serviceRouter, service))]);
  for (const kind of [serviceSplitter, serviceResolver] as readonly Kind[])
    for (const name of reached) for (const next of relatedTo(kind, entries.get(kind, name))) reached.add(next);
  return [...reached].flatMap((name) => entries.get(serviceResolver, name) ?? []);
}

const leavesDatacenter = ({ Redirect, Failover }: ServiceResolver): boolean =>
  Boolean(Redirect?.Datacenter || Redirect?.Peer) ||
  Object.values(Failover ?? {}).some((one) => one.Datacenters?.length || one.Targets?.some((to) => to.Datacenter));

/** Failover targets do not count. */
function identitiesIn({ nodes, targets }: DiscoveryChain): readonly string[] {
  const fallbacks = [...nodes.values()].flatMap((node) => (node.type === 'resolver' ? node.failover : []));
  return [...targets.values()].flatMap(({ id, datacenter, service }) =>
    fallbacks.includes(id) ? [] : `${datacenter}/${service}`,
  );
}
