import { bindApiGateways, entriesIn, readEntry, textOf } from '@tribune/config-entry';
import {
  CERTIFICATE_ROOT,
  inPartitionOf,
  LINKED_ADDRESSES,
  NAMESPACE,
  PARTITION,
  PEER_ADDRESSES,
  PEER_MESH,
  TENANCY,
  VIRTUAL_ADDRESS_POOL,
  type CertificateRoot,
  type CheckServiceNode,
  type HealthCheck,
  type PeerMesh,
  type ServiceInstance,
} from '@tribune/model';
import { serviceHealth } from '@tribune/state-store';
import { harness } from '@tribune/state-store/testing';
import {
  decodedNames,
  DEFAULT_TENANT,
  inDefaultTenant,
  localName,
  NO_NAME,
  unscoped,
  withSuffix,
  type StoredName,
  type Tenant,
} from '@tribune/tenancy';
import { ExportedMesh } from '../peering/exported-mesh';
import { proxyState, type ProxyResult, type ProxyState } from '../proxy-state';
import type { Sidecar } from '../sidecar/sidecar';
import type { Sources } from '../sources';

const CLUSTER_ID = '11111111-2222-3333-4444-555555555555';

const ROOT: CertificateRoot = {
  id: '01:02',
  name: 'Consul CA Primary Cert',
  serialNumber: '7',
  signingKeyId: '03:04',
  clusterId: CLUSTER_ID,
  notBefore: '2026-01-01T00:00:00Z',
  notAfter: '2036-01-01T00:00:00Z',
  certificate: '<roots>',
  isActive: true,
  keyType: 'ec',
  keyBits: 256,
};

export interface TestNode {
  readonly node: string;
  readonly address: string;
}

const FIRST_NODE: TestNode = { node: 'n1', address: '127.0.0.1' };

/** The datacenter `dc1`. Proxies run on the node `n1`. */
export class TestMesh {
  static readonly trustDomain = `${CLUSTER_ID}.consul`;
  readonly store = harness();
  private readonly sources: Sources;
  private tenant: Tenant | undefined;

  /** @param root the certificate of the root */
  constructor(options: Partial<Sources> = {}, root = ROOT.certificate) {
    this.sources = {
      tables: this.store.tables,
      datacenter: 'dc1',
      isAllowedByDefault: true,
      compileFilter: (expression) => {
        throw new Error(`no filter was expected, but ${expression}`);
      },
      ...options,
    };
    for (const entry of [VIRTUAL_ADDRESS_POOL, LINKED_ADDRESSES, PEER_ADDRESSES])
      this.store.apply({ type: 'entry-set', ...entry, value: '0', cas: 0 });
    this.put(CERTIFICATE_ROOT, unscoped(ROOT.id), JSON.stringify({ ...ROOT, certificate: root }));
  }

  /** Enables namespaces, and creates one of them and these partitions. The other methods take stored names. */
  withTenants(...partitions: readonly string[]): this {
    this.tenant = DEFAULT_TENANT;
    this.put(TENANCY.kind, TENANCY.name, '{}');
    this.put(NAMESPACE, unscoped('team'), '{}');
    for (const name of partitions) this.put(PARTITION, unscoped(name), '{}');
    return this;
  }

  /** Writes a configuration entry as clients do. */
  entry(given: Readonly<Record<string, unknown>>): this {
    const read = readEntry(given, () => undefined, this.tenant);
    if ('problem' in read) throw new Error(read.problem);
    return this.put(read.entry.Kind, read.entry.Name, textOf(read.entry));
  }

  /** A peered cluster has told this of its mesh. It calls this cluster `dc1`. */
  peer(name: string, mesh: Partial<PeerMesh> = {}): this {
    const local = localName(name);
    const usual = { datacenter: `${local}-dc`, trustDomain: `${local}.domain`, roots: [`<roots of ${local}>`] };
    const value: PeerMesh = { ...usual, ownName: 'dc1', gateways: [], services: [], ...mesh };
    return this.put(PEER_MESH, inDefaultTenant(name), JSON.stringify(value));
  }

  /** What a peered cluster is told about services of this one. */
  toldTo(peer: string, services: readonly string[]): PeerMesh {
    const mesh = new ExportedMesh(this.sources);
    return {
      ...mesh.contactFor(peer),
      services: services.flatMap((name) => mesh.service(inDefaultTenant(name)) ?? []),
    };
  }

  /** Binds routes to API gateways, as the leader does. */
  bindRoutes(): this {
    const changes = [...bindApiGateways(entriesIn(this.store.tables.entries), '2026-01-01T00:00:00Z')];
    for (const { kind, name, entry } of changes) if (entry) this.put(kind, name, textOf(entry));
    return this;
  }

  register(service: Partial<ServiceInstance>, checks: readonly Partial<HealthCheck>[] = [], node = FIRST_NODE): this {
    const id = service.id ?? service.service ?? NO_NAME;
    const own = checks.map((check, place) => ({ checkId: `${id}:${place}`, serviceId: id, ...check }));
    const name = inPartitionOf(id, node.node);
    this.store.register(name, {
      node: { ...node, node: name },
      service: { ...service, id },
      checks: decodedNames(own),
    });
    return this;
  }

  /** Registers a service on port 8080 and its sidecar on port 21000. `proxy` is as in Consul's API. */
  sidecar(service: StoredName, proxy: Readonly<Record<string, unknown>> = {}, status = 'passing'): this {
    this.register({ service, port: 8080 });
    const target = {
      DestinationServiceName: localName(service),
      DestinationServiceID: localName(service),
      LocalServicePort: 8080,
    };
    return this.register(
      {
        service: withSuffix(service, '-sidecar-proxy'),
        kind: 'connect-proxy',
        port: 21000,
        proxy: { ...target, ...proxy } as ServiceInstance['proxy'],
      },
      [{ status }],
    );
  }

  /** With their health, as another datacenter is told. */
  instances(service: string): readonly CheckServiceNode[] {
    return serviceHealth(this.store.tables, inDefaultTenant(service)).value;
  }

  /** Instances that accept mesh traffic for a service. */
  proxies(service: string): readonly CheckServiceNode[] {
    return serviceHealth(this.store.tables, inDefaultTenant(service), { connect: true }).value;
  }

  result(id: string): ProxyResult {
    return proxyState(this.sources, inPartitionOf(inDefaultTenant(id), FIRST_NODE.node), inDefaultTenant(id));
  }

  /** The state of a proxy that exists. */
  state(id: string): ProxyState {
    const { state } = this.result(id);
    if (!state) throw new Error(`no proxy ${id}`);
    return state;
  }

  /** The state of a sidecar that exists. */
  sidecarState(id: string): Sidecar {
    const state = this.state(id);
    if (state.kind !== 'connect-proxy') throw new Error(`${id} is no sidecar`);
    return state;
  }

  private put(kind: string, name: StoredName, value: string): this {
    this.store.apply({ type: 'entry-set', kind, name, value });
    return this;
  }
}
