import type { Duplex } from 'node:stream';
import { dialErrorText, sleep, type Clock, type Logger, type Random, type Security } from '@tribune/platform';
import { serverError } from '@tribune/platform/http-error';
import { connectTunnel, unreachableReason, type Tunnel, type TunnelOptions } from '@tribune/protocol';

export interface RemoteTunnelOptions {
  readonly datacenter: string;
  readonly servers: () => readonly string[];
  readonly security: Security;
  /** @default to servers of Tribune */
  readonly connect?: (options: TunnelOptions) => Tunnel;
}

export interface RemoteTunnelPorts {
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
}

/**
 * How soon a request fails when the way to another datacenter is cut: its connection after three seconds, and every server that
 * is then tried after two. Milliseconds.
 */
const LIMITS = { keepalive: { timeMs: 1_000, timeoutMs: 2_000 }, acceptMs: 2_000, holdMs: 2_500 };

/** Pauses between attempts in the background: each is twice as long as the one before. Milliseconds. */
const PAUSE_MS = { min: 250, max: 8_000 };

/**
 * Connections to the servers of another datacenter. While none of them can be reached, requests fail at once instead of finding
 * it out each for itself. Attempts go on in the background, so that requests pass again as soon as one succeeds.
 */
export class RemoteTunnel implements Tunnel {
  private readonly tunnel: Tunnel;
  /** Set while no server can be reached. */
  private lost: Error | undefined;
  private readonly closing = new AbortController();
  /** Why each server was not used the last time. */
  private readonly refusals = new Map<string, string>();

  constructor(
    private readonly options: RemoteTunnelOptions,
    private readonly ports: RemoteTunnelPorts,
  ) {
    const refused = (server: string, error: unknown): void => this.refused(server, error);
    const { connect = connectTunnel } = options;
    this.tunnel = connect({ ...options, ...ports, ...LIMITS, refused, probedLane: 'requests' });
  }

  get link(): Tunnel['link'] {
    return this.tunnel.link;
  }

  isOutdated(connection: Duplex): boolean {
    return this.tunnel.isOutdated?.(connection) ?? false;
  }

  async open(): Promise<Duplex> {
    if (this.lost) throw this.lost;
    try {
      return await this.tunnel.open();
    } catch {
      throw this.lose();
    }
  }

  exchange(): ReturnType<NonNullable<Tunnel['exchange']>> {
    const exchange = this.lost ? Promise.reject(this.lost) : this.tunnel.exchange?.();
    return exchange instanceof Promise ? exchange.catch(() => Promise.reject(this.lose())) : exchange;
  }

  close(): void {
    this.closing.abort();
    this.tunnel.close();
  }

  private lose(): Error {
    if (this.lost) return this.lost;
    const { datacenter } = this.options;
    const reason = [...this.refusals.values()].at(-1) ?? 'no server is known';
    const lost = serverError(`rpc error getting client: failed to get conn: ${reason}`);
    if (this.closing.signal.aborted) return lost;
    this.lost = lost;
    this.ports.logger.warn('no server of another datacenter can be reached', { datacenter, reason });
    void this.findAgain();
    return lost;
  }

  private async findAgain(): Promise<void> {
    const { signal } = this.closing;
    for (let pauseMs = PAUSE_MS.min; this.lost && !signal.aborted; pauseMs = Math.min(2 * pauseMs, PAUSE_MS.max)) {
      await sleep(this.ports.clock, pauseMs, signal);
      const connection = await this.tunnel.open().catch(() => undefined);
      if (connection) this.found(connection);
    }
  }

  private found(connection: Duplex): void {
    connection.destroy();
    this.lost = undefined;
    this.refusals.clear();
    const { datacenter } = this.options;
    this.ports.logger.info('servers of another datacenter can be reached again', { datacenter });
  }

  private refused(server: string, error: unknown): void {
    const reason = reasonOf(server, error);
    const isKnown = this.refusals.get(server) === reason;
    // The newest is the last.
    this.refusals.delete(server);
    this.refusals.set(server, reason);
    const { datacenter } = this.options;
    if (!isKnown) this.ports.logger.warn('a server of another datacenter is not used', { datacenter, server, reason });
  }
}

/** As Consul says it. */
function reasonOf(server: string, error: unknown): string {
  // Errors of sockets have codes of the system.
  if (typeof (error as { readonly code?: unknown }).code === 'string') return dialErrorText('tcp', server, error);
  const reason = unreachableReason(error);
  // What gRPC says contains the code of the system's error.
  const code = /\bE[A-Z]{4,}\b/.exec(reason ?? '')?.[0] ?? (reason === undefined ? 'ETIMEDOUT' : undefined);
  return dialErrorText('tcp', server, Object.assign(new Error(reason), { code }));
}
