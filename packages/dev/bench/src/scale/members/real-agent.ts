import { setTimeout as pause } from 'node:timers/promises';
import { type AgentProcess, eventually } from '@tribune/testkit';
import { Api } from '../api';
import {
  APP_TOKEN,
  changeIn,
  DATABASE,
  hasSession,
  instanceOf,
  nodeOf,
  portsOf,
  SESSION_TTL,
  upstreamsOf,
  type Plan,
} from '../plan';
import { securedAgent } from '../secured-agent';
import { HeldSession } from './held-session';
import type { Member } from './member';

const RETRY_MS = 200;

/** A client agent in a process of its own, with the work of a virtual one. It shows how true to life the virtual ones are. */
export class RealAgent implements Member {
  change = 0;
  private readonly process: AgentProcess;
  private readonly api: Api;
  private readonly session = new HeldSession();
  private version = 1;
  private isSynced = false;

  constructor(
    private readonly plan: Plan,
    private readonly member: number,
  ) {
    const host = `127.1.${member >> 7}.${1 + (member & 127)}`;
    this.process = securedAgent(plan, nodeOf(plan, member), host);
    this.api = new Api([host], portsOf(plan).http, APP_TOKEN);
  }

  get isReady(): boolean {
    return this.isSynced && (!hasSession(this.member) || this.session.id !== undefined);
  }

  get lostSessions(): number {
    return this.session.losses;
  }

  async start(): Promise<void> {
    const { plan, member } = this;
    this.process.start();
    await this.api.read('/acl/token/self');
    for (let place = 0; place < plan.instancesPerAgent; place++)
      await this.api.write('PUT', '/agent/service/register', instanceOf(plan, member, place));
    if (hasSession(member))
      void this.session.keep({ create: () => this.createSession(), renew: (id) => this.renewSession(id) });
    void this.noticeSync();
  }

  watch(): void {
    for (const service of upstreamsOf(this.plan, this.member)) void this.follow(service);
  }

  async deploy(): Promise<void> {
    const { plan, member, api } = this;
    const old = instanceOf(plan, member, 0, this.version++).ID;
    this.isSynced = false;
    await api.write('PUT', '/agent/service/register', instanceOf(plan, member, 0, this.version));
    await api.write('PUT', `/agent/service/deregister/${old}`);
    void this.noticeSync();
  }

  private async noticeSync(): Promise<void> {
    const { plan, member, api, process } = this;
    const newest = instanceOf(plan, member, 0, this.version).ID;
    const hasAll = async (): Promise<boolean> => {
      const node = await api.read<{ Services: object } | null>(`/catalog/node/${process.name}?stale`);
      const ids = Object.keys(node?.Services ?? {});
      return ids.length === plan.instancesPerAgent && ids.includes(newest);
    };
    this.isSynced = await eventually(`the instances of ${process.name}`, hasAll, {
      pauseMs: RETRY_MS,
      timeoutMs: Infinity,
    });
  }

  private async follow(service: string): Promise<never> {
    for (let index = '0'; ;) {
      const reply = await this.api.send('GET', `/health/service/${service}?stale&index=${index}`);
      if (reply.status !== 200) await pause(RETRY_MS);
      else index = reply.index;
      if (service === DATABASE) this.change = Math.max(this.change, changeIn(reply.body));
    }
  }

  private async createSession(): Promise<string | undefined> {
    const { status, body } = await this.api.send('PUT', '/session/create', { Name: 'lock', TTL: SESSION_TTL });
    return status === 200 ? (JSON.parse(body) as { ID: string }).ID : undefined;
  }

  private async renewSession(id: string): Promise<'renewed' | 'unknown' | 'failed'> {
    const { status } = await this.api.send('PUT', `/session/renew/${id}`);
    return status === 200 ? 'renewed' : status === 404 ? 'unknown' : 'failed';
  }
}
