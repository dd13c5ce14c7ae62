import { samenessMembers } from '@tribune/config-entry/stored-entries';
import type { PreparedQuery } from '@tribune/http-api';
import { CONFIG_ENTRY_KINDS, PREPARED_QUERY, proxyDestination } from '@tribune/model';
import { hasTenants, type ReadTables } from '@tribune/state-store';
import { DEFAULT_NAME, isQualified } from '@tribune/tenancy';

/** The names in the default tenant of a state that applications can ask about. */
export interface Subjects {
  readonly hasTenants: boolean;
  /** Every prefix of a key that ends with a slash. */
  readonly prefixes: readonly string[];
  /** The prefixes and keys at the top level. */
  readonly roots: readonly string[];
  readonly nodes: readonly { readonly node: string; readonly address: string }[];
  /** The tags of each service that has instances, proxies or a configuration entry. */
  readonly services: ReadonlyMap<string, ReadonlySet<string>>;
  readonly gateways: readonly string[];
  readonly hasIngress: boolean;
  readonly entryKinds: readonly string[];
  readonly intentions: readonly { readonly source: string; readonly destination: string }[];
  /** The names under which prepared queries run. A template has one for each service. */
  readonly queries: readonly { readonly name: string; readonly mayFailOver: boolean; readonly readsPeer: boolean }[];
}

const ENTRIES_OF_SERVICES = /^service-(defaults|router|splitter|resolver|intentions)$/;
const ENTRIES_OF_GATEWAYS = /^(ingress|terminating)-gateway$/;

export function subjectsOf(tables: ReadTables, ignoredPrefixes: readonly string[]): Subjects {
  const services = servicesOf(tables);
  return {
    hasTenants: hasTenants(tables),
    ...keysOf(tables, ignoredPrefixes),
    nodes: [...tables.nodes.rows()].filter(({ node }) => !isQualified(node)),
    services,
    gateways: entryNames(tables, ENTRIES_OF_GATEWAYS),
    hasIngress: tables.entries.ofKind('ingress-gateway').length > 0,
    entryKinds: CONFIG_ENTRY_KINDS.filter((kind) => tables.entries.ofKind(kind).length > 0),
    intentions: intentionsOf(tables),
    queries: queriesOf(tables, [...services.keys()]),
  };
}

const entryNames = ({ entries }: ReadTables, kinds: RegExp): readonly string[] =>
  CONFIG_ENTRY_KINDS.filter((kind) => kinds.test(kind))
    .flatMap((kind) => entries.ofKind(kind))
    .map(({ name }) => name)
    .filter((name) => name !== '*' && !isQualified(name));

function keysOf({ kv }: ReadTables, ignored: readonly string[]): Pick<Subjects, 'prefixes' | 'roots'> {
  const [prefixes, roots] = [new Set<string>(), new Set<string>()];
  for (const { key } of kv.rows()) {
    if (isQualified(key) || ignored.some((prefix) => key.startsWith(prefix))) continue;
    roots.add(key.slice(0, key.indexOf('/') + 1) || key);
    for (const { index } of key.matchAll(/\//g)) prefixes.add(key.slice(0, index + 1));
  }
  return { prefixes: [...prefixes], roots: [...roots] };
}

function servicesOf(tables: ReadTables): Subjects['services'] {
  const services = new Map(entryNames(tables, ENTRIES_OF_SERVICES).map((name) => [name, new Set<string>()]));
  const add = (name: string, tags: readonly string[]): void => {
    const known = services.get(name) ?? new Set();
    for (const tag of tags) known.add(tag);
    services.set(name, known);
  };
  for (const row of tables.services.rows()) {
    if (isQualified(row.service)) continue;
    add(row.service, row.tags ?? []);
    if (proxyDestination(row) !== '') add(proxyDestination(row), []);
  }
  return services;
}

function intentionsOf({ entries }: ReadTables): Subjects['intentions'] {
  return entries.ofKind('service-intentions').flatMap(({ name: destination, value }) => {
    const { Sources } = JSON.parse(value) as { readonly Sources?: readonly { readonly Name: string }[] };
    return isQualified(destination) ? [] : (Sources ?? []).map(({ Name: source }) => ({ source, destination }));
  });
}

function queriesOf(tables: ReadTables, services: readonly string[]): Subjects['queries'] {
  return tables.entries.ofKind(PREPARED_QUERY).flatMap(({ value }) => {
    const { ID, Name, Template, Service } = JSON.parse(value) as PreparedQuery;
    const { NearestN, Datacenters, Targets } = Service.Failover;
    const mayFailOver = Boolean(
      NearestN || Datacenters?.length || Targets?.length || Service.Peer || Service.SamenessGroup,
    );
    const members = samenessMembers(tables, DEFAULT_NAME, Service.SamenessGroup)?.members ?? [];
    const readsPeer = Boolean(Service.Peer || Targets?.some(({ Peer }) => Peer) || members.some(({ peer }) => peer));
    const names = Template.Type ? services.map((service) => Name + service) : [Name || ID];
    return names.map((name) => ({ name, mayFailOver, readsPeer }));
  });
}
