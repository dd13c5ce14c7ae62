import { createHealthRunner, type HealthRunner } from '@tribune/health-runner';
import { SERF_HEALTH_CHECK_ID, serviceDefinitionFromJson, type ServiceDefinition } from '@tribune/model';
import {
  joinHostPort,
  Metrics,
  shuffle,
  silentLogger,
  systemClock,
  systemRandom,
  type Security,
} from '@tribune/platform';
import { connectState, ownChange, type StateApi } from '@tribune/protocol';
import { createReplica, type FeedView } from '@tribune/replica';
import { encodeCommand, outcomeOf } from '@tribune/state-store';
import { setTimeout as pause } from 'node:timers/promises';
import { decodedNames, inDefaultTenant } from '@tribune/tenancy';
import {
  APP_TOKEN,
  changeIn,
  DATABASE,
  hasSession,
  instanceOf,
  nodeOf,
  portsOf,
  secretOf,
  SERVERS,
  SESSION_TTL,
  upstreamsOf,
  type Plan,
} from '../plan';
import { localNodeOf } from '../seed';
import { HeldSession } from './held-session';
import type { Member } from './member';
import { withoutUnreadRows } from './unread-rows';

const RETRY_MS = 200;

/**
 * The parts of a client agent that talk to servers, made of the production classes: its own connection, its feed, anti-entropy, and
 * the subscriptions and the session of an application. Its gossip is that of the `VirtualPool`.
 */
export class VirtualAgent implements Member {
  private readonly node: string;
  private readonly state: StateApi;
  private readonly view: FeedView;
  private readonly runner: HealthRunner;
  private readonly session = new HeldSession();
  private version = 1;
  private isSynced = false;
  private missingSubscriptions = 0;

  constructor(
    private readonly plan: Plan,
    private readonly member: number,
    security: Security,
  ) {
    const node = (this.node = nodeOf(plan, member));
    const ports = { clock: systemClock, random: systemRandom, logger: silentLogger, metrics: new Metrics() };
    const servers = shuffle(
      SERVERS.map((host) => joinHostPort(host, portsOf(plan).server)),
      systemRandom,
    );
    const agentCount = (): number => plan.members;
    const state = (this.state = connectState({ ...ports, servers: () => servers, security, agentCount }));
    // An application repeats its blocking query after each change, and each query needs a fence.
    const feed: StateApi['feed'] = (signal) =>
      withoutUnreadRows(state.feed(signal, secretOf(node)), () => this.view.deferFence?.());
    this.view = createReplica(
      { topics: 'on-demand', tokens: { defaultPolicy: 'deny', offlineMs: Infinity } },
      { ...ports, agentCount, state: { feed } },
    );
    this.runner = createHealthRunner(
      {
        node: localNodeOf(plan, member),
        services: Array.from({ length: plan.instancesPerAgent }, (_, place) => this.definition(place)),
        syncWaitMs: 0,
      },
      {
        ...ports,
        state,
        view: this.view,
        isViewPartial: () => true,
        tokens: { secretOf: (name) => (name === 'agent' ? secretOf(node) : '') },
      },
    );
  }

  get isReady(): boolean {
    const { plan, member, node } = this;
    const { services } = this.view.tables;
    this.isSynced ||=
      services.get(inDefaultTenant(node), inDefaultTenant(instanceOf(plan, member, 0, this.version).ID)) !==
        undefined && services.onNode(inDefaultTenant(node)).length === plan.instancesPerAgent;
    const holdsSession = !hasSession(member) || this.session.id !== undefined;
    return this.isSynced && holdsSession && this.missingSubscriptions === 0;
  }

  get change(): number {
    return changeIn(this.view.tables.services.named(inDefaultTenant(DATABASE))[0]?.address ?? '');
  }

  get lostSessions(): number {
    return this.session.losses;
  }

  async start(): Promise<void> {
    await this.view.start();
    await this.runner.start();
    await this.view.whenReady();
    if (hasSession(this.member))
      void this.session.keep({ create: () => this.createSession(), renew: (id) => this.renewSession(id) });
  }

  watch(): void {
    for (const service of upstreamsOf(this.plan, this.member)) void this.follow(service);
  }

  async deploy(): Promise<void> {
    const old = instanceOf(this.plan, this.member, 0, this.version++).ID;
    this.isSynced = false;
    await this.runner.registerService(this.definition(0), { replaceExistingChecks: false });
    await this.runner.deregisterService(inDefaultTenant(old));
  }

  private definition(place: number): ServiceDefinition {
    const { definition } = serviceDefinitionFromJson(instanceOf(this.plan, this.member, place, this.version));
    return decodedNames({ ...definition, token: APP_TOKEN });
  }

  /** Keeps the subscription that a blocking query for the health of a service holds. */
  private async follow(service: string): Promise<never> {
    const applicant = { token: APP_TOKEN, origin: { node: this.node, address: '127.0.0.1' } };
    this.missingSubscriptions++;
    for (; ; await pause(RETRY_MS)) {
      const permit = await this.view.permits!.get(
        applicant,
        { kind: 'service', service: inDefaultTenant(service) },
        'held',
      );
      if (!permit?.isCurrent) continue;
      this.missingSubscriptions--;
      await new Promise<void>((ended) => permit.hold(ended));
      this.missingSubscriptions++;
    }
  }

  private async createSession(): Promise<string | undefined> {
    const { node } = this;
    const session = {
      id: systemRandom.uuid(),
      name: 'lock',
      node,
      lockDelayNs: 15e9,
      behavior: 'release' as const,
      ttl: SESSION_TTL,
      nodeChecks: [SERF_HEALTH_CHECK_ID],
      serviceChecks: null,
    };
    const result = await this.state.propose(
      encodeCommand({ type: 'session-create', session: decodedNames(session) }),
      APP_TOKEN,
      ownChange(node),
    );
    return result.kind === 'applied' && outcomeOf(result).kind !== 'error' ? session.id : undefined;
  }

  private async renewSession(id: string): Promise<'renewed' | 'unknown' | 'failed'> {
    const outcome = await this.state.renewSession(id, APP_TOKEN).catch(() => 'noLeader' as const);
    return outcome === 'noLeader' ? 'failed' : outcome;
  }
}
