import { Client, connectivityState, credentials, InterceptingCall, type Interceptor, status } from '@grpc/grpc-js';
import type { Endpoint } from './settings';

const { READY, IDLE, CONNECTING, TRANSIENT_FAILURE } = connectivityState;

/** An agent that has not accepted a connection by then is passed over. */
const CONNECT_MS = 2_000;

/**
 * The connection to one agent. The environment's TLS settings may be meant only for HTTP, so if TLS fails, a connection without calls
 * finds out whether the port speaks plain text. The first kind of connection that is used stays for the life of the client.
 */
export class AgentChannel {
  client: Client;
  private probe: Client | undefined;
  private isRefused = false;

  constructor(
    private readonly endpoint: Endpoint,
    private readonly onWarning: (error: Error) => void,
  ) {
    const { target, channel, plainText } = endpoint;
    const interceptors = plainText === 'refused' ? [this.explainRefusal] : [];
    this.client = new Client(target, endpoint.credentials, { ...channel, interceptors });
    this.probe = plainText && new Client(target, credentials.createInsecure(), channel);
  }

  get isDecided(): boolean {
    return this.probe === undefined;
  }

  /** Waits until `client` has connected or failed, but not for long. */
  async connect(signal?: AbortSignal): Promise<connectivityState> {
    const tried = this.client;
    const state = await settledState(tried, signal);
    if (state === READY) this.closeProbe();
    if (state === TRANSIENT_FAILURE && this.probe) this.onProbed(await settledState(this.probe, signal));
    return tried === this.client ? state : READY;
  }

  close(): void {
    this.closeProbe();
    this.client.close();
  }

  private onProbed(state: connectivityState): void {
    const { probe, endpoint } = this;
    this.isRefused = state === READY && endpoint.plainText === 'refused';
    if (!probe || state !== READY || this.isRefused) return;
    this.client.close();
    [this.client, this.probe] = [probe, undefined];
    const { target } = endpoint;
    this.onWarning(
      new Error(`${target} has no TLS, so plain text is used. To choose, begin the address with http:// or https://`),
    );
  }

  private closeProbe(): void {
    this.probe?.close();
    this.probe = undefined;
    this.isRefused = false;
  }

  private readonly explainRefusal: Interceptor = (options, nextCall) => {
    if (!this.isRefused) return new InterceptingCall(nextCall(options));
    const { target } = this.endpoint;
    const details = `No connection established: the environment asks for TLS, but ${target} has none. Use the agent's TLS port, or write http://${target} to send calls and their token in plain text`;
    return new InterceptingCall(nextCall(options), {
      start: (metadata, _, start) =>
        start(metadata, {
          onReceiveStatus: (result, next) => {
            const isUnsent = result.code === status.UNAVAILABLE && result.details.startsWith('No connection');
            next(isUnsent ? { ...result, details } : result);
          },
        }),
    });
  };
}

async function settledState(client: Client, signal: AbortSignal | undefined): Promise<connectivityState> {
  const [channel, deadline] = [client.getChannel(), Date.now() + CONNECT_MS];
  for (;;) {
    const state = channel.getConnectivityState(true);
    if ((state !== IDLE && state !== CONNECTING) || signal?.aborted) return state;
    const isOver = await new Promise((resolve) => {
      const done = (cause: unknown): void => {
        signal?.removeEventListener('abort', done);
        resolve(cause);
      };
      signal?.addEventListener('abort', done);
      channel.watchConnectivityState(state, deadline, done);
    });
    if (isOver) return state;
  }
}
