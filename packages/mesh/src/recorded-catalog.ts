import type { RegisteredService } from '@tribune/config-entry';
import type { CheckServiceNode, Node, ServiceInstance } from '@tribune/model';
import { maxIndex, serviceHealth, serviceIndex, type ReadTables, type WatchKey } from '@tribune/state-store';
import { registeredServices } from './gateway/registered-services';
import { GATEWAYS, type RemoteQuestion, type Sources } from './sources';

/** Something that was read. */
interface Read {
  readonly watch?: WatchKey;
  readonly question?: RemoteQuestion;
  /** Different after a change. */
  readonly version: unknown;
  current(): unknown;
}

/** A result, with everything that it follows from. */
export interface PartialResult {
  readonly value: unknown;
  readonly reads: readonly Read[];
}

export type KnownServices = Pick<RecordedCatalog, 'instances' | 'registeredService'>;

const MESH_GATEWAY = 'mesh-gateway';
/** Keys of results that are the same for all proxies. */
const GATEWAY_NAMES = {};
const ALL_SERVICES = {};

/** Reads instances and remembers which, so that one can wait for a change of exactly those. */
export class RecordedCatalog {
  private readonly tables: ReadTables;
  private reads = new Map<string, Read>();

  /** @param results of the same tables and configuration */
  constructor(
    private readonly sources: Pick<Sources, 'tables' | 'remote'>,
    private readonly results: WeakMap<object, PartialResult>,
  ) {
    this.tables = sources.tables;
  }

  /** Everything that has been read so far. */
  get watch(): readonly WatchKey[] {
    return [...this.reads.values()].flatMap(({ watch }) => watch ?? []);
  }

  /** What other datacenters have to be asked. */
  get asked(): readonly RemoteQuestion[] {
    return [...this.reads.values()].flatMap(({ question }) => question ?? []);
  }

  /** The result of `make` for this key. It is made again when something that `make` has read here has changed, or an entry. */
  once<T>(key: object, make: () => T): T {
    const known = this.results.get(key);
    if (known?.reads.every(isCurrent)) {
      this.add(known.reads);
      return known.value as T;
    }
    const outer = this.reads;
    this.reads = new Map();
    try {
      const value = make();
      this.results.set(key, { value, reads: [...this.reads.values()] });
      return value;
    } finally {
      const inner = this.reads;
      this.reads = outer;
      this.add(inner.values());
    }
  }

  instance(node: string, id: string): ServiceInstance | undefined {
    const { services } = this.tables;
    const found = services.get(node, id);
    const watch = found ? `service/${found.service.toLowerCase()}` : `node/${node.toLowerCase()}`;
    return this.read(watch, () => services.get(node, id));
  }

  node(name: string): Node | undefined {
    const { nodes } = this.tables;
    return this.read(`node/${name.toLowerCase()}`, () => nodes.get(name));
  }

  /** Instances that accept mesh traffic for a service: its proxies, and those that need none. */
  meshInstances(service: string): readonly CheckServiceNode[] {
    return this.health(service, true);
  }

  instances(service: string): readonly CheckServiceNode[] {
    return this.health(service, false);
  }

  private health(service: string, connect: boolean): readonly CheckServiceNode[] {
    const { tables } = this;
    const { value, watch } = serviceHealth(tables, service, { connect, withoutGateways: true });
    for (const key of watch) this.read(key, () => serviceIndex(tables, service, { connect, checks: true }));
    return value;
  }

  /** The service with this name, unless it is a proxy or a gateway. */
  registeredService(name: string): readonly RegisteredService[] {
    return registeredServices(
      this.instances(name).map(({ service }) => service),
      this.tables,
    );
  }

  /** All of them. It looks at every instance of the catalog. */
  registeredServices(): readonly RegisteredService[] {
    return this.once(ALL_SERVICES, () => registeredServices(this.allInstances(), this.tables));
  }

  /** Gateways of this datacenter to the others. */
  meshGateways(): readonly CheckServiceNode[] {
    const isGateway = ({ kind }: ServiceInstance): boolean => kind === MESH_GATEWAY;
    const names = this.once(
      GATEWAY_NAMES,
      () => new Set([...this.allInstances()].filter(isGateway).map(({ service }) => service)),
    );
    return [...names].flatMap((name) => this.instances(name)).filter(({ service }) => isGateway(service));
  }

  private allInstances(): Iterable<ServiceInstance> {
    const { tables } = this;
    this.read('services', () => maxIndex(tables, 'services'));
    return tables.services.byName();
  }

  remoteInstances(datacenter: string, service: string): readonly CheckServiceNode[] | undefined {
    return withoutGateways(this.ask({ datacenter, service }));
  }

  /** The services of another datacenter themselves. They have no instances until it has answered. */
  servicesIn(datacenter: string): KnownServices {
    const instances = (service: string) => this.ask({ datacenter, service, isDirect: true }) ?? [];
    const registeredService = (name: string) =>
      registeredServices(
        instances(name).map(({ service }) => service),
        this.tables,
      );
    return { instances, registeredService };
  }

  remoteGateways(datacenter: string): readonly CheckServiceNode[] | undefined {
    return this.ask({ datacenter, service: GATEWAYS });
  }

  queriedInstances(datacenter: string, query: string): readonly CheckServiceNode[] | undefined {
    return withoutGateways(this.ask({ datacenter, service: query, isQuery: true }));
  }

  private ask(question: RemoteQuestion): readonly CheckServiceNode[] | undefined {
    const { remote } = this.sources;
    const current = (): readonly CheckServiceNode[] | undefined => remote?.answer(question);
    const version = current();
    this.add([{ question, version, current }]);
    return version;
  }

  /** Returns what `current` returns: it changes when the rows behind the watch key do. */
  private read<T>(watch: WatchKey, current: () => T): T {
    const version = current();
    this.reads.set(watch, { watch, version, current });
    return version;
  }

  private add(reads: Iterable<Read>): void {
    for (const read of reads) this.reads.set(nameOf(read), read);
  }
}

/** Proxies find terminating gateways by their entries, which also tell the ports behind them. None accepts the name of a query. */
const withoutGateways = (instances: readonly CheckServiceNode[] | undefined): readonly CheckServiceNode[] | undefined =>
  instances?.filter(({ service }) => service.kind !== 'terminating-gateway');

const isCurrent = ({ version, current }: Read): boolean => current() === version;

const nameOf = ({ watch, question }: Read): string => watch ?? questionName(question!);

const questionName = ({ datacenter, service, isQuery, isDirect }: RemoteQuestion): string =>
  `${isQuery ? 'query ' : ''}${isDirect ? 'direct ' : ''}${datacenter}/${String(service)}`;
