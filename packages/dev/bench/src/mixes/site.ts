import { Resolver } from 'node:dns/promises';
import { EventEmitter, on } from 'node:events';
import { setTimeout as pause } from 'node:timers/promises';
import { eventually } from '@tribune/testkit';
import { Api } from '../scale/api';
import { WATCHED } from './kinds';
import { teamOf } from './population';

const WAKE_UP_MS_MAX = 10_000;
const RETRY_MS = 1_000;

interface SiteAgent {
  readonly name: string;
  readonly address?: string;
  readonly httpPort: number;
  readonly dnsPort: number;
  /** Failed blocking queries and unanswered DNS queries are repeated. */
  readonly mayRestart?: boolean;
}

/** The applications on one client agent. */
export class Site {
  readonly resolver: Resolver;
  /** Each team has a client that keeps its connections, and one that does not. */
  readonly clients: readonly { readonly lasting: Api; readonly brief: Api }[];
  session = '';
  /** Emits the body of each response to a blocking query, under its path. */
  private readonly changes = new EventEmitter().setMaxListeners(0);

  constructor(
    private readonly agent: SiteAgent,
    tokens: readonly string[],
  ) {
    const { address = '127.0.0.1' } = agent;
    const apiOf = (token: string, keepAlive: boolean): Api => new Api([address], agent.httpPort, token, keepAlive);
    this.clients = tokens.map((token) => ({ lasting: apiOf(token, true), brief: apiOf(token, false) }));
    this.resolver = new Resolver({ tries: agent.mayRestart ? 4 : 1 });
    this.resolver.setServers([`${address}:${agent.dnsPort}`]);
  }

  async start(): Promise<void> {
    const Check = { TTL: '24h', Status: 'passing' };
    for (const [number, { lasting: api }] of this.clients.entries()) {
      await api.read('/acl/token/self');
      await api.write('PUT', '/agent/service/register', { Name: `${teamOf(number)}-local`, Port: 80, Check });
      for (const path of Object.values(WATCHED)) void this.follow(api, path.replace('{team}', teamOf(number)));
    }
    void this.follow(this.clients[0]!.lasting, '/catalog/services?stale');
    await this.createSession();
  }

  async createSession(): Promise<void> {
    const { lasting: api } = this.clients[0]!;
    // A session needs the node and its check.
    const create = (): Promise<{ ID: string }> => api.write('PUT', '/session/create', { TTL: '24h' });
    this.session = (await eventually(`a session on ${this.agent.name}`, create)).ID;
  }

  /** Resolves when a response has this numbered mark, or a later one that has replaced it. */
  async sees(path: string, number: number): Promise<void> {
    for await (const [body] of on(this.changes, path, { signal: AbortSignal.timeout(WAKE_UP_MS_MAX) }))
      if (
        String(body)
          .match(/(?<=mark-)\d+/g)
          ?.some((seen) => Number(seen) >= number)
      )
        return;
  }

  private async follow(api: Api, path: string): Promise<void> {
    for (; ; await pause(RETRY_MS)) {
      let reply = await api.send('GET', path);
      for (; reply.status === 200; reply = await api.send('GET', `${path}&index=${reply.index}`))
        this.changes.emit(path, reply.body);
      if (!this.agent.mayRestart) return;
    }
  }
}
