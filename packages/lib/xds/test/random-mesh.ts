import type { TestMesh } from '@tribune/mesh/testing';
import { CERTIFICATE_ROOT, FEATURE_GATE_SETTING, type ServiceInstance } from '@tribune/model';
import type { Random } from '@tribune/platform';

const SERVICES = ['a', 'b', 'c', 'd'];
const NODES = ['n1', 'n2'];
const GATEWAYS = ['ingress-gateway', 'terminating-gateway', 'mesh-gateway', 'api-gateway'] as const;

/** Every proxy that the changes can register. */
export const PROXIES = [
  ...NODES.flatMap((node) => SERVICES.map((service) => ({ node, id: `${service}-proxy` }))),
  ...GATEWAYS.map((id) => ({ node: 'n1', id })),
];

/** Changes a mesh at random, with few names, so that most changes concern some proxies and not the others. */
export class RandomChanges {
  constructor(
    private readonly mesh: TestMesh,
    private readonly random: Random,
  ) {}

  /** Makes one change and describes it. */
  next(): string {
    const change = this.one(
      ...([this.sidecar, this.sidecar, this.instance, this.gateway, this.node, this.removal, this.other] as const),
      ...Array.from({ length: 6 }, () => this.entry),
    );
    return JSON.stringify(change());
  }

  private one<T>(...choices: readonly T[]): T {
    return choices[this.random.integer(choices.length)]!;
  }

  private service(): string {
    return this.one(...SERVICES);
  }

  private register(node: string, service: Partial<ServiceInstance>): unknown {
    const id = service.id ?? service.service!;
    const checks = [{ checkId: id, serviceId: id, status: this.one('passing', 'passing', 'critical') }];
    this.mesh.store.register(node, { service: { ...service, id }, checks, skipNodeUpdate: true });
    return { node, service, checks };
  }

  private readonly sidecar = (): unknown => {
    const name = this.service();
    const upstream = this.one<object>(
      {},
      {},
      { DestinationPort: 'admin' },
      { DestinationPeer: 'cloud', MeshGateway: { Mode: 'local' } },
      { Datacenter: 'dc2' },
    );
    const proxy = {
      DestinationServiceName: name,
      DestinationServiceID: name,
      LocalServicePort: 8080,
      Upstreams: [{ DestinationName: this.service(), LocalBindPort: 9000, ...upstream }],
      ...this.one<object>(
        {},
        { Mode: 'transparent' },
        { Mode: 'transparent', TransparentProxy: { DialedDirectly: true } },
        { Expose: { Checks: true } },
        {
          LocalServicePorts: [
            { Name: 'web', Port: 80, Default: true },
            { Name: 'admin', Port: 81 },
          ],
        },
      ),
    } as ServiceInstance['proxy'];
    const address = this.one('', '10.1.0.1', '10.1.0.2', 'host.example');
    return this.register(this.one(...NODES), {
      service: `${name}-proxy`,
      kind: 'connect-proxy',
      address,
      port: 21000,
      proxy,
    });
  };

  private readonly instance = (): unknown => {
    const [node, service] = [this.one(...NODES), this.service()];
    const definition = { HTTP: `http://localhost:8080/${this.one('up', 'ready')}` };
    const checks = [{ checkId: 'http', serviceId: service, exposedPort: 21500, definition }];
    const instance = { id: service, service, port: this.one(8080, 8081), connectNative: this.one(false, false, true) };
    this.mesh.store.register(node, { service: instance, checks, skipNodeUpdate: true });
    return { node, instance, checks };
  };

  private readonly gateway = (): unknown => {
    const kind = this.one(...GATEWAYS);
    return this.register('n1', { service: kind, kind, port: this.one(8443, 8444) });
  };

  private readonly node = (): unknown => {
    const locality = this.one(null, { region: 'eu', zone: 'a' }, { region: 'eu', zone: 'b' });
    const node = { node: this.one(...NODES), address: this.one('10.0.0.1', '10.0.0.2', 'fd00::1'), locality };
    this.mesh.store.register(node.node, { node });
    return node;
  };

  private readonly removal = (): unknown => {
    const { node, id } = this.one(...PROXIES, { node: this.one(...NODES), id: this.service() });
    const { Kind: kind, Name: name } = this.someEntry();
    const command = this.one(
      { type: 'deregister', node, serviceId: id } as const,
      { type: 'entry-delete', kind, name } as const,
    );
    this.mesh.store.apply(command);
    return command;
  };

  private readonly other = (): unknown => {
    const { mesh } = this;
    const what = this.one('peer', 'peer', 'routes', 'routes', 'routes', 'gate', 'root');
    if (what === 'peer')
      mesh.peer('cloud', { services: [{ name: this.service(), protocol: this.one('tcp', 'http') }] });
    if (what === 'routes') mesh.bindRoutes();
    if (what === 'gate') {
      const value = JSON.stringify({ 'localized-dns': { enabled: this.one(true, false), source: 'operator' } });
      mesh.store.apply({ type: 'setting', name: FEATURE_GATE_SETTING, value });
    }
    if (what === 'root') {
      const { kind, name, value } = mesh.store.tables.entries.ofKind(CERTIFICATE_ROOT)[0]!;
      const root = { ...(JSON.parse(value) as object), certificate: this.one('<one>', '<two>') };
      mesh.store.apply({ type: 'entry-set', kind, name, value: JSON.stringify(root) });
    }
    return what;
  };

  private readonly entry = (): unknown => {
    const entry = this.someEntry();
    const { Name: _name, ...unnamed } = entry;
    this.mesh.entry(entry.Kind === 'mesh' ? unnamed : entry);
    return entry;
  };

  private someEntry(): { readonly Kind: string; readonly Name: string; readonly [member: string]: unknown } {
    const Name = this.service();
    const any = (): string => this.one('*', this.service(), this.service(), `${this.service()}:admin`);
    const defaults = this.one<object>(
      {},
      { MutualTLSMode: 'permissive' },
      { Destination: { Addresses: ['outside.example'], Port: 443 } },
      { UpstreamConfig: { Defaults: { ConnectTimeoutMs: 1234 } } },
      { EnvoyExtensions: [{ Name: 'builtin/lua', Arguments: { Listener: 'inbound', Script: '-- nothing' } }] },
    );
    const resolver = this.one<object>(
      { Redirect: { Service: this.one(...SERVICES.filter((other) => other !== Name)) } },
      { Failover: { '*': { Service: this.service() } } },
      { PrioritizeByLocality: { Mode: 'failover' } },
    );
    const intentions = () => ({
      Kind: 'service-intentions',
      Name: any(),
      Sources: [{ Name: this.one('*', this.service()), Action: this.one('allow', 'allow', 'deny') }],
    });
    const limits = { MaxConnections: this.one(10, 20) };
    return this.one<ReturnType<RandomChanges['someEntry']>>(
      { Kind: 'service-defaults', Name: this.one(Name, `${Name}:admin`), Protocol: this.one('tcp', 'http', 'http') },
      { Kind: 'service-defaults', Name: this.one(Name, Name.toUpperCase()), Protocol: 'http', ...defaults },
      {
        Kind: 'proxy-defaults',
        Name: 'global',
        Config: { protocol: 'http' },
        AccessLogs: { Enabled: this.one(true, false) },
      },
      { Kind: 'service-resolver', Name, ...resolver },
      {
        Kind: 'service-router',
        Name,
        Routes: [{ Match: { HTTP: { PathPrefix: '/x' } }, Destination: { Service: this.service() } }],
      },
      intentions(),
      intentions(),
      { Kind: 'mesh', Name: 'mesh', TLS: { Outgoing: { TLSMinVersion: this.one('TLSv1_2', 'TLSv1_3') } } },
      { Kind: 'exported-services', Name: 'default', Services: [{ Name: any(), Consumers: [{ Peer: 'cloud' }] }] },
      { Kind: 'jwt-provider', Name: 'issuer', JSONWebKeySet: { Remote: { URI: `http://${Name}.example/keys` } } },
      { Kind: 'terminating-gateway', Name: 'terminating-gateway', Services: [{ Name: any() }] },
      {
        Kind: 'ingress-gateway',
        Name: 'ingress-gateway',
        Listeners: [{ Port: 80, Protocol: 'http', Services: [{ Name: this.one('*', Name) }] }],
      },
      {
        Kind: 'api-gateway',
        Name: 'api-gateway',
        Defaults: limits,
        Listeners: [{ Name: 'main', Port: 80, Protocol: 'http' }],
      },
      { Kind: 'http-route', Name: 'route', Parents: [{ Name: 'api-gateway' }], Rules: [{ Services: [{ Name }] }] },
    );
  }
}
