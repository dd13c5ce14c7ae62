import { AgentProcess, Child, eventually, freePort, TRIBUNE } from '@tribune/testkit';
import { AnsweringService } from './answering-service';
import { envoyCommand } from './envoy';
import type { Requests } from './requests';

export interface MeshService {
  readonly name: string;
  /** @default the name */
  readonly id?: string;
  readonly meta?: Readonly<Record<string, string>>;
  /** The zone in the region `eu`. */
  readonly zone?: string;
  /** Further ports of the service by name. Its own one is then called `main`. */
  readonly ports?: Readonly<Record<string, number>>;
  /** Names of services that it calls, or `<service>:<port>` → the ports where its sidecar listens for them. */
  readonly upstreams?: Readonly<Record<string, number>>;
  /** The peered cluster that has the upstreams. @default the own one */
  readonly peer?: string;
  /** `Port` and `Proxy.Config` of its sidecar. */
  readonly sidecar?: { readonly Port?: number; readonly Config?: Readonly<Record<string, string>> };
  /** Instead of HTTP/1.1. @default false */
  readonly speaksHttp2?: boolean;
  /** The small proxy of the command line instead of Envoy. @default false */
  readonly hasBuiltInProxy?: boolean;
}

export type Gateway = 'api' | 'ingress' | 'mesh' | 'terminating';

/** Ports of gateways are checked every ten seconds, and busy machines start processes slowly. */
const ANSWER_MS = 60_000;

/** Most of the sidecars and upstreams of one mesh. */
const SIDECAR_PORTS = 20;

/** A server, and services with Envoy as their sidecars. */
export class Mesh {
  private static count = 0;
  private readonly services: AnsweringService[] = [];
  private readonly proxies: Child[] = [];
  /** Sidecar or gateway → the port where its Envoy tells about itself. */
  private readonly adminPorts = new Map<string, number>();

  private constructor(readonly agent: AgentProcess) {}

  static async start(configuration: Readonly<Record<string, unknown>> = {}): Promise<Mesh> {
    const ports = await AgentProcess.choosePorts();
    // Several meshes of a test are on one machine, and an Envoy can listen where another one does: connections went to either.
    const first = 21_000 + SIDECAR_PORTS * Mesh.count++;
    const sidecars = { sidecar_min_port: first, sidecar_max_port: first + SIDECAR_PORTS - 1 };
    const server = { server: true, bootstrap: true, connect: { enabled: true }, ports: { ...ports, ...sidecars } };
    const agent = await AgentProcess.create('mesh', { ...server, ...configuration }, ports);
    await agent.start().ready();
    return new Mesh(agent);
  }

  /** Registers a service that answers requests, and starts its sidecar. */
  async add(added: MeshService): Promise<AnsweringService> {
    const { name, id = name, meta = {}, ports, upstreams = {}, peer = '', sidecar: { Port, Config } = {} } = added;
    const Upstreams = Object.entries(upstreams).map(([upstream, LocalBindPort]) => {
      const [DestinationName, DestinationPort] = upstream.split(':');
      return { DestinationName, DestinationPort, DestinationPeer: peer, LocalBindPort };
    });
    const Locality = added.zone ? { Region: 'eu', Zone: added.zone } : undefined;
    // The default ones also connect to its port, and keep it out of the answers for ten seconds.
    const SidecarService = {
      ...{ Port, Checks: [{ Name: 'Its service', AliasService: id }] },
      Proxy: { Upstreams, Config },
    };
    const service = await this.addWithoutSidecar(
      name,
      { ID: id, Meta: meta, Locality, Connect: { SidecarService } },
      ports,
      added.speaksHttp2,
    );
    const sidecar = ['-sidecar-for', id];
    if (added.hasBuiltInProxy) this.start(`sidecar of ${id}`, [TRIBUNE, 'connect', 'proxy', ...sidecar]);
    else await this.startEnvoy(`sidecar of ${id}`, sidecar);
    return service;
  }

  /** Registers a service that answers requests, and that nothing protects. */
  async addWithoutSidecar(
    name: string,
    registration: Readonly<Record<string, unknown>> = {},
    ports?: MeshService['ports'],
    speaksHttp2 = false,
  ): Promise<AnsweringService> {
    const { ID: id = name } = registration;
    const service = await AnsweringService.start(String(id), speaksHttp2);
    this.services.push(service);
    const further = Object.entries(ports ?? {}).map(([Name, Port]) => ({ Name, Port }));
    const own = ports
      ? { Ports: [{ Name: 'main', Port: service.port, Default: true }, ...further] }
      : { Port: service.port };
    await this.agent.http.put('/v1/agent/service/register', {
      ...{ Name: name, Address: '127.0.0.1', ...own },
      Check: { CheckID: `${id}-health`, TTL: '24h', Status: 'passing' },
      ...registration,
    });
    return service;
  }

  /** Registers a gateway that others reach at `port`, and starts it. */
  async addGateway(kind: Gateway, name: string, port: number): Promise<void> {
    const registration = ['-register', '-service', name, '-address', `127.0.0.1:${port}`];
    await this.startEnvoy(`${kind} gateway`, ['-gateway', kind, ...registration]);
  }

  async entry(entry: Readonly<Record<string, unknown>>): Promise<void> {
    await this.agent.http.put('/v1/config', entry);
  }

  async setHealth(id: string, status: 'passing' | 'critical'): Promise<void> {
    await this.agent.http.put(`/v1/agent/check/update/${id}-health`, { Status: status });
  }

  /** Waits until `client` gets this answer. */
  async answers(client: Requests, wanted: string, path?: string): Promise<void> {
    let last = '';
    await eventually(`the answer ${wanted}`, async () => (last = await client.one(path)) === wanted, ANSWER_MS).catch(
      ({ message }: Error) => {
        throw new Error(`${message}, but ${last}\n${this.log}`);
      },
    );
  }

  /** What `tribune troubleshoot proxy` says about the way from a service to one of its upstreams. */
  async troubleshoot(id: string, upstream: string): Promise<string> {
    const argv = [TRIBUNE, 'troubleshoot', 'proxy', '-upstream-envoy-id', upstream];
    const endpoint = `127.0.0.1:${this.adminPorts.get(`sidecar of ${id}`)}`;
    const child = new Child('troubleshoot', argv, { ENVOY_ADMIN_ENDPOINT: endpoint });
    await child.ended;
    return child.output;
  }

  /** What an Envoy tells about itself. `proxy`: `sidecar of <id>`, or `<kind> gateway` for the last one of a kind. */
  async admin(proxy: string, path: string): Promise<string> {
    return (await fetch(`http://127.0.0.1:${this.adminPorts.get(proxy)}${path}`)).text();
  }

  /** The serial number of the certificate that the sidecar of a service presents to new connections. */
  async certificateOf(id: string): Promise<string> {
    const { certificates } = JSON.parse(await this.admin(`sidecar of ${id}`, '/certs')) as {
      readonly certificates: readonly { readonly cert_chain: readonly { readonly serial_number: string }[] }[];
    };
    return certificates.find(({ cert_chain: chain }) => chain.length > 0)?.cert_chain[0]!.serial_number ?? '';
  }

  /** What Envoy and the agent have said. */
  get log(): string {
    return [...this.proxies, this.agent.process]
      .map(({ name, output }) => `${name}:\n${output.slice(-3_000)}`)
      .join('\n');
  }

  /** Settings that Envoy has and will not have for long. */
  get deprecations(): readonly string[] {
    return this.proxies.flatMap(({ output }) => output.split('\n').filter((line) => /deprecated/i.test(line)));
  }

  /** Rejects if an Envoy has got a deprecated setting. */
  async stop(): Promise<void> {
    await Promise.all(this.proxies.map((proxy) => proxy.stop()));
    for (const service of this.services) service.stop();
    await this.agent.dispose();
    if (this.deprecations.length > 0) throw new Error(this.deprecations.join('\n'));
  }

  private async startEnvoy(name: string, proxy: readonly string[]): Promise<void> {
    const port = await freePort();
    this.adminPorts.set(name, port);
    this.start(name, envoyCommand(proxy, port));
  }

  private start(name: string, argv: readonly string[]): void {
    const address = `127.0.0.1:${this.agent.ports.http}`;
    this.proxies.push(new Child(name, argv, { CONSUL_HTTP_ADDR: address }));
  }
}
