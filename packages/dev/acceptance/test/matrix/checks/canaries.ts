import { networkInterfaces } from 'node:os';
import { headersOf } from '../fixture/callers';
import type { Subject } from '../fixture/subject';
import type { Tenant } from '../fixture/tenants';
import type { World } from '../fixture/world';
import { HttpConnections, type Framing } from '../transports/http';
import type { Agent, Response } from '../transports/messages';
import type { Report } from './report';

/** All clients with a loopback address count as the agent's machine. One that connects from this address counts as another machine. */
export const OWN_ADDRESS = Object.values(networkInterfaces())
  .flat()
  .find((one) => one?.family === 'IPv4' && !one.address.startsWith('127.'))?.address;

/** More than this many identical queries for a key share one request to a server, even without `?dc=`. */
const CROWD = 17;

/** Clients with one token and different addresses, which read one key. */
class Rollout {
  readonly clients: readonly HttpConnections[];
  private readonly subject: Subject;

  constructor(
    private readonly world: World,
    private readonly tenant: Tenant,
    private readonly agent: Agent,
    addresses: readonly string[],
  ) {
    this.clients = addresses.map((address) => new HttpConnections(address));
    this.subject = world.newSubject(tenant, agent);
  }

  async begin(percent: number): Promise<void> {
    const { subject } = this;
    await subject.manage(`PUT /v1/kv/${subject.name}`, 'stable');
    await subject.manage(`PUT /v1/key-change/withdraw/${subject.name}`);
    await subject.manage(`PUT /v1/key-change/propose/${subject.name}?first=${percent}%25`, 'canary');
  }

  read(client: HttpConnections, query = '', framing?: Framing): Promise<Response> {
    const headers = headersOf(this.world.of(this.tenant).team);
    return client.send(
      this.agent,
      { method: 'GET', target: `/v1/kv/${this.subject.name}?raw${query}`, headers },
      framing,
    );
  }

  /** Searches for a share that includes some of the clients, or else the smallest one that includes all. */
  async divide(): Promise<readonly Response[]> {
    for (let [low, high] = [0, 99]; ;) {
      const percent = Math.ceil((low + high) / 2);
      await this.begin(percent);
      const responses = await Promise.all(this.clients.map((client) => this.read(client)));
      const canaries = responses.filter(({ body }) => body === 'canary').length;
      if (low === high || (canaries > 0 && canaries < responses.length)) return responses;
      [low, high] = canaries === 0 ? [percent, high] : [low, percent - 1];
    }
  }
}

/** Each client gets its own value of a percentage canary on every path, also while others with the same token wait for the same key. */
export async function checkCanaries(
  world: World,
  report: Report,
  tenant: Tenant,
  addresses: readonly string[],
): Promise<void> {
  for (const agent of world.cluster.agents) {
    const rollout = new Rollout(world, tenant, agent, addresses);
    const own = await rollout.divide();
    await world.cluster.settle();
    const blocking = `&index=${Math.max(...own.map(({ headers }) => Number(headers['x-consul-index'])))}&wait=200ms`;
    const paths: readonly (readonly [query: string, copies: number, framing?: Framing])[] = [
      ...['', '', '&stale', '&cached', '&dc=dc1'].map((query) => [query, 1] as const),
      ['', 1, 'HTTP/2'],
      [`${blocking}&dc=dc1`, 2],
      [blocking, CROWD],
    ];
    for (const [query, copies, framing] of paths)
      await Promise.all(
        rollout.clients.flatMap((client, at) =>
          Array.from({ length: copies }, async () => {
            const response = await rollout.read(client, query, framing);
            if (response.body !== own[at]!.body)
              report.add(
                'GET /v1/kv/{key}',
                "a client gets another's canary value",
                addresses[at]!,
                own[at]!,
                response,
              );
          }),
        ),
      );
    for (const client of rollout.clients) client.close();
  }
}
