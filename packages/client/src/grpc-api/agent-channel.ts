import {
  type ChannelCredentials,
  Client,
  connectivityState,
  credentials,
  InterceptingCall,
  type Interceptor,
  status,
} from '@grpc/grpc-js';
import type { Endpoint } from './settings';

const { READY, IDLE, CONNECTING, TRANSIENT_FAILURE } = connectivityState;

/** An agent that has not accepted a connection by then is passed over. */
const CONNECT_MS = 2_000;

/**
 * The connection to one agent. The environment's TLS settings may be meant only for HTTP, so if TLS fails, a connection without calls
 * finds out whether the port speaks plain text. The first kind of connection that is used stays for the life of the client.
 */
export class AgentChannel {
  private present: Client;
  /** The credentials of `present`, or undefined if it has fallen back to plain text. */
  private credentials: ChannelCredentials | undefined;
  /** These have earlier certificates, and serve the streams that were open when those changed. */
  private readonly retired = new Set<Client>();
  private probe: Client | undefined;
  private isRefused = false;

  constructor(
    private readonly endpoint: Endpoint,
    private readonly onWarning: (error: Error) => void,
  ) {
    const { target, channel, plainText } = endpoint;
    this.present = this.open();
    this.probe = plainText && new Client(target, credentials.createInsecure(), channel);
  }

  /** It has the present certificates. */
  get client(): Client {
    if (this.credentials && this.credentials !== this.endpoint.credentials()) this.replace();
    return this.present;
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
    return this.credentials || tried === this.present ? state : READY;
  }

  close(): void {
    this.closeProbe();
    this.credentials = undefined;
    for (const client of [this.present, ...this.retired]) client.close();
  }

  private open(): Client {
    const { target, channel, plainText } = this.endpoint;
    const interceptors = plainText === 'refused' ? [this.explainRefusal] : [];
    this.credentials = this.endpoint.credentials();
    return new Client(target, this.credentials, { ...channel, interceptors });
  }

  /** A closed channel would send no keepalives for its streams, so an old one is closed only when it has become idle. */
  private replace(): void {
    for (const client of this.retired)
      if (client.getChannel().getConnectivityState(false) === IDLE && this.retired.delete(client)) client.close();
    this.retired.add(this.present);
    this.present = this.open();
  }

  private onProbed(state: connectivityState): void {
    const { probe, endpoint } = this;
    this.isRefused = state === READY && endpoint.plainText === 'refused';
    if (!probe || state !== READY || this.isRefused) return;
    this.present.close();
    [this.present, this.probe, this.credentials] = [probe, undefined, undefined];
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
