import type { Agent } from '../deployment';
import { TOKENS } from '../settings';
import { BOUNDS, Fact, type Knowledge } from './model';
import { Tenure } from './tenure';
import type { World } from './world';

const TTL_MS = 10_000;
const LOCK_DELAY_MS = 5_000;
const POLL_MS = 1_000;
/** Sessions on this node depend on no agent. */
const DETACHED = { Node: 'batch', NodeChecks: [] };
const ENDS = ['dies', 'destroys', 'dies', 'releases'] as const;

export async function prepareLocks(world: World): Promise<void> {
  const body = { Node: DETACHED.Node, Address: world.host.newAddress() };
  await world.insist({ line: 'PUT /catalog/register', body, token: TOKENS.operator });
}

/** A holder renews its session for a while. Then it dies, destroys the session, or releases the lock. */
export async function holdLock(
  world: World,
  end = world.rotate(ENDS),
  renewals = world.timeline.pick([0, 2, 6]),
): Promise<void> {
  const isEnded = new Fact(world.disturbances, false);
  const tenure = new Tenure(world, isEnded, TTL_MS, 2 * TTL_MS);
  await world.until(() => world.disturbances.isCalm(world.since()));
  const lock = await world.atServers(async () => {
    const sentMs = world.nowMs;
    const taken = await Lock.take(world, { ...DETACHED, TTL: `${TTL_MS}ms` });
    tenure.started(sentMs);
    return taken;
  });
  if (end === 'releases') return lock.release();
  const succession = lock.awaitSuccession(isEnded);
  for (let count = 0; count < renewals; count++) {
    await world.pause(3_000, 5_000);
    await tenure.renew(`/session/renew/${lock.holder}`);
  }
  if (end === 'destroys') await world.write(isEnded, true, { line: `PUT /session/destroy/${lock.holder}` });
  await succession;
}

/** Takes a lock that depends only on the health of an agent's node. Returns the fact that its session has ended. */
export async function lockOnNode(world: World, { name }: Agent): Promise<Fact<boolean>> {
  const isEnded = new Fact(world.disturbances, false);
  const lock = await Lock.take(world, { Node: name });
  world.spawn(() => lock.awaitSuccession(isEnded));
  return isEnded;
}

/** A key that one session holds, and that another waits for. */
class Lock {
  private readonly isFree: Fact<boolean>;
  private readonly key: string;

  private constructor(
    private readonly world: World,
    readonly holder: string,
    private readonly rival: string,
  ) {
    this.isFree = new Fact(world.disturbances, true);
    this.key = `/kv/locks/${world.nextNumber()}`;
  }

  static async take(world: World, session: object): Promise<Lock> {
    const create = async (body: object): Promise<string> =>
      (JSON.parse((await world.insist({ line: 'PUT /session/create', body })).text) as { ID: string }).ID;
    const rival = await create({ ...DETACHED, Behavior: 'delete' });
    const lock = new Lock(world, await create({ ...session, LockDelay: `${LOCK_DELAY_MS}ms` }), rival);
    await world.change(lock.isFree, false, () => world.insist({ line: `PUT ${lock.key}?acquire=${lock.holder}` }));
    return lock;
  }

  /** A lock that is released has no delay, unless its session has expired first. */
  async release(): Promise<void> {
    const { world } = this;
    const { text } = await world.write(this.isFree, true, { line: `PUT ${this.key}?release=${this.holder}` });
    if (text.trim() === 'true') await this.succeed();
  }

  /** Sees the session end, and then the lock delay. */
  async awaitSuccession(isEnded: Knowledge<boolean>): Promise<void> {
    const { world } = this;
    let aliveMs = world.nowMs;
    for (; ; await world.pause(POLL_MS)) {
      const sentMs = world.nowMs;
      if (await this.observe('the end of a session', `GET /session/info/${this.holder}`, isEnded, '[]')) break;
      aliveMs = sentMs;
    }
    const times = { fromMs: aliveMs + LOCK_DELAY_MS, doneMs: world.nowMs, withinMs: LOCK_DELAY_MS + BOUNDS.expiry };
    this.isFree.add({ values: [true], ...times });
    await this.succeed();
  }

  private async succeed(): Promise<void> {
    const { world, key, rival } = this;
    while (!(await this.observe('the end of a lock delay', `PUT ${key}?acquire=${rival}`, this.isFree, 'true')))
      await world.pause(POLL_MS);
    await world.atServers(() => world.insist({ line: `PUT /session/destroy/${rival}` }));
  }

  /** @param yes the response that says that the fact is true */
  private observe(what: string, line: string, fact: Knowledge<boolean>, yes: string): Promise<boolean> {
    const { world } = this;
    return world.atServers(async () => {
      const sentMs = world.nowMs;
      const seen = (await world.insist({ line })).text.trim() === yes;
      const reader = { via: `${what}, by ${line}`, agent: 'the servers', consistency: 'default' } as const;
      world.report(world.checker.checkValue('timelyEnds', reader, world.since(sentMs), fact, seen));
      return seen;
    });
  }
}
