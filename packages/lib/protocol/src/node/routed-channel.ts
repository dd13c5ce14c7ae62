import { connectivityState, Metadata, status, type ChannelInterface } from '@grpc/grpc-js';
import type { Clock } from '@tribune/platform';
import { openClient, type ChannelSettings } from '../grpc/channel';

type Call = ReturnType<ChannelInterface['createCall']>;

export interface Routes {
  /** What the channel leads to, for error messages. */
  readonly name: string;
  /** The addresses to use now, the best first. */
  readonly addresses: () => readonly string[];
  readonly settingsOf: (address: string) => ChannelSettings;
}

interface Route {
  readonly channel: ChannelInterface;
  readonly watches: Set<Call>;
  connectingSinceMs: number | undefined;
}

/** An address that has neither accepted nor refused a connection within this time is passed over. */
const CONNECT_MS = 3_000;
/** The clients of these methods resume after an interruption. */
const WATCH = /\/Watch\w*$/;

/** A channel to a component whose instances come and go. Each call goes to the first address that is not known to fail. */
export class RoutedChannel implements Pick<ChannelInterface, 'createCall' | 'getConnectivityState' | 'close'> {
  private readonly open = new Map<string, Route>();
  private isUsed = false;
  private isClosed = false;

  constructor(
    private readonly routes: Routes,
    private readonly clock: Clock,
  ) {}

  /** A client with these settings uses this channel. It cannot watch its connectivity. */
  get settings(): ChannelSettings {
    return { address: this.routes.name, security: 'plain', channel: this as unknown as ChannelInterface };
  }

  createCall(...call: Parameters<ChannelInterface['createCall']>): Call {
    this.isUsed = true;
    const address = this.choose();
    if (address === undefined) return failedCall(`${this.routes.name} is not attached`);
    const { channel, watches } = this.routeTo(address);
    return WATCH.test(call[0]) ? listedIn(watches, channel.createCall(...call)) : channel.createCall(...call);
  }

  getConnectivityState(): connectivityState {
    const address = this.choose();
    return address === undefined
      ? connectivityState.TRANSIENT_FAILURE
      : this.routeTo(address).channel.getConnectivityState(false);
  }

  /** Follows a change of the addresses, so that the next call need not find out which of them fail. Watches move to the best one. */
  refresh(): void {
    const best = this.isUsed ? this.open.get(this.choose() ?? '') : undefined;
    if (best?.channel.getConnectivityState(false) !== connectivityState.READY) return;
    for (const route of this.open.values()) if (route !== best) this.endWatches(route);
  }

  close(): void {
    this.isClosed = true;
    this.choose();
  }

  /** This also closes the connections to addresses that are no longer listed, which fails the calls that wait for them. */
  private choose(): string | undefined {
    const addresses = this.isClosed ? [] : this.routes.addresses();
    for (const [address, route] of this.open) {
      if (addresses.includes(address)) continue;
      this.open.delete(address);
      this.endWatches(route);
      route.channel.close();
    }
    return addresses.find((one) => this.isUsable(this.routeTo(one))) ?? addresses[0];
  }

  private endWatches({ watches }: Route): void {
    for (const call of watches) call.cancelWithStatus(status.UNAVAILABLE, `${this.routes.name} has moved`);
  }

  private routeTo(address: string): Route {
    if (!this.open.has(address)) {
      const channel = openClient('grpc.health.v1.Health', this.routes.settingsOf(address)).getChannel();
      this.open.set(address, { channel, watches: new Set(), connectingSinceMs: undefined });
    }
    return this.open.get(address)!;
  }

  private isUsable(route: Route): boolean {
    const state = route.channel.getConnectivityState(true);
    if (state === connectivityState.TRANSIENT_FAILURE) return false;
    if (state === connectivityState.READY) return true;
    const nowMs = this.clock.monotonicMs();
    if (state === connectivityState.IDLE) route.connectingSinceMs = nowMs;
    return nowMs - (route.connectingSinceMs ??= nowMs) < CONNECT_MS;
  }
}

/** The call stays in the set until it has ended. */
function listedIn(calls: Set<Call>, call: Call): Call {
  const start = call.start.bind(call);
  call.start = (metadata, listener): void => {
    calls.add(call);
    start(metadata, {
      onReceiveMetadata: (received) => listener.onReceiveMetadata(received),
      onReceiveMessage: (message) => listener.onReceiveMessage(message),
      onReceiveStatus(ended) {
        calls.delete(call);
        listener.onReceiveStatus(ended);
      },
    });
  };
  return call;
}

function failedCall(details: string): Call {
  const nothing = (): void => undefined;
  return {
    start: (_metadata, listener) =>
      process.nextTick(() => listener.onReceiveStatus({ code: status.UNAVAILABLE, details, metadata: new Metadata() })),
    sendMessageWithContext: nothing,
    startRead: nothing,
    halfClose: nothing,
    cancelWithStatus: nothing,
    setCredentials: nothing,
    getPeer: () => 'unknown',
    getCallNumber: () => 0,
    getAuthContext: () => null,
  };
}
