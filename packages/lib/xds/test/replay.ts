import type { RemoteQuestion } from '@tribune/mesh';
import type { CheckServiceNode, HealthCheck, JsonObject, ServiceInstance } from '@tribune/model';
import { TestMesh } from '@tribune/mesh/testing';

type Json = Readonly<Record<string, unknown>>;

/** A request that was sent to Consul: method, path, body. */
export type RecordedCall = readonly [string, string, Json];

const FIRST_SIDECAR_PORT = 21_000;

/** Does in a test mesh what an agent of Consul does on requests. */
export class Replay {
  readonly mesh: TestMesh;
  /** The service that each prepared query looks for. */
  private readonly queries = new Map<string, string>();
  private readonly usedPorts = new Set<number>();

  constructor(isAllowedByDefault: boolean) {
    const answer = ({ service }: RemoteQuestion): readonly CheckServiceNode[] =>
      this.mesh.proxies(this.queries.get(String(service))!);
    this.mesh = new TestMesh({ isAllowedByDefault, compileFilter, remote: { names: [], answer } });
  }

  send([, path, body]: RecordedCall): void {
    if (path === '/v1/config') this.mesh.entry(body);
    else if (path === '/v1/agent/service/register') this.registerOnAgent(body);
    else if (path === '/v1/catalog/register') this.registerInCatalog(body);
    else if (path === '/v1/query') this.queries.set(String(body.Name), (body.Service as Json).Service as string);
    else throw new Error(`the replay knows no ${path}`);
  }

  private registerInCatalog({ Node, Address, Service }: Json): void {
    this.mesh.register(instance(Service as Json), [], { node: String(Node), address: String(Address) });
  }

  private registerOnAgent(service: Json): void {
    const own = instance(service);
    this.mesh.register(own, checksOf(service));
    const connect = service.Connect as { readonly SidecarService?: Json } | undefined;
    if (connect?.SidecarService) this.registerSidecar(connect.SidecarService, own);
  }

  private registerSidecar(sidecar: Json, { id, service, port, meta, address }: Partial<ServiceInstance>): void {
    const proxy = {
      DestinationServiceName: service,
      DestinationServiceID: id,
      LocalServiceAddress: '127.0.0.1',
      LocalServicePort: port,
      ...(sidecar.Proxy as Json),
    };
    const registered = {
      ...instance({
        Meta: meta,
        Address: address,
        ...sidecar,
        ID: `${id}-sidecar-proxy`,
        Name: `${service}-sidecar-proxy`,
      }),
      port: this.portOf(sidecar),
      kind: 'connect-proxy',
      proxy: proxy as unknown as ServiceInstance['proxy'],
    };
    // Without checks of its own, a sidecar gets one that has not run yet.
    this.mesh.register(registered, sidecar.Checks ? checksOf(sidecar) : [{ status: 'critical' }]);
  }

  private portOf({ Port }: Json): number {
    let port = (Port as number | undefined) ?? FIRST_SIDECAR_PORT;
    while (this.usedPorts.has(port)) port += 1;
    this.usedPorts.add(port);
    return port;
  }
}

function instance(given: Json): Partial<ServiceInstance> {
  const name = String(given.Name ?? given.Service);
  const weights = given.Weights as { readonly Passing: number; readonly Warning: number } | undefined;
  return {
    id: String(given.ID ?? name),
    service: name,
    kind: String(given.Kind ?? ''),
    address: String(given.Address ?? ''),
    port: (given.Port as number | undefined) ?? 0,
    socketPath: String(given.SocketPath ?? ''),
    meta: (given.Meta as Readonly<Record<string, string>> | undefined) ?? null,
    proxy: (given.Proxy ?? null) as ServiceInstance['proxy'],
    connectNative: (given.Connect as { readonly Native?: boolean } | undefined)?.Native ?? false,
    taggedAddresses: addressesOf(given.TaggedAddresses as Json | undefined),
    ...(weights && { weights: { passing: weights.Passing, warning: weights.Warning } }),
  };
}

const addressesOf = (given: Json = {}): ServiceInstance['taggedAddresses'] =>
  Object.fromEntries(
    Object.entries(given as Readonly<Record<string, { readonly Address: string; readonly Port: number }>>).map(
      ([name, { Address, Port }]) => [name, { address: Address, port: Port }],
    ),
  );

/** The agent sends some checks through the proxy, at ports from 21500 on. */
function checksOf({ Checks, Connect }: Json): readonly Partial<HealthCheck>[] {
  const proxy = (Connect as { readonly SidecarService?: { readonly Proxy?: Json } } | undefined)?.SidecarService?.Proxy;
  const isExposed = (proxy?.Expose as { readonly Checks?: boolean } | undefined)?.Checks ?? false;
  return ((Checks ?? []) as readonly Json[]).map(({ Status, HTTP, GRPC }, place) => ({
    status: String(Status ?? 'critical'),
    ...(isExposed && { exposedPort: 21_500 + place, definition: (HTTP ? { HTTP } : { GRPC }) as JsonObject }),
  }));
}

/** The recorded filters compare one value of the metadata. */
function compileFilter(expression: string): (instance: { readonly service: ServiceInstance }) => boolean {
  const [, name, value] = /^Service\.Meta\.(\w+) == (\w+)$/.exec(expression)!;
  return ({ service }) => service.meta?.[name!] === value;
}
