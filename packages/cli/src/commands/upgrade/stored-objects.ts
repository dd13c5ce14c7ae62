/** The changes that show in the state of the cluster. */
import type * as CatalogApiModule from '@tribune/catalog-api';
import { entryOf, keyRules, type KeyRules } from '@tribune/config-entry';
import type { PreparedQuery } from '@tribune/http-api';
import { COPIED_TAG_BYTES_MAX, PEERING, PREPARED_QUERY } from '@tribune/model';
import { bytesOf } from '@tribune/state-store';
import { stored } from '@tribune/state-store/prepared-queries';
import { displayName, localName } from '@tribune/tenancy';
import { resolversThatMatchMeta } from '../migrate/matching-subsets';
import { guardedPaths, invertedDenials } from '../migrate/request-rules';
import { about, type Change, type Inspected } from './change';
import { isServer } from './running';

interface Peering {
  readonly State: string;
  readonly stream?: object;
  /** Only the cluster that has used the token has it. */
  readonly contact?: { readonly authorities: readonly string[] };
}

const catalogApi = (): typeof CatalogApiModule => require('@tribune/catalog-api') as typeof CatalogApiModule;

export const STORED_OBJECTS: readonly Change[] = [
  { name: 'requests', note: stricterRequests },
  { name: 'peerings', find: peeringsWithoutStream },
  { name: 'peering-tls', note: peeringsWithoutTls },
  {
    name: 'subsets',
    find: ({ view }) =>
      resolversThatMatchMeta(view.tables).map(
        (name) =>
          `A subset of ${displayName(name)} can get other instances, because "matches" becomes false for a missing key. Say in its filter whether it needs the key: "KEY" in Service.Meta, or "KEY" not in Service.Meta.`,
      ),
  },
  { name: 'leases', note: leasesAtServers },
  { name: 'tags', find: copiedTags },
  { name: 'failover', find: unknownDatacenters, note: queriesWithFailover },
  {
    name: 'query-tokens',
    note: (inspected) =>
      about(
        queriesWhere(inspected, ({ Token }) => Boolean(Token)),
        '"tribune export" will leave out these prepared queries, because they have a token',
      ),
  },
  { name: 'key-names', find: refusedKeys },
  {
    name: 'key-paths',
    note: (inspected) =>
      about(
        keysWhere(inspected, (key) => key.includes('//') || key.split('/').includes('.')),
        "The Node libraries' grpcTransport will refuse to write these keys",
      ),
  },
  { name: 'approvals', note: approvals },
  { name: 'vault', find: vaultHistory },
];

function stricterRequests({ view: { tables } }: Inspected): readonly string[] {
  return [
    ...about(guardedPaths(tables), 'Proxies will change "//" and "%2F" in a path to "/" for'),
    ...about(
      invertedDenials(tables),
      'A denial with an inverted header will also deny requests without that header for',
    ),
  ];
}

const peeringsWhere = ({ view }: Inspected, holds: (peering: Peering) => boolean): readonly string[] =>
  view.tables.entries
    .ofKind(PEERING)
    .filter(({ value }) => holds(JSON.parse(value) as Peering))
    .map(({ name }) => name);

function peeringsWithoutStream(inspected: Inspected): readonly string[] {
  const advice = 'Upgrade the peer to 0.6.0, or establish the peering again with a new token';
  return peeringsWhere(inspected, ({ State, stream }) => State === 'ACTIVE' && !stream).map(
    (name) => `The peering ${displayName(name)} does not use Consul's protocol yet. ${advice}.`,
  );
}

function peeringsWithoutTls(inspected: Inspected): readonly string[] {
  const config = inspected.local?.config;
  if (config?.keys.peering.allow_unencrypted) return [];
  const lacksPort = config?.mode === 'server' && config.grpcTls.length === 0;
  return about(
    peeringsWhere(inspected, ({ contact }) => (contact ? contact.authorities.length === 0 : lacksPort)),
    'These peerings have no TLS. They continue, but a new token will need ports.grpc_tls or peering.allow_unencrypted',
  );
}

function leasesAtServers({ running, view }: Inspected): readonly string[] {
  const servers = new Set(running.members.filter(isServer).map(({ address }) => address));
  const leased = [...view.tables.services.rows()].filter(
    ({ lease, address }) => lease && !lease.addressFromConnection && servers.has(address),
  );
  return about(
    leased.map(({ id }) => id),
    "These instances have a server's address, so only a program on that server will be able to lease them again",
  );
}

function copiedTags({ view: { tables } }: Inspected): readonly string[] {
  const large = [...tables.services.rows()].filter(
    ({ node, id, tags }) => bytesOf(tags) * tables.checks.ofInstance(node, id).length > COPIED_TAG_BYTES_MAX,
  );
  return about(
    large.map(({ id }) => id),
    'These instances will need fewer tags or checks to be registered anew',
  );
}

const queriesWhere = ({ view }: Inspected, holds: (query: PreparedQuery) => boolean): readonly string[] =>
  view.tables.entries
    .ofKind(PREPARED_QUERY)
    .map((row) => stored(row).query)
    .filter(holds)
    // Whoever knows a query's ID can execute it.
    .map(({ Name, Service }) => Name || `one without a name for ${Service.Service}`);

function unknownDatacenters(inspected: Inspected): readonly string[] {
  // A template fills in `${…}` for each request.
  const isUnknown = (name: string): boolean =>
    name !== '' && !name.includes('${') && !inspected.running.datacenters.includes(name);
  const names = queriesWhere(inspected, ({ Service: { Failover } }) =>
    [...(Failover.Datacenters ?? []), ...(Failover.Targets ?? []).map(({ Datacenter }) => Datacenter)].some(isUnknown),
  );
  return about(names, 'These prepared queries name an unknown datacenter, and will fail when they find no instances');
}

function queriesWithFailover(inspected: Inspected): readonly string[] {
  return about(
    queriesWhere(inspected, ({ Service }) => catalogApi().hasFailover(Service)),
    'These prepared queries will fail if they find no instances while a place of their failover does not respond',
  );
}

const keysWhere = ({ view }: Inspected, holds: (key: string) => boolean): readonly string[] =>
  [...view.tables.kv.rows()]
    .filter(({ key }) => holds(localName(key)))
    .map(({ key }) => JSON.stringify(displayName(key)));

function refusedKeys(inspected: Inspected): readonly string[] {
  const { keyProblem } = catalogApi();
  const limits = { allowsAnyKey: inspected.local?.config?.keys.disable_kv_key_validation ?? false };
  return about(
    keysWhere(inspected, (key) => keyProblem('set', key, limits) !== undefined),
    'gRPC will refuse to write or lock these keys. Set disable_kv_key_validation, or delete them',
  );
}

function approvals({ view }: Inspected): readonly string[] {
  const rules = view.tables.entries.ofKind(keyRules.kind).filter((row) => (entryOf(row) as KeyRules).NeedsApproval);
  return about(
    rules.map(({ name }) => name),
    'An undo or a restore will need "tribune kv approve" for the keys of these rules',
  );
}

function vaultHistory(inspected: Inspected): readonly string[] {
  const { config, sourcesOf } = inspected.local ?? {};
  if (config?.mode !== 'server' || !config.journal.isEnabled || sourcesOf?.('journal.exclude_prefixes').length)
    return [];
  const hasKeys = [...inspected.view.tables.kv.rows()].some(({ key }) => localName(key).startsWith('vault/'));
  const advice = 'Set journal.exclude_prefixes to [] to keep it, or to ["vault/"] to accept that';
  return hasKeys ? [`The servers will erase the history of the keys below vault/. ${advice}.`] : [];
}
