import { EventEmitter, setMaxListeners } from 'node:events';
import type { Timeline } from '../../machine/timeline';
import type { Request, Response } from '../clients';
import type { Agent, Deployment } from '../deployment';
import { TOKENS } from '../settings';
import type { Host } from './host';
import { AnswerChecker, Disturbances, Fact, type InstanceModel, type NodeModel, type Span } from './model';

const RETRY_MS = 1_000;
const POLL_MS = 250;

export interface Write {
  /** Such as `PUT /kv/a`. */
  readonly line: string;
  readonly body?: Request['body'];
  /** @default the applications' token */
  readonly token?: string;
  /** The agent whose own state it changes. Other writes go to the servers, through any agent. */
  readonly agent?: Agent | undefined;
}

/** What the applications, operators and readers of one run share: the cluster, and the model of what is true. */
export class World {
  readonly timeline: Timeline;
  readonly disturbances = new Disturbances();
  readonly instances: InstanceModel[] = [];
  readonly checker = new AnswerChecker(this.disturbances, this.instances);
  /** `crash` names an agent that may have lost the state of its checks. */
  readonly events = new EventEmitter<{ crash: [agent: string] }>().setMaxListeners(0);
  /** The first broken promise, which ends the run. */
  finding: string | undefined;
  /** Returns whether the cluster's settings call for this refusal of a write. */
  mayRefuse: ((response: Response, request: Span) => boolean) | undefined;
  private readonly ending = new AbortController();
  private readonly nodes = new Map<string, NodeModel>();
  private readonly turns = new Map<unknown, number>();
  private writes = 0;
  private freezes = 0;
  private serial = 0;

  /** @param shows only such a finding counts */
  constructor(
    readonly cluster: Deployment,
    readonly host: Host,
    private readonly shows = /^/,
  ) {
    this.timeline = cluster.timeline;
    setMaxListeners(0, this.ended);
  }

  get nowMs(): number {
    return this.timeline.nowMs;
  }

  get ended(): AbortSignal {
    return this.ending.signal;
  }

  end(): void {
    this.ending.abort();
  }

  since(fromMs = this.nowMs): Span {
    return { fromMs, toMs: this.nowMs };
  }

  nextNumber(): number {
    return ++this.serial;
  }

  /** Takes the choices in turn, from a random one on, so that even a short run has them all. */
  rotate<T>(choices: readonly T[]): T {
    const turn = this.turns.get(choices) ?? this.timeline.random.integer(choices.length);
    this.turns.set(choices, turn + 1);
    return choices[turn % choices.length]!;
  }

  node(name: string): NodeModel {
    const { disturbances, nodes, cluster } = this;
    const agent = cluster.agents.find((one) => one.name === name)?.name;
    const state: NodeModel['state'] = new Fact<'alive' | 'failed' | 'absent'>(disturbances, 'alive');
    if (!nodes.has(name)) nodes.set(name, { name, agent, state, isDrained: new Fact(disturbances, false) });
    return nodes.get(name)!;
  }

  report(findings: Iterable<string>): void {
    const first = [...findings].find((finding) => this.shows.test(finding));
    if (first !== undefined) this.endWith(first);
  }

  private endWith(finding: string): void {
    if (this.ended.aborted) return;
    this.finding = `${finding}, at ${(this.nowMs / 1000).toFixed(3)} s`;
    this.end();
  }

  /** Runs an activity in the background. It stops at its first pause after the end. */
  spawn(activity: () => Promise<unknown>): void {
    activity().catch((error: unknown) => this.endWith(String(error)));
  }

  repeat(step: () => Promise<unknown>): void {
    this.spawn(async () => {
      while (!this.ended.aborted) await step();
    });
  }

  /** Never resolves after the end. */
  pause(minMs: number, maxMs = minMs): Promise<void> {
    const delayMs = this.timeline.between(minMs, maxMs);
    return new Promise((resolve) => this.timeline.after(delayMs, () => this.ended.aborted || resolve()));
  }

  /** Waits for a condition of the model, and returns whether it has come true in time. */
  async until(holds: () => boolean, limitMs = Infinity): Promise<boolean> {
    for (const endMs = this.nowMs + limitMs; !holds() && this.nowMs < endMs;) await this.pause(POLL_MS);
    return holds();
  }

  /** Any agent but one that has a fault of its own. */
  anyAgent(): Agent {
    const { agents, clientAgents } = this.cluster;
    const struck = this.disturbances.all.filter(({ toMs }) => toMs > this.nowMs).map(({ agent }) => agent);
    return this.timeline.pick([...agents, ...clientAgents].filter(({ name }) => !struck.includes(name)));
  }

  send({ line, body, token = TOKENS.application, agent = this.anyAgent() }: Write): Promise<Response> {
    const [method, path] = line.split(' ') as [string, string];
    return this.cluster.clients.http(agent, { method, path, body, token });
  }

  /** Repeats a write until it succeeds or its object is gone. Only a disturbance excuses a failure. */
  async insist(write: Write): Promise<Response> {
    for (; ; await this.pause(RETRY_MS)) {
      const { line, agent = this.anyAgent() } = write;
      const sentMs = this.nowMs;
      const response = await this.send({ ...write, agent });
      this.timeline.log('world', `${line} at ${agent.name}: ${response.status}`);
      if (response.status === 200 || response.status === 404) return response;
      if (this.mayRefuse?.(response, this.since(sentMs))) continue;
      const reader = { via: line, agent: agent.name, consistency: 'default' } as const;
      this.report(this.checker.checkFailure(reader, this.since(sentMs), `${response.status} ${response.text}`));
    }
  }

  /** Gives a fact the value that `act` brings about. */
  async change<T, R>(fact: Fact<T>, value: T, act: () => Promise<R>, withinMs?: number): Promise<R> {
    const change = fact.add({ values: [value], fromMs: this.nowMs, withinMs });
    const result = await act();
    fact.confirm(change, this.nowMs);
    return result;
  }

  /** Changes a fact with one write to the servers. */
  write<T>(fact: Fact<T>, value: T, write: Write): Promise<Response> {
    return this.atServers(() => this.change(fact, value, () => this.insist(write)));
  }

  /** Runs writes to the servers outside of any freeze. */
  async atServers<T>(act: () => Promise<T>): Promise<T> {
    while (this.freezes > 0) await this.pause(POLL_MS);
    this.writes++;
    return act().finally(() => this.writes--);
  }

  /**
   * Holds back the writes to the servers during a fault, so that none takes effect at an unknown time, or is undone by a
   * restore. Applications go on failing, renewing, and registering at their agents.
   */
  async freeze<T>(meanwhile: () => Promise<T>): Promise<T> {
    this.freezes++;
    await this.until(() => this.writes === 0);
    return meanwhile().finally(() => this.freezes--);
  }
}
