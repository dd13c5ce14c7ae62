import { DISCOVERY_SERVICE, openClient } from '@tribune/protocol';

export type ProxyClient = ReturnType<typeof openClient>;

/** A supervised part that starts with its first use. */
export interface OnDemand {
  readonly started: Promise<void>;
  use(): void;
  stop(): Promise<void>;
}

/** Answers proxies at a Unix socket. It starts with its first use. */
export class ProxyServer {
  private opened: ProxyClient | undefined;

  constructor(
    readonly component: OnDemand,
    private readonly socket: () => string,
  ) {}

  /** Calls wait until it has started. */
  use(): ProxyClient {
    this.component.use();
    return (this.opened ??= openClient(DISCOVERY_SERVICE, { address: `unix:${this.socket()}`, security: 'plain' }));
  }

  close(): void {
    this.opened?.close();
  }
}
