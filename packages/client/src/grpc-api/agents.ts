import { setMaxListeners } from 'node:events';
import { type Client, connectivityState, type ServiceError, status } from '@grpc/grpc-js';
import { TribuneError } from '../errors';
import { Backoff } from '../transport/backoff';
import { AgentChannel } from './agent-channel';
import type { Endpoint } from './settings';

const LONGEST_PAUSE_MS = 1_000;

/** These statuses say that the agent or the connection has failed, and not the request. */
const INTERRUPTIONS: ReadonlySet<unknown> = new Set([
  status.UNAVAILABLE,
  status.UNKNOWN,
  status.CANCELLED,
  status.INTERNAL,
]);

export const isInterruption = (error: unknown): boolean => {
  const { code, details } = error as ServiceError;
  return INTERRUPTIONS.has(code) && (code !== status.INTERNAL || /RST_STREAM|Write error/.test(details));
};

/** The connections to the agents. All calls use one of them until it fails, and then the next. */
export class Agents {
  private readonly channels: readonly AgentChannel[];
  private readonly closing = new AbortController();
  private position = 0;

  constructor(
    endpoints: readonly Endpoint[],
    readonly onWarning: (error: Error) => void = () => undefined,
  ) {
    this.channels = endpoints.map((endpoint) => new AgentChannel(endpoint, onWarning));
    setMaxListeners(0, this.closed);
  }

  get count(): number {
    return this.channels.length;
  }

  get closed(): AbortSignal {
    return this.closing.signal;
  }

  get current(): Client {
    return this.channels[this.position]!.client;
  }

  /** Without a choice of agents or of TLS, a call need not wait for `choose`. */
  get hasChoice(): boolean {
    return this.count > 1 || !this.channels[0]!.isDecided;
  }

  /** Returns the next agent that accepts a connection. If none does, it returns one whose calls will say why. */
  async choose(signal?: AbortSignal): Promise<Client> {
    let refusing: Client | undefined;
    for (let left = this.count; this.hasChoice && left > 0 && !signal?.aborted; left--) {
      const channel = this.channels[this.position]!;
      const state = await channel.connect(signal);
      const { client } = channel;
      if (state === connectivityState.READY) return client;
      if (state === connectivityState.TRANSIENT_FAILURE) refusing = client;
      this.leave(client);
    }
    return refusing ?? this.current;
  }

  leave(client: Client): void {
    if (client === this.current) this.position = (this.position + 1) % this.count;
  }

  close(): void {
    this.closing.abort(new TribuneError('INTERRUPTED', 'The client was closed'));
    for (const channel of this.channels) channel.close();
  }
}

/** The attempts of one stream. It fails if no agent accepts it, but resumes without a limit once one has. */
export class Attempts {
  private readonly ending = new AbortController();
  private readonly backoff = new Backoff(LONGEST_PAUSE_MS);
  private readonly causes: readonly AbortSignal[];
  private left: number;

  constructor(
    private readonly agents: Agents,
    signal: AbortSignal | undefined,
  ) {
    this.left = agents.count;
    this.causes = signal ? [signal, agents.closed] : [agents.closed];
    for (const cause of this.causes) cause.addEventListener('abort', this.end);
    if (this.causes.some(({ aborted }) => aborted)) this.end();
  }

  /** It aborts with the caller's signal, and when the client is closed. */
  get signal(): AbortSignal {
    return this.ending.signal;
  }

  readonly end = (): void => {
    for (const cause of this.causes) cause.removeEventListener('abort', this.end);
    this.ending.abort(this.causes.find(({ aborted }) => aborted)?.reason);
  };

  succeeded(): void {
    this.left = Infinity;
    this.backoff.reset();
  }

  /** From now on, each agent gets only one more attempt. */
  limit(): void {
    this.left = Math.min(this.left, this.agents.count + 1);
  }

  /** Throws the error unless another attempt is to follow. */
  failed(client: Client, error: unknown): void {
    if (this.signal.aborted) return;
    const isBusy = (error as ServiceError).code === status.RESOURCE_EXHAUSTED;
    if (!isBusy && !isInterruption(error)) throw error;
    if (!isBusy) this.agents.leave(client);
    if (--this.left === 0) throw error;
    this.agents.onWarning(error as Error);
  }

  pause(): Promise<void> {
    return this.backoff.pause(this.signal);
  }
}
