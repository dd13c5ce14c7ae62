import type { Clock, Timer } from '@tribune/platform';
import { callUnary } from '../grpc/channel';
import { statusFromWire } from '../grpc/state-wire';
import type { Connection, Lane } from './connection';
import { LEADERLESS_MS } from './link-state';

const INTERVAL_MS = 5_000;

interface ProbedLink {
  readonly clock: Clock;
  get(lane: Lane): Connection | undefined;
  failed(connection: Connection): void;
  abandon(address: string): void;
}

/**
 * Moves a link to another datacenter away from a server that has lost its quorum. It asks over the lane's own connection, because
 * each connection through a mesh gateway can lead to another server.
 */
export class LeaderProbe {
  /** Waiting requests stay at these addresses until another connection has found a leader. */
  private readonly left = new Set<string>();
  private timer: Timer;

  constructor(
    private readonly link: ProbedLink,
    private readonly lane: Lane,
  ) {
    this.timer = this.schedule();
  }

  close(): void {
    this.timer.cancel();
  }

  private schedule(): Timer {
    return this.link.clock.setTimer(INTERVAL_MS, () => {
      this.timer = this.schedule();
      // The requests themselves notice a server that does not respond.
      this.probe().catch(() => undefined);
    });
  }

  private async probe(): Promise<void> {
    const { link, left } = this;
    const connection = link.get(this.lane);
    if (!connection || (!connection.isReady && left.size === 0)) return;
    const { stub, metadata, address } = connection;
    const { lastContactMs } = statusFromWire(await callUnary(stub, 'status', {}, INTERVAL_MS, metadata));
    if (lastContactMs >= LEADERLESS_MS) {
      left.add(address);
      return link.failed(connection);
    }
    for (const one of left) link.abandon(one);
    left.clear();
  }
}
