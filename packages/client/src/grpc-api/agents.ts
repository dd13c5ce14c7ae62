import { setMaxListeners } from 'node:events';
import { type Client, connectivityState, type ServiceError, status } from '@grpc/grpc-js';
import { TribuneError } from '../errors';
import { Rotation } from '../transport/rotation';
import { AgentChannel } from './agent-channel';
import type { Endpoint } from './settings';

/** These statuses say that the agent or the connection has failed, and not the request. */
const INTERRUPTIONS: ReadonlySet<unknown> = new Set([
  status.UNAVAILABLE,
  status.UNKNOWN,
  status.CANCELLED,
  status.INTERNAL,
  status.DEADLINE_EXCEEDED,
]);

export const isInterruption = (error: unknown): boolean => {
  const { code, details } = error as ServiceError;
  return INTERRUPTIONS.has(code) && (code !== status.INTERNAL || /RST_STREAM|Write error/.test(details));
};

/** The connections to the agents. */
export class Agents {
  private readonly channels: Rotation<AgentChannel>;
  private readonly closing = new AbortController();

  constructor(endpoints: readonly Endpoint[], onWarning: (error: Error) => void) {
    this.channels = new Rotation(endpoints.map((endpoint) => new AgentChannel(endpoint, onWarning)));
    setMaxListeners(0, this.closed);
  }

  get count(): number {
    return this.channels.all.length;
  }

  get closed(): AbortSignal {
    return this.closing.signal;
  }

  /** Makes a call at the next agent that accepts a connection, and leaves that agent if it fails. */
  async ask<T>(call: (client: Client) => Promise<T>, signal: AbortSignal | undefined): Promise<T> {
    const channel = await this.choose(signal);
    try {
      return await call(channel.client);
    } catch (error) {
      if (!signal?.aborted && isInterruption(error)) this.channels.leave(channel);
      throw error;
    }
  }

  /** Makes a call at a later agent than the present one, and stays there if it succeeds. */
  async askAhead<T>(steps: number, call: (client: Client) => Promise<T>): Promise<T> {
    const channel = this.channels.after(steps);
    const result = await call(channel.client);
    this.channels.prefer(channel);
    return result;
  }

  /** Does the same as `ask` for a stream. */
  async *read<T>(open: (client: Client) => AsyncIterable<T>, signal: AbortSignal | undefined): AsyncGenerator<T> {
    const channel = await this.choose(signal);
    try {
      yield* open(channel.client);
    } catch (error) {
      if (!signal?.aborted && isInterruption(error)) this.channels.leave(channel);
      throw error;
    }
  }

  close(): void {
    this.closing.abort(new TribuneError('INTERRUPTED', 'The client was closed'));
    for (const channel of this.channels.all) channel.close();
  }

  /** If no agent accepts a connection, this returns one whose calls will say why. */
  private async choose(signal: AbortSignal | undefined): Promise<AgentChannel> {
    const { channels, count } = this;
    let refusing: AgentChannel | undefined;
    for (let left = count; (count > 1 || !channels.current.isDecided) && left > 0 && !signal?.aborted; left--) {
      const channel = channels.current;
      const state = await channel.connect(signal);
      if (state === connectivityState.READY || signal?.aborted) return channel;
      if (state === connectivityState.TRANSIENT_FAILURE) refusing = channel;
      channels.leave(channel);
    }
    return refusing ?? channels.current;
  }
}
