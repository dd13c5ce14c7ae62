import { ConsulClient, grpcBridge, type GrpcBridge } from '@tribune/consul-rpc/testing';
import type { GrpcConnections } from './grpc';
import type { Agent, Response } from './messages';

const servername = 'server.dc1.consul';
/** Consul's agents ping this often, and a server closes a connection that stays silent. */
const PING_MS = 30_000;

/** Consul's agents also recognize errors by their words. */
const STATUS_OF_ERRORS: readonly (readonly [RegExp, number])[] = [
  [/^$/, 200],
  [/Permission denied|ACL not found/, 403],
  [/rate limit|quota allows/, 429],
];

/** A transaction reports the errors of its operations in its result. */
const refusalIn = (result: any): string => result?.Errors?.[0]?.What ?? '';

/** Some requests are packed twice, so they need the token before they are complete. */
export interface SealedRequest {
  sealed(members: object): Buffer;
}

async function connect({ ports, tls }: Agent): Promise<ConsulClient> {
  const client = await ConsulClient.connect(ports.server, { ...tls, servername });
  const pings = setInterval(() => void client.ping(), PING_MS);
  client.socket.once('close', () => clearInterval(pings));
  return client;
}

/** Connections to the servers' RPC port, as a client agent of Consul opens them. */
export class RpcConnections {
  private readonly clients = new Map<number, Promise<ConsulClient>>();
  private readonly bridges = new Map<number, Promise<GrpcBridge>>();

  async send(agent: Agent, method: string, token: string, members: object): Promise<Response> {
    const { role, ports } = agent;
    if (!this.clients.has(ports.server)) this.clients.set(ports.server, connect(agent));
    const client = await this.clients.get(ports.server)!;
    if (client.socket.destroyed) throw new Error(`the ${role} has closed the connection for ${method}`);
    const common = { Datacenter: 'dc1', Token: token };
    const request = { ...common, ...members };
    const sent = 'sealed' in members ? (members as SealedRequest).sealed(common) : request;
    const { error, body: result } = await client.call(method, sent);
    const body = error || JSON.stringify(result, (_, value) => (typeof value === 'bigint' ? String(value) : value));
    return {
      status: STATUS_OF_ERRORS.find(([words]) => words.test(error || refusalIn(result)))?.[1] ?? 500,
      headers: {},
      body,
      bytes: Buffer.from(body),
      replay: () => `Consul's RPC ${method} ${JSON.stringify(request).slice(0, 400)} # ${role}`,
    };
  }

  /** Returns the snapshot of a stream of instances, from which Consul's agents serve health reads. */
  async subscribe(grpc: GrpcConnections, agent: Agent, request: object): Promise<Response> {
    const { ports, tls } = agent;
    if (!this.bridges.has(ports.server))
      this.bridges.set(ports.server, grpcBridge(ports.server, { ...tls, servername }));
    const { address } = await this.bridges.get(ports.server)!;
    const call = grpc.open(agent, 'subscribe.StateChangeSubscription/Subscribe', {}, address).write(request);
    for (let event = await call.next(); event && !event.EndOfSnapshot;) event = await call.next();
    return call.finish();
  }

  async close(): Promise<void> {
    for (const bridge of this.bridges.values()) (await bridge).close();
    for (const client of this.clients.values()) (await client).close();
  }
}
