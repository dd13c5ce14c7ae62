import type { HealthCheck, KvEntry, Node, Session } from '@tribune/model';
import {
  ANY_NAMESPACE,
  DEFAULT_NAME,
  DEFAULT_TENANT,
  isDefaultTenant,
  isInTenant,
  isWithin,
  localName,
  NO_NAME,
  partitionScope,
  type Tenant,
} from '@tribune/tenancy';
import { hasTenants } from '../queries/tenancy';
import { coversKey, spansNamespaces } from '../tables/key-prefix';
import { compareKeys, nameKey, SEPARATOR } from '../tables/order';
import type { ReadTables, Tables } from '../tables/tables';
import { WrappedTables } from '../tables/wrapped-tables';
import { isRowIn } from './row-tenant';

/**
 * Returns the state as a tenant sees it, or the tables themselves while tenants are off. The namespace can be `*`.
 *
 * @param tables those of a view, or a copy of them. A filter by token comes on top, or it would report rows of other tenants as hidden.
 */
export function inTenant(tables: ReadTables, scope: Tenant): ReadTables {
  const all = allTenants(tables);
  return isDefaultTenant(scope) && !hasTenants(all) ? all : new TenantTables(all, scope);
}

/** Reverses {@link inTenant}. */
export const allTenants = (tables: ReadTables): Tables =>
  tables instanceof TenantTables ? tables.all : (tables as Tables);

/**
 * Narrows what enumerates rows, and lookups by UUID. A stored name says its tenant, so lookups by name need no narrowing. Indexes and
 * sizes are those of all tenants. So are entries, which refer to each other across tenants: their lists filter for themselves.
 */
class TenantTables extends WrappedTables<Tables> implements ReadTables {
  private narrowed: { -readonly [Name in keyof ReadTables]?: ReadTables[Name] } = {};

  constructor(
    all: Tables,
    private readonly scope: Tenant,
  ) {
    super(all);
  }

  get nodes(): ReadTables['nodes'] {
    return (this.narrowed.nodes ??= nodesIn(this.all, partitionScope(this.scope)));
  }

  get services(): ReadTables['services'] {
    return (this.narrowed.services ??= servicesIn(this.all, this.scope));
  }

  get checks(): ReadTables['checks'] {
    return (this.narrowed.checks ??= checksIn(this.all, this.scope));
  }

  get kv(): ReadTables['kv'] {
    return (this.narrowed.kv ??= keysIn(this.all, this.scope));
  }

  get sessions(): ReadTables['sessions'] {
    return (this.narrowed.sessions ??= sessionsIn(this.all, this.scope));
  }

  get coordinates(): ReadTables['coordinates'] {
    return (this.narrowed.coordinates ??= coordinatesIn(this.all, partitionScope(this.scope)));
  }

  /** `frozenTables` calls this. */
  clone(): TenantTables {
    return new TenantTables(this.all.clone(), this.scope);
  }
}

function nodesIn({ nodes }: Tables, scope: Tenant): ReadTables['nodes'] {
  const own = (row: Node | undefined): Node | undefined => (row && isInTenant(scope, row.node) ? row : undefined);
  return {
    size: nodes.size,
    find: (like) => nodes.find(like),
    get: (name) => nodes.get(name),
    byId: (id) => own(nodes.byId(id)),
    byIdPrefix: (prefix) => own(nodes.byIdPrefix(prefix)),
    rows: (after) => nodes.rowsOf(scope, after),
  };
}

const servicesIn = ({ services }: Tables, scope: Tenant): ReadTables['services'] => ({
  size: services.size,
  meshSize: services.meshSize,
  find: (like) => services.find(like),
  get: (node, id) => services.get(node, id),
  named: (service) => services.named(service),
  hasNamed: (service) => services.hasNamed(service),
  hasSpelled: (service) => services.hasSpelled(service),
  hasPlain: (service) => services.hasPlain(service),
  connectFor: (service, gateways) => services.connectFor(service, gateways),
  hasConnectFor: (service) => services.hasConnectFor(service),
  inMesh: () => services.inMesh().filter(({ service }) => isInTenant(scope, service)),
  gateways: () => services.gateways().filter(({ service }) => isInTenant(scope, service)),
  rows: (after) => services.rowsOf(scope, after),
  byName: (after) => services.byNameOf(scope, after),
  tags: () => new Map([...services.tags()].filter(([service]) => isInTenant(scope, service))),
  onNode: (node) =>
    scope.namespace === ANY_NAMESPACE
      ? services.onNode(node).filter(({ id }) => isInTenant(scope, id))
      : services.onNodeOf(scope, node),
});

/** A node's own checks are part of the health of every namespace on it. */
function checksIn({ checks }: Tables, scope: Tenant): ReadTables['checks'] {
  const hasNodeChecks = scope.namespace === DEFAULT_NAME || scope.namespace === ANY_NAMESPACE;
  const rows = (): Iterable<HealthCheck> =>
    hasNodeChecks ? checks.rowsOf(scope) : [...checks.ofNodesIn(partitionScope(scope)), ...checks.rowsOf(scope)];
  const ordered = (some: HealthCheck[]): HealthCheck[] => (isDefaultTenant(scope) ? some : byNodeAndId(some));
  return {
    size: checks.size,
    find: (like) => checks.find(like),
    get: (node, checkId) => checks.get(node, checkId),
    ofInstance: (node, serviceId) => checks.ofInstance(node, serviceId),
    ofService: (service) => checks.ofService(service),
    rows: () => (isDefaultTenant(scope) ? checks.rowsOf(scope) : byNodeAndId([...rows()]).values()),
    withStatus: (status) => ordered([...rows()].filter((row) => row.status === status)),
    onNode(node) {
      if (scope.namespace === ANY_NAMESPACE)
        return ordered(checks.onNode(node).filter((row) => isRowIn(scope, { table: 'checks', row })));
      return ordered([...(hasNodeChecks ? [] : checks.ofInstance(node, NO_NAME)), ...checks.onNodeOf(scope, node)]);
    },
  };
}

/** Checks are listed in the same order in every tenant, whether their stored ids are qualified or not. */
const byNodeAndId = (rows: readonly HealthCheck[]): HealthCheck[] =>
  rows
    .map((row) => ({ row, key: nameKey(row.node) + SEPARATOR + nameKey(localName(row.checkId)) }))
    .sort((a, b) => compareKeys(a.key, b.key))
    .map(({ row }) => row);

function keysIn({ kv }: Tables, scope: Tenant): ReadTables['kv'] {
  const eachWithPrefix: ReadTables['kv']['eachWithPrefix'] = (prefix, visit) => {
    if (prefix !== '' && !spansNamespaces(prefix)) return kv.eachWithPrefix(prefix, visit);
    kv.eachOf(scope, (entry) => (prefix === '' || coversKey(prefix, entry.key) ? visit(entry) : undefined));
  };
  return {
    size: kv.size,
    find: (like) => kv.find(like),
    get: (key) => kv.get(key),
    rows: (after) => kv.rowsOf(scope, after),
    heldBy: (session) => kv.heldBy(session).filter(({ key }) => isInTenant(scope, key)),
    eachWithPrefix,
    withPrefix(prefix) {
      const found: KvEntry[] = [];
      eachWithPrefix(prefix, (entry) => void found.push(entry));
      return found;
    },
  };
}

function sessionsIn({ sessions }: Tables, scope: Tenant): ReadTables['sessions'] {
  const isOwn = (row: Session): boolean => isWithin(scope, row.tenant ?? DEFAULT_TENANT);
  const own = (row: Session | undefined): Session | undefined => (row && isOwn(row) ? row : undefined);
  return {
    size: sessions.size,
    find: (like) => own(sessions.find(like)),
    get: (id) => own(sessions.get(id)),
    rows: () => sessions.rowsOf(scope),
    onNode: (node) => sessions.onNode(node).filter(isOwn),
    dependingOn: (node, checkId) => sessions.dependingOn(node, checkId).filter(isOwn),
  };
}

const coordinatesIn = ({ coordinates }: Tables, scope: Tenant): ReadTables['coordinates'] => ({
  size: coordinates.size,
  find: (like) => coordinates.find(like),
  ofNode: (node) => coordinates.ofNode(node),
  rows: () => coordinates.rowsOf(scope),
});
