import { setMaxListeners } from 'node:events';
import type { Timeline } from '../../machine/timeline';
import type { Agent, Deployment } from '../deployment';
import type { Clients, Request, Response } from '../clients';
import type { History, Subject } from '../history';
import { NAMESPACE, TOKENS } from '../settings';

const AVOIDED_MS = 30_000;
const NAMED_NAMESPACE = new RegExp(`${NAMESPACE}(/|\\.ns\\.)?`, 'g');

/** What the applications of one run share. */
export class Workload {
  readonly timeline: Timeline;
  readonly clients: Clients;
  /** The tokens that are deleted during the run, as long as applications still use them. */
  readonly temporaryTokens: string[] = [];
  /** The last write of each subject. */
  readonly writing = new Map<Subject, Promise<unknown>>();
  /** When a write of a subject last failed at each agent. */
  readonly failedMs = new Map<Agent, number>();
  private restsUntilMs = 0;
  private readonly ending = new AbortController();

  constructor(
    readonly cluster: Deployment,
    readonly history: History,
  ) {
    ({ timeline: this.timeline, clients: this.clients } = cluster);
    setMaxListeners(0, this.ending.signal);
  }

  get nowMs(): number {
    return this.timeline.nowMs;
  }

  get ended(): AbortSignal {
    return this.ending.signal;
  }

  end(): void {
    this.history.endMs = this.nowMs;
    this.ending.abort();
  }

  /** Begins no further steps for a while. Subscriptions that are open stay so. */
  rest(spanMs: number): Promise<void> {
    this.restsUntilMs = this.nowMs + spanMs;
    return this.timeline.sleep(spanMs);
  }

  /** Repeats a step until the end, with random pauses of this mean. */
  async repeat(pauseMs: number, step: () => Promise<unknown>): Promise<void> {
    while (!this.ended.aborted) {
      await step();
      const restMs = Math.max(0, this.restsUntilMs - this.nowMs);
      await this.timeline.sleep(restMs + this.timeline.between(0, 2 * pauseMs));
    }
  }

  /** Most applications talk to a client agent. */
  anyAgent(): Agent {
    const { agents, clientAgents } = this.cluster;
    return this.timeline.pick([...agents, ...clientAgents]);
  }

  /** Like a load balancer, this avoids agents that have lately failed. Changes then go on while some agents are cut off. */
  workingAgent(): Agent {
    const hasFailed = (agent: Agent): boolean => this.nowMs < (this.failedMs.get(agent) ?? -Infinity) + AVOIDED_MS;
    const agent = this.anyAgent();
    const others = this.cluster.agents.filter((one) => !hasFailed(one));
    return hasFailed(agent) && others.length > 0 ? this.timeline.pick(others) : agent;
  }

  /** Mostly the applications' token, but also one that will be or has been deleted, or one of another namespace. */
  anyToken(): string {
    const { application, stranger } = TOKENS;
    const other = this.cluster.hasTenants ? stranger : application;
    return this.timeline.pick([application, application, application, other, ...this.temporaryTokens]);
  }

  /** Removes the applications' namespace from a path or a DNS name if the cluster has no tenants. */
  scoped(text: string): string {
    return this.cluster.hasTenants ? text : text.replaceAll(NAMED_NAMESPACE, '');
  }

  /** Records how long a write that has just been sent takes to end. */
  async timeWrite<T>({ name: agent }: Agent, request: string, outcome: Promise<T>): Promise<T> {
    const sentMs = this.nowMs;
    const result = await outcome;
    this.history.writeRequests.push({ request, agent, sentMs, receivedMs: this.nowMs });
    return result;
  }

  /** Sends a request, by default with the applications' token, and records that token's failures and the indexes of its default reads. */
  async http(agent: Agent, request: Omit<Request, 'token'> & Partial<Request>): Promise<Response> {
    const { method = 'GET', path, token = TOKENS.application } = request;
    const sentMs = this.nowMs;
    const sent = this.clients.http(agent, { ...request, path: this.scoped(path), token });
    const isTimed = method !== 'GET' && path !== '/snapshot';
    const response = await (isTimed ? this.timeWrite(agent, `${method} ${path}`, sent) : sent);
    const { status, index, text } = response;
    this.timeline.record(`${method} ${path} ${status} ${index} ${text}`);
    if (token !== TOKENS.application || request.signal?.aborted) return response;
    if (status !== 200 && status !== 404) {
      this.history.failures.push({ request: `${method} ${path}`, agent: agent.name, sentMs, status, text });
    } else if (method === 'GET' && index !== undefined && !/stale|cached/.test(path)) {
      const plain = path.replace(/[?&]index=.*/, '');
      this.history.indexes.push({ path: plain, agent: agent.name, sentMs, receivedMs: this.nowMs, index });
    }
    return response;
  }
}
