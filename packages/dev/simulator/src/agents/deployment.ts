import { eventually, PermanentError } from '@tribune/testkit';
import type { Timeline } from '../machine/timeline';
import type { Clients, Request, Response } from './clients';
import type { Resources } from './history';
import { NAMESPACE, TOKENS } from './settings';

const RETRY_MS = 500;
const PATIENCE_MS = 600_000;

/** An agent as its applications and operators know it, be it simulated or a real process. */
export interface Agent {
  readonly name: string;
  readonly isServer: boolean;
  readonly address: string;
  /** If its components run apart, the API has another address, and another program serves DNS. */
  readonly apiAddress?: string;
  readonly gateway?: Agent;
  readonly ports: { readonly http: number; readonly grpc: number; readonly dns: number };
  /** Aborts when the current process ends. */
  readonly exited: AbortSignal;
  /** Why it has ended when nothing told it to. */
  readonly failures: readonly string[];
  /** The ID on its present disk, if it has one yet. */
  readonly nodeId: string | undefined;
  readonly resources: Resources;
}

/** The agents that the workloads use, and their time. */
export abstract class Deployment<A extends Agent = Agent> {
  abstract readonly agents: readonly A[];
  abstract readonly clients: Clients;
  /** The health checks of the agents' services ask here, and always succeed. */
  abstract readonly checkUrl: string;
  /** The true time of day. */
  abstract readonly wallMs: number;
  operatorToken: string = TOKENS.operator;
  /** Client agents keep answering during an outage. Some settings give that up. */
  servesStoredAnswers = true;
  /** Some agents may run 0.6.0, whose checks skip their thresholds at first, and forget their state in a registration. */
  hasFormerChecks = false;

  constructor(
    readonly timeline: Timeline,
    readonly hasAcls = true,
    readonly datacenter = 'dc1',
    readonly hasTenants = hasAcls,
  ) {}

  /** The namespace of the applications. It is empty without tenants. */
  get namespace(): string {
    return this.hasTenants ? NAMESPACE : '';
  }

  get servers(): readonly A[] {
    return this.agents.filter(({ isServer }) => isServer);
  }

  get clientAgents(): readonly A[] {
    return this.agents.filter(({ isServer }) => !isServer);
  }

  /** Sends a request such as `PUT /kv/a` once, with the operator's token. */
  ask(agent: Agent, line: string, body?: Request['body']): Promise<Response> {
    const [method, path] = line.split(' ') as [string, string];
    return this.clients.http(agent, { method, path, body, token: this.operatorToken });
  }

  /** The same for a request that must succeed. Returns its parsed response. */
  async json<T>(agent: Agent, line: string, body?: Request['body']): Promise<T> {
    const { status, text } = await this.ask(agent, line, body);
    if (status !== 200) throw new Error(`${line} at ${agent.name}: ${status} ${text}`);
    return (text === '' ? undefined : JSON.parse(text)) as T;
  }

  /** Sends a request, to any agent unless one is given, until it succeeds. It must therefore be idempotent. */
  async insist(request: Request, agent?: Agent): Promise<Response> {
    const endMs = this.timeline.nowMs + PATIENCE_MS;
    for (;;) {
      const response = await this.clients.http(agent ?? this.timeline.pick(this.agents), request);
      if (response.status === 200) return response;
      const isHopeless = this.timeline.nowMs > endMs || this.agents.some(({ failures }) => failures.length > 0);
      if (isHopeless) throw new Error(`${request.path} keeps failing: ${response.status} ${response.text}`);
      await this.timeline.sleep(RETRY_MS);
    }
  }

  /** Resolves when `holds` does, which is asked ten times a second. An error of `holds` ends the wait. */
  async until(what: string, holds: () => boolean | Promise<boolean>, limitMs = 60_000): Promise<void> {
    const probe = async (): Promise<boolean> => {
      try {
        return Boolean(await holds());
      } catch (error) {
        throw new PermanentError(String(error), { cause: error });
      }
    };
    await eventually(what, probe, { time: this.timeline, pauseMs: 100, timeoutMs: limitMs });
  }
}
