import type { ApiPath } from '../api/types';
import { TribuneError } from '../errors';
import type { Settings } from '../settings';
import { withDeadline } from '../transport/deadline';
import { SUPERSEDED } from '../transport/renewal';
import { isLoopback, Rotation } from '../transport/rotation';
import { Answer } from './answer';
import { disconnection, refusal } from './failure';
import { Heartbeat } from './heartbeat';
import { queryOf, type Request } from './request';
import { Slots } from './slots';

/**
 * At the same time, without renewals and requests that wait for a change. More would not be faster, and agents refuse more than
 * 200 connections from one machine.
 */
const REQUESTS_MAX = 64;

interface Agent {
  readonly address: string;
  readonly heartbeat: Heartbeat | undefined;
}

/** Sends each request to one of several addresses. The one that answered last is asked first. */
export class Requests {
  private readonly agents: Rotation<Agent>;
  private readonly slots = new Slots(REQUESTS_MAX);

  constructor(readonly settings: Settings) {
    // Many processes share the limit of connections at a local agent, and have no other agent to go to.
    const [first, second] = settings.addresses;
    const isLocal = second === undefined && isLoopback(new URL(first!).host);
    const agentAt = (address: string): Agent => ({
      address,
      heartbeat: isLocal ? undefined : this.heartbeatAt(address),
    });
    this.agents = new Rotation(settings.addresses.map(agentAt));
  }

  /** If the request fails, the next one goes to another address. */
  async send(path: ApiPath, request: Request = {}): Promise<Answer> {
    if (request.waitMs || request.copy !== undefined) return this.ask(path, request);
    await this.enter(request.signal);
    try {
      return await this.ask(path, request);
    } finally {
      this.slots.leave();
    }
  }

  private heartbeatAt(address: string): Heartbeat {
    return new Heartbeat(
      (path, request, signal) => this.exchange(`${address}${path}`, request, signal),
      () => this.agents.inTurn.flatMap((other) => (other.address === address ? [] : (other.heartbeat ?? []))),
    );
  }

  private async enter(outer: AbortSignal | undefined): Promise<void> {
    try {
      await withDeadline(this.settings.timeoutMs, outer, (signal) => this.slots.enter(signal));
    } catch {
      outer?.throwIfAborted();
      throw new TribuneError('BUSY', `The request was not sent: ${REQUESTS_MAX} others are in progress`);
    }
  }

  private async ask(path: ApiPath, request: Request): Promise<Answer> {
    const agent = this.agents.after(request.copy ?? 0);
    try {
      const answer = await this.askAt(agent, path, request);
      if (request.copy) this.agents.prefer(agent);
      return answer;
    } catch (error) {
      const { status = 0 } = error as TribuneError;
      if (error !== SUPERSEDED && (status === 0 || status >= 500)) this.agents.leave(agent);
      throw error;
    }
  }

  private async askAt({ address, heartbeat }: Agent, path: ApiPath, request: Request): Promise<Answer> {
    const { addresses, datacenter: dc, namespace: ns, partition, timeoutMs } = this.settings;
    const { query, waitMs, signal: outer, accepts = [] } = request;
    const url = `${address}${path}${queryOf({ dc, ns, partition, ...query, wait: waitMs && `${waitMs}ms` })}`;
    // An address that does not answer leaves time for the others.
    const limitMs = timeoutMs / addresses.length + longestWaitMs(request);
    const answer = await withDeadline(limitMs, outer, (signal) => {
      const exchanged = this.exchange(url, request, signal);
      return waitMs && heartbeat ? heartbeat.guard(exchanged) : exchanged;
    }).catch((error: unknown) => {
      outer?.throwIfAborted();
      throw disconnection(address, error);
    });
    if (answer.status < 300 || accepts.includes(answer.status)) return answer;
    throw refusal(answer);
  }

  private async exchange(url: string, request: Request, signal: AbortSignal): Promise<Answer> {
    const { token, fetch: pooled, fetchOnNewConnection } = this.settings;
    const { method = 'GET', body, copy, needsNewConnection, closesConnection } = request;
    const fetch = copy || needsNewConnection ? fetchOnNewConnection : pooled;
    const headers: Record<string, string> = token ? { 'X-Consul-Token': token } : {};
    if (closesConnection) headers.Connection = 'close';
    const response = await fetch(url, { method, headers, body, signal, redirect: 'manual' });
    return new Answer(response.status, response.headers, new Uint8Array(await response.arrayBuffer()));
  }
}

/** Servers add up to a sixteenth, so that not all clients return at once. */
const longestWaitMs = ({ waitMs = 0 }: Request): number => (waitMs * 17) / 16;
