import { BOUNDS, type Change, type Fact } from './model';
import type { World } from './world';

/** A session or a lease, which its holder renews. It ends between `ttlMs` and `ttlMsMax` after the last renewal. */
export class Tenure {
  private expiry: Change<boolean> | undefined;

  constructor(
    private readonly world: World,
    private readonly isExpired: Fact<boolean>,
    private readonly ttlMs: number,
    private readonly ttlMsMax = ttlMs,
  ) {}

  /** Notes that a request which was sent at this time has started the TTL. */
  started(sentMs: number): void {
    const { isExpired, ttlMs, world } = this;
    isExpired.confirm(isExpired.add({ values: [false], fromMs: sentMs }), world.nowMs);
    const withinMs = this.ttlMsMax + BOUNDS.expiry;
    this.expiry = isExpired.add({ values: [true], fromMs: sentMs, ttlMs, doneMs: world.nowMs, withinMs });
  }

  /** Returns false if it has ended. */
  async renew(path: string): Promise<boolean> {
    const { world } = this;
    const [agent, sentMs] = [world.anyAgent(), world.nowMs];
    const { status, text } = await world.send({ line: `PUT ${path}`, agent });
    // Only the leader can renew, so a client agent has no stored answer for this.
    if (status === 404 && world.disturbances.reachesEmptyServers(world.since(sentMs), agent.name)) return false;
    const reader = { via: `a 404 for ${path}`, agent: agent.name, consistency: 'default' } as const;
    if (status === 200 || status === 404)
      world.report(world.checker.checkValue('timelyEnds', reader, world.since(sentMs), this.isExpired, status === 404));
    else {
      world.report(world.checker.checkFailure({ ...reader, via: path }, world.since(sentMs), text));
      // The leader may have got it all the same.
      if (this.expiry) this.expiry.doneMs = world.nowMs;
    }
    if (status === 200) this.started(sentMs);
    return status !== 404;
  }
}
