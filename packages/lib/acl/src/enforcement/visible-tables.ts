import type { HealthCheck, KvEntry, Node, ServiceInstance, Session } from '@tribune/model';
import { declareSize } from '@tribune/platform';
import {
  frozenTables,
  metaTest,
  spansNamespaces,
  type Meta,
  tagsByService,
  WrappedTables,
  type CoordinateRow,
  type ReadTables,
} from '@tribune/state-store';
import { isQualified, localName, type StoredName } from '@tribune/tenancy';
import type { Authorizer } from '../authorizer';
import { HIDDEN_ROWS_MAX, lacksAmong, requirementsOf, type HiddenRow } from '../denials/hidden-rows';
import { NO_LACKS, type Lack } from '../denials/lack';
import { canReadRow, shownCheck } from './row-access';

type Nodes = ReadTables['nodes'];
type Services = ReadTables['services'];
type Checks = ReadTables['checks'];
type Kv = ReadTables['kv'];
type Sessions = ReadTables['sessions'];
type Coordinates = ReadTables['coordinates'];

/** Which rows a token may read, and whether a query has met one that it may not. */
class Visibility {
  /** The first of those rows. */
  readonly hidden: HiddenRow[] = [];
  /** A hidden row of another node does not count. */
  isAsked: ((node: StoredName) => boolean) | undefined;

  constructor(readonly authorizer: Authorizer) {}

  get hasHidden(): boolean {
    return this.hidden.length > 0;
  }

  readonly node = (row: Node): boolean =>
    canReadRow(this.authorizer, 'nodes', row) || this.hide({ table: 'nodes', row }, row.node);
  readonly service = (row: ServiceInstance): boolean =>
    canReadRow(this.authorizer, 'services', row) || this.hide({ table: 'services', row }, row.node);
  /** Who asks for the proxies or the tags of a service must be allowed to read it. */
  readonly serviceName = (row: StoredName): boolean =>
    this.authorizer.allows('service', 'read', row) || this.hide({ table: 'serviceNames', row });
  readonly check = (row: HealthCheck): boolean =>
    canReadRow(this.authorizer, 'checks', row) || this.hide({ table: 'checks', row }, row.node);
  readonly key = (row: KvEntry): boolean => canReadRow(this.authorizer, 'kv', row) || this.hide({ table: 'kv', row });
  readonly session = (row: Session): boolean =>
    canReadRow(this.authorizer, 'sessions', row) || this.hide({ table: 'sessions', row });
  readonly coordinate = (row: CoordinateRow): boolean =>
    canReadRow(this.authorizer, 'coordinates', row) || this.hide({ table: 'coordinates', row });

  one<Row>(row: Row | undefined, isVisible: (row: Row) => boolean): Row | undefined {
    return row && isVisible(row) ? row : undefined;
  }

  *each<Row>(rows: IterableIterator<Row>, isVisible: (row: Row) => boolean): IterableIterator<Row> {
    for (const row of rows) if (isVisible(row)) yield row;
  }

  private hide(row: HiddenRow, node?: StoredName): false {
    const hasRoom = this.hidden.length < HIDDEN_ROWS_MAX;
    if (hasRoom && (node === undefined || (this.isAsked?.(node) ?? true))) this.hidden.push(row);
    return false;
  }
}

/**
 * The state as a token may read it: queries run on it unchanged, and do not find other nodes, services, checks, keys, sessions
 * and coordinates, nor the credentials of checks that it may not write.
 * Indexes are those of all rows, as in Consul. Entries are not filtered: their kinds have rules of their own.
 */
export class VisibleTables extends WrappedTables implements ReadTables {
  readonly nodes: Nodes;
  readonly services: Services;
  readonly checks: Checks;
  readonly kv: Kv;
  readonly sessions: Sessions;
  readonly coordinates: Coordinates;

  constructor(
    all: ReadTables,
    authorizer: Authorizer,
    private readonly visibility = new Visibility(authorizer),
  ) {
    super(all);
    this.nodes = visibleNodes(all.nodes, visibility);
    this.services = visibleServices(all.services, visibility);
    this.checks = visibleChecks(all.checks, visibility);
    this.kv = visibleKv(all.kv, visibility);
    this.sessions = visibleSessions(all.sessions, visibility);
    this.coordinates = visibleCoordinates(all.coordinates, visibility);
  }

  /** Whether a query has met a row that the token may not read. */
  get hasHidden(): boolean {
    return this.visibility.hasHidden;
  }

  /** What the token lacks for the first of those rows. */
  get lacks(): readonly Lack[] {
    const { authorizer, hidden } = this.visibility;
    return hidden.length === 0 ? NO_LACKS : lacksAmong(authorizer, hidden.flatMap(requirementsOf));
  }

  /** The query is only about nodes with this metadata, so {@link hasHidden} says nothing about the rows of others. */
  narrowTo(nodeMeta: Meta): void {
    const fits = metaTest(nodeMeta);
    this.visibility.isAsked = (node) => fits(this.all.nodes.get(node)?.meta);
  }

  /** For `frozenTables`. */
  clone(): VisibleTables {
    return new VisibleTables(frozenTables(this.all), this.visibility.authorizer, this.visibility);
  }
}

function visibleNodes(all: Nodes, visibility: Visibility): Nodes {
  const one = (row: Node | undefined): Node | undefined => visibility.one(row, visibility.node);
  return {
    size: all.size,
    find: (like) => one(all.find(like)),
    rows: (after) => visibility.each(all.rows(after), visibility.node),
    get: (name) => one(all.get(name)),
    byId: (id) => one(all.byId(id)),
    byIdPrefix: (prefix) => one(all.byIdPrefix(prefix)),
  };
}

function visibleServices(all: Services, visibility: Visibility): Services {
  const one = (row: ServiceInstance | undefined): ServiceInstance | undefined =>
    visibility.one(row, visibility.service);
  return {
    size: all.size,
    meshSize: all.meshSize,
    find: (like) => one(all.find(like)),
    rows: (after) => visibility.each(all.rows(after), visibility.service),
    byName: (after) => visibility.each(all.byName(after), visibility.service),
    // If no node is hidden, the name of a service decides about all its instances.
    tags: () =>
      visibility.authorizer.allowsAll('node', 'read')
        ? new Map([...all.tags()].filter(([service]) => visibility.serviceName(service)))
        : tagsByService(visibility.each(all.byName(), visibility.service)),
    get: (node, id) => one(all.get(node, id)),
    onNode: (node) => all.onNode(node).filter(visibility.service),
    named: (service) => all.named(service).filter(visibility.service),
    inMesh: () => all.inMesh().filter(visibility.service),
    gateways: () => all.gateways().filter(visibility.service),
    connectFor: (service, gateways) =>
      visibility.serviceName(service) ? all.connectFor(service, gateways).filter(visibility.service) : [],
    // Which gateways lead to a service is the same for all tokens.
    hasPlain: (service) => all.hasPlain(service),
    // These choose the index of an answer.
    hasNamed: (service) => all.hasNamed(service),
    hasSpelled: (service) => all.hasSpelled(service),
    hasConnectFor: (service) => all.hasConnectFor(service),
  };
}

function visibleChecks(all: Checks, visibility: Visibility): Checks {
  const shown = (row: HealthCheck): HealthCheck => shownCheck(visibility.authorizer, row);
  const one = (row: HealthCheck | undefined): HealthCheck | undefined =>
    row && visibility.check(row) ? shown(row) : undefined;
  const some = (rows: readonly HealthCheck[]): HealthCheck[] => rows.filter(visibility.check).map(shown);
  return {
    size: all.size,
    find: (like) => one(all.find(like)),
    *rows() {
      for (const row of all.rows()) if (visibility.check(row)) yield shown(row);
    },
    get: (node, checkId) => one(all.get(node, checkId)),
    onNode: (node) => some(all.onNode(node)),
    ofInstance: (node, serviceId) => some(all.ofInstance(node, serviceId)),
    ofService: (service) => some(all.ofService(service)),
    withStatus: (status) => some(all.withStatus(status)),
  };
}

function visibleKv(all: Kv, visibility: Visibility): Kv {
  const one = (row: KvEntry | undefined): KvEntry | undefined => visibility.one(row, visibility.key);
  return {
    size: all.size,
    find: (like) => one(all.find(like)),
    rows: (after) => visibility.each(all.rows(after), visibility.key),
    get: (key) => one(all.get(key)),
    withPrefix: (prefix) => visibleUnder(prefix, all.withPrefix(prefix), visibility),
    eachWithPrefix: (prefix, visit) =>
      all.eachWithPrefix(prefix, (entry) => {
        const next = visibility.key(entry) ? visit(entry) : undefined;
        // The first hidden key must still be met, also in a folder that is listed already.
        return typeof next !== 'string' || visibility.hasHidden || seesTree(next, visibility) ? next : undefined;
      }),
    heldBy: (session) => all.heldBy(session).filter(visibility.key),
  };
}

/** From this many keys on, one question about their prefix takes less time than one for each. */
const KEY_TREE_MIN = declareSize({ name: 'acl.keyTreeRows', default: 256, min: 2 });

function visibleUnder(prefix: StoredName, rows: KvEntry[], visibility: Visibility): KvEntry[] {
  const areAllVisible = KEY_TREE_MIN.isReachedBy(rows.length) && seesTree(prefix, visibility);
  return areAllVisible ? rows : rows.filter(visibility.key);
}

const seesTree = (prefix: StoredName, { authorizer }: Visibility): boolean =>
  isOfOneTenant(prefix) && authorizer.allowsKeyTree(prefix, 'read');

/** The empty prefix and a part of a qualifier also match the keys of other tenants. */
const isOfOneTenant = (prefix: StoredName): boolean =>
  prefix !== '' && !isQualified(localName(prefix)) && !spansNamespaces(prefix);

function visibleSessions(all: Sessions, visibility: Visibility): Sessions {
  const one = (row: Session | undefined): Session | undefined => visibility.one(row, visibility.session);
  return {
    size: all.size,
    find: (like) => one(all.find(like)),
    rows: () => visibility.each(all.rows(), visibility.session),
    get: (id) => one(all.get(id)),
    onNode: (node) => all.onNode(node).filter(visibility.session),
    dependingOn: (node, checkId) => all.dependingOn(node, checkId).filter(visibility.session),
  };
}

function visibleCoordinates(all: Coordinates, visibility: Visibility): Coordinates {
  return {
    size: all.size,
    find: (like) => visibility.one(all.find(like), visibility.coordinate),
    rows: () => visibility.each(all.rows(), visibility.coordinate),
    ofNode: (node) => all.ofNode(node).filter(visibility.coordinate),
  };
}
