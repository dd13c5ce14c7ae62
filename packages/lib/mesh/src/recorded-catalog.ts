import type { RegisteredService } from '@tribune/config-entry';
import {
  connectsDatacenters,
  isMeshGateway,
  partitionOfName,
  type CheckServiceNode,
  type Node,
  type ServiceInstance,
} from '@tribune/model';
import {
  instanceWatch,
  maxIndex,
  nodeRowWatch,
  serviceHealth,
  serviceIndex,
  serviceKindWatch,
  type ReadTables,
} from '@tribune/state-store';
import { decodedName, type StoredName } from '@tribune/tenancy';
import { registeredServices } from './gateway/registered-services';
import type { Recorder } from './results';
import { GATEWAYS, type MaybeKnown, type RemoteQuestion, type Sources } from './sources';

export type KnownServices = Pick<RecordedCatalog, 'instances' | 'registeredService'>;

const MESH_GATEWAY = 'mesh-gateway';

/** Reads instances and records which, so that one can wait for a change of exactly those. */
export class RecordedCatalog {
  private readonly tables: ReadTables;
  private readonly allTables: ReadTables;

  /** @param partition of the proxy. Callers ask for a service of another partition only if it is exported. */
  constructor(
    { tables, allTables = tables }: Pick<Sources, 'tables' | 'allTables'>,
    private readonly recorder: Recorder,
    private readonly partition: string,
  ) {
    this.tables = tables;
    this.allTables = allTables;
  }

  private tablesFor(partition: string): ReadTables {
    return partition === this.partition ? this.tables : this.allTables;
  }

  instance(node: StoredName, id: StoredName): ServiceInstance | undefined {
    return this.recorder.read(instanceWatch(node, id), instanceIn(this.tables, node, id));
  }

  node(name: StoredName): Node | undefined {
    return this.recorder.read(nodeRowWatch(name), nodeIn(this.tables, name));
  }

  /** Instances that accept mesh traffic for a service: its proxies, and those that need none. */
  meshInstances(service: StoredName): readonly CheckServiceNode[] {
    return this.health(service, true);
  }

  instances(service: StoredName): readonly CheckServiceNode[] {
    return this.health(service, false);
  }

  private health(service: StoredName, connect: boolean): readonly CheckServiceNode[] {
    const tables = this.tablesFor(partitionOfName(service));
    const { value, watch } = serviceHealth(tables, service, { connect, withoutGateways: true });
    for (const key of watch) this.recorder.read(key, healthIndexIn(tables, service, connect));
    return value;
  }

  /** The service with this name, unless it is a proxy or a gateway. */
  registeredService(name: StoredName): readonly RegisteredService[] {
    return this.registered(name, this.instances(name));
  }

  private registered(name: StoredName, instances: readonly CheckServiceNode[]): readonly RegisteredService[] {
    this.recorder.read(`connect/${name.toLowerCase()}`, isInMeshIn(this.tables, name));
    return registeredServices(
      instances.map(({ service }) => service),
      this.tables,
    );
  }

  /** All of them. It looks at every instance of the catalog. */
  registeredServices(): readonly RegisteredService[] {
    return this.recorder.once('registered services', () => registeredServices(this.allInstances(), this.tables));
  }

  /** Gateways of a partition of this datacenter to the others. */
  meshGateways(partition = this.partition): readonly CheckServiceNode[] {
    const names = JSON.parse(
      this.recorder.read(serviceKindWatch(MESH_GATEWAY), gatewayNamesIn(this.tablesFor(partition))),
    ) as string[];
    return names
      .map(decodedName)
      .filter((name) => partitionOfName(name) === partition)
      .flatMap((name) => this.instances(name))
      .filter(({ service }) => isMeshGateway(service));
  }

  private allInstances(): Iterable<ServiceInstance> {
    this.recorder.read('services', servicesIndexIn(this.tables));
    return this.tables.services.byName();
  }

  remoteInstances(datacenter: string, service: StoredName): MaybeKnown<readonly CheckServiceNode[]> {
    return withoutGateways(this.ask({ datacenter, service }));
  }

  /** Derives a value from the services of another datacenter themselves. It is known once all that it reads has answered. */
  fromServicesIn<T>(datacenter: string, derive: (services: KnownServices) => T): { value: T; isKnown: boolean } {
    let isKnown = true;
    const instances = (service: StoredName): readonly CheckServiceNode[] => {
      const answer = this.ask({ datacenter, service, isDirect: true });
      isKnown &&= answer !== undefined;
      return answer ?? [];
    };
    const value = derive({ instances, registeredService: (name) => this.registered(name, instances(name)) });
    return { value, isKnown };
  }

  remoteGateways(datacenter: string): MaybeKnown<readonly CheckServiceNode[]> {
    return this.ask({ datacenter, service: GATEWAYS })?.filter(({ service }) => connectsDatacenters(service));
  }

  queriedInstances(datacenter: string, query: StoredName): MaybeKnown<readonly CheckServiceNode[]> {
    return withoutGateways(this.ask({ datacenter, service: query, isQuery: true }));
  }

  private ask(question: RemoteQuestion): MaybeKnown<readonly CheckServiceNode[]> {
    return this.recorder.ask(question);
  }
}

/** Proxies find terminating gateways by their entries, which also tell the ports behind them. None accepts the name of a query. */
const withoutGateways = (instances: readonly CheckServiceNode[] | undefined): readonly CheckServiceNode[] | undefined =>
  instances?.filter(({ service }) => service.kind !== 'terminating-gateway');

// Results keep these functions, which therefore refer to nothing but the tables.
const instanceIn = (tables: ReadTables, node: StoredName, id: StoredName) => () => tables.services.get(node, id);
const nodeIn = (tables: ReadTables, name: StoredName) => () => tables.nodes.get(name);
const isInMeshIn = (tables: ReadTables, service: StoredName) => () => tables.services.hasConnectFor(service);
const servicesIndexIn = (tables: ReadTables) => () => maxIndex(tables, 'services');
const healthIndexIn = (tables: ReadTables, service: StoredName, connect: boolean) => () =>
  serviceIndex(tables, service, { connect, checks: true });

const knownGateways = new WeakMap<ReadTables, { readonly index: number; readonly names: string }>();

/** The function returns the names as JSON. They are collected once after each change. */
const gatewayNamesIn = (tables: ReadTables) => (): string => {
  const index = maxIndex(tables, 'services');
  if (knownGateways.get(tables)?.index !== index) {
    const names = new Set<string>();
    for (const instance of tables.services.gateways()) if (isMeshGateway(instance)) names.add(instance.service);
    knownGateways.set(tables, { index, names: JSON.stringify([...names]) });
  }
  return knownGateways.get(tables)!.names;
};
