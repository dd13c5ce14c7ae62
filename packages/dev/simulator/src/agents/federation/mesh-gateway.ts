import type * as Net from 'node:net';
import { Machine } from '../../machine/machine';
import { serverNameIn } from '../../machine/tls';
import type { Cluster } from '../cluster';
import { Envoy } from '../discovery/readers/envoy';
import { clusterFor, healthyTargets } from '../discovery/readers/envoy-resources';
import { secretOf } from '../settings';

const NAME = 'mesh-gateway';
const PORT = 8443;
const RECONNECT_MS = 1_000;

export const MESH_GATEWAY_TOKEN = secretOf(7);
export const MESH_GATEWAY_RULES = `
  mesh = "write"
  service "${NAME}" { policy = "write" }
  service_prefix "" { policy = "read" }
  node_prefix "" { policy = "read" }`;

/** A proxy between the servers of two datacenters. It routes connections by their server names, as xDS tells it to. */
export class MeshGateway {
  readonly machine: Machine;
  private envoy!: Envoy;

  constructor(private readonly cluster: Cluster) {
    const { datacenter, network, timeline } = cluster;
    this.machine = new Machine(`${datacenter}-gateway`, network.freeAddress(), timeline, network);
    this.machine.site = datacenter;
    this.machine.isPublic = true;
  }

  get address(): string {
    return `${this.machine.address}:${PORT}`;
  }

  async start(token: string): Promise<void> {
    this.envoy = new Envoy({ id: NAME, namespace: 'default', token });
    const { cluster, machine } = this;
    const net = machine.spawn().require<typeof Net>('node:net');
    net.createServer((socket) => this.accept(socket, net)).listen({ port: PORT });
    const address = { Address: machine.address, Port: PORT };
    const body = {
      ...{ Kind: NAME, Name: NAME, ...address, TaggedAddresses: { wan: address } },
      Meta: { 'consul-wan-federation': '1' },
    };
    const request = { method: 'PUT', path: '/agent/service/register', token, body };
    await cluster.insist(request, cluster.agents.at(-1));
    void this.follow();
  }

  private async follow(): Promise<void> {
    const { clients, agents, timeline } = this.cluster;
    for (; this.machine.isOn; await timeline.sleep(RECONNECT_MS))
      await this.envoy.connect(clients, agents.at(-1)!, new AbortController().signal);
  }

  private accept(socket: Net.Socket, net: typeof Net): void {
    socket.on('error', () => undefined);
    socket.once('data', (greeting: Buffer) => {
      const targets = this.targetsOf(serverNameIn(greeting));
      if (targets.length === 0) return void socket.destroy();
      const upstream = net.connect(this.cluster.timeline.pick(targets));
      // Envoy gives up a connection attempt after five seconds.
      upstream.setTimeout(5_000, () => upstream.connecting && upstream.destroy());
      upstream.on('error', () => undefined).on('close', () => socket.destroy());
      upstream.write(greeting);
      socket.on('close', () => upstream.destroy());
      socket.pipe(upstream).pipe(socket);
    });
  }

  private targetsOf(serverName: string): ReturnType<typeof healthyTargets> {
    const { listeners, endpoints } = this.envoy.has;
    const [listener] = listeners.values();
    const assignment = listener && endpoints.get(clusterFor(listener.resource.value, serverName));
    return assignment ? healthyTargets(assignment.resource.value) : [];
  }
}
