import { leasedNode, type Lease } from '@tribune/model';
import type { Command } from '@tribune/state-store';
import { aService } from '@tribune/state-store/testing';
import { addAgents, DutyWorld } from '../testing/duty-world';
import { ExpireLeases } from './expire-leases';

const TTL_MS = 15_000;
/** Within a second after the TTL. */
const LATE_MS = 500;

function registered(id: string, lease: Partial<Lease> = {}, tags: string[] = []): Command {
  const service = aService({
    id,
    service: 'web',
    address: '10.0.0.1',
    tags,
    lease: { id: `${id}-lease`, ttlMs: TTL_MS, ...lease },
  });
  return { type: 'register', node: leasedNode('dc1'), skipNodeUpdate: true, service, checks: [] };
}

describe('an instance with a lease', () => {
  let world: DutyWorld;
  let duty: ExpireLeases;
  beforeEach(() => {
    world = new DutyWorld();
    duty = new ExpireLeases(world.collaborators);
    duty.begin();
    world.apply(registered('a'));
  });
  const confirmed = async (): Promise<number> => world.machine.revision;
  const renew = async (instance = 'a', lease = 'a-lease', confirm: () => Promise<number | undefined> = confirmed) =>
    (await duty.renew([{ instance, lease }], confirm))?.[0];
  const isThere = (id = 'a'): boolean => world.machine.view.tables.services.get('leased', id) !== undefined;

  it('gets a second more from a new leader for each hundred agents', async () => {
    addAgents(world, 350);
    duty.end();
    duty.begin();
    await world.settle(TTL_MS + 3_000);
    expect(isThere()).toBe(true);
    await world.settle(LATE_MS);
    expect(isThere()).toBe(false);
  });

  it.each([
    [350, 12_000, 12_000 + TTL_MS],
    [350, 6_000, 3_000 + TTL_MS],
    [50, 12_000, TTL_MS],
  ])(
    'among %d agents, when another is renewed %d ms after the election, is removed after %d ms',
    async (agents, renewalMs, expiryMs) => {
      addAgents(world, agents);
      world.apply(registered('b'));
      duty.end();
      duty.begin();
      await world.settle(renewalMs);
      await renew('b', 'b-lease');
      await world.settle(expiryMs - renewalMs - 1);
      expect(isThere()).toBe(true);
      await world.settle(LATE_MS);
      expect(isThere()).toBe(false);
    },
  );

  it('is renewed only for its newest stream, which is remembered for a TTL after a release', async () => {
    const renewFor = async (hold?: number) =>
      (await duty.renew([{ instance: 'a', lease: 'a-lease', hold }], confirmed))![0];
    for (let at = 0; at < 7; at++) world.apply(registered(`other-${at}`));
    // This stream has a revision of the cluster before a rebuild.
    expect(await renewFor(1_000)).toBe('renewed');
    expect([await renewFor(5), await renewFor(7), await renewFor(5), await renewFor()]).toEqual([
      'renewed',
      'renewed',
      'replaced',
      'renewed',
    ]);
    world.apply(registered('b', { id: 'a-lease' }));
    expect(await duty.renew([{ instance: 'b', lease: 'a-lease', hold: 6 }], confirmed)).toEqual(['renewed']);
    world.apply({ type: 'lease-end', leases: [{ instance: 'a', lease: 'a-lease' }] });
    expect([await renewFor(5), await renewFor(7)]).toEqual(['replaced', 'unknown']);
    await world.settle(TTL_MS + LATE_MS);
    expect(await renewFor(5)).toBe('unknown');
  });

  it('is removed after its TTL, and not before', async () => {
    await world.settle(TTL_MS);
    expect(isThere()).toBe(true);
    await world.settle(LATE_MS);
    expect(isThere()).toBe(false);
    expect(duty.active).toBe(0);
  });

  it('stays as long as it is renewed', async () => {
    for (let i = 0; i < 5; i++) {
      await world.settle(TTL_MS - 1_000);
      expect(await renew()).toBe('renewed');
    }
    expect(world.proposed).toEqual([]);
    await world.settle(TTL_MS + LATE_MS);
    expect(await renew()).toBe('unknown');
  });

  it('is not renewed with the lease of another, nor by a server that does not lead', async () => {
    await world.settle(TTL_MS - 1_000);
    expect(await renew('a', 'b-lease')).toBe('replaced');
    expect(await renew('a', 'a-lease', async () => undefined)).toBeUndefined();
    world.apply(registered('a', { id: 'next' }));
    expect(await renew()).toBe('replaced');
    await world.settle(TTL_MS - 1_000);
    expect(isThere()).toBe(true);
  });

  it('is not kept by somebody who edits it', async () => {
    await world.settle(TTL_MS - 1_000);
    world.apply(registered('a', {}, ['edited']));
    await world.settle(1_000 + LATE_MS);
    expect(isThere()).toBe(false);
  });

  it('survives a registration that races with its end', async () => {
    let propose = (): void => undefined;
    world.gate = new Promise((resolve) => (propose = resolve));
    await world.settle(TTL_MS + LATE_MS);
    expect(await renew()).toBe('unknown');
    world.apply(registered('a', { id: 'next' }));
    propose();
    await world.settle(TTL_MS - 1_000);
    expect(isThere()).toBe(true);
    await world.settle(1_000 + LATE_MS);
    expect(isThere()).toBe(false);
  });

  it('is unknown when a former leader has removed it', async () => {
    const meanwhile = async (): Promise<number> => {
      world.apply({ type: 'lease-end', leases: [{ instance: 'a', lease: 'a-lease' }] });
      return world.machine.revision;
    };
    expect(await renew('a', 'a-lease', meanwhile)).toBe('unknown');
  });

  it('has its full time again under the next leader, and a deposed one removes nothing', async () => {
    const next = new ExpireLeases(world.collaborators);
    await world.settle(TTL_MS - 1_000);
    duty.end();
    next.begin();
    await world.settle(TTL_MS - 1_000);
    expect(world.proposed).toEqual([]);
    await world.settle(1_000 + LATE_MS);
    expect(isThere()).toBe(false);
    next.end();
    expect(world.clock.pending).toBe(0);
  });

  it('is not removed because the leader did not run', async () => {
    const { collaborators, clock } = world;
    let pausedMs = 0;
    const monotonicMs = (): number => clock.monotonicMs() + pausedMs;
    duty.end();
    duty = new ExpireLeases({
      ...collaborators,
      clock: { monotonicMs, wallMs: () => clock.wallMs(), setTimer: (ms, run) => clock.setTimer(ms, run) },
    });
    duty.begin();
    await world.settle(5_000);
    pausedMs = 10 * TTL_MS;
    await world.settle(TTL_MS - 5_000 - 2_000);
    expect(await renew()).toBe('renewed');
    expect(isThere()).toBe(true);
  });

  it('is drained for the time that its release gives, whatever is renewed meanwhile', async () => {
    world.apply({ type: 'lease-end', leases: [{ instance: 'a', lease: 'a-lease' }], drainMs: 5_000 });
    await world.settle(4_000);
    expect(await renew()).toBe('renewed');
    expect(isThere()).toBe(true);
    await world.settle(1_000 + LATE_MS);
    expect(isThere()).toBe(false);
    expect(world.lastReason).toBe('lease released');
  });

  it('is tried to be removed again when that failed, and can be registered again meanwhile', async () => {
    world.apply(registered('b'));
    world.failing = 'no quorum';
    await world.settle(TTL_MS + LATE_MS);
    world.apply(registered('b', { id: 'next' }));
    world.failing = '';
    await world.settle(2_000);
    expect([isThere('a'), isThere('b')]).toEqual([false, true]);
  });

  describe('of a service with a threshold for mass failure', () => {
    const MINUTES_MS = 5 * 60_000 + LATE_MS;
    const statuses = (): readonly string[] =>
      [...world.machine.view.tables.services.rows()].map(({ id, isProtected }) => {
        const [check] = world.machine.view.tables.checks.ofInstance('leased', id);
        return `${id} ${check?.status ?? 'well'}${isProtected ? ', protected' : ''}`;
      });
    const renewAll = async (...ids: readonly string[]): Promise<void> => {
      for (const id of ids) expect(await renew(id, `${id}-lease`)).toBe('renewed');
    };
    beforeEach(() => {
      const value = JSON.stringify({ ProtectionThreshold: 0.5 });
      world.apply({ type: 'entry-set', kind: 'service-defaults', name: 'web', value });
      for (const id of ['b', 'c']) world.apply(registered(id));
    });
    const settle = async (ms: number, ...renewed: readonly string[]): Promise<void> => {
      for (let passedMs = 0; passedMs < ms; passedMs += 10_000) {
        await renewAll(...renewed);
        await world.settle(Math.min(10_000, ms - passedMs));
      }
    };

    it('is critical first, and removed some minutes later', async () => {
      await settle(TTL_MS + LATE_MS, 'b', 'c');
      expect(statuses()).toEqual(['a critical', 'b well', 'c well']);
      expect(await renew()).toBe('unknown');
      await settle(MINUTES_MS - 20_000, 'b', 'c');
      expect(statuses()).toHaveLength(3);
      await settle(20_000, 'b', 'c');
      expect(statuses()).toEqual(['b well', 'c well']);
    });

    it('stays as long as most others have failed, too', async () => {
      await world.settle(TTL_MS + LATE_MS);
      const all = ['a', 'b', 'c'].map((id) => `${id} critical, protected`);
      expect(statuses()).toEqual(all);
      await world.settle(3 * MINUTES_MS);
      expect(statuses()).toEqual(all);
      for (const id of ['b', 'c']) world.apply(registered(id, { id: `${id}-lease` }));
      expect(statuses()).toEqual(['a critical', 'b well', 'c well']);
      await settle(MINUTES_MS, 'b', 'c');
      expect(statuses()).toEqual(['b well', 'c well']);
    });

    it('has its usual time again when its holder registers it, with the same lease or another', async () => {
      await settle(TTL_MS + LATE_MS, 'b', 'c');
      world.apply(registered('a'));
      expect(await renew()).toBe('renewed');
      await settle(TTL_MS + LATE_MS, 'b', 'c');
      expect(statuses()[0]).toBe('a critical');
    });

    it('stays the same time under the next leader', async () => {
      await settle(TTL_MS + LATE_MS, 'b', 'c');
      duty.end();
      duty.begin();
      await settle(MINUTES_MS - 20_000, 'b', 'c');
      expect(statuses()).toHaveLength(3);
      await settle(20_000, 'b', 'c');
      expect(statuses()).toHaveLength(2);
    });

    it('is gone at once when it is released', async () => {
      world.apply({ type: 'lease-end', leases: [{ instance: 'a', lease: 'a-lease' }] });
      expect(isThere()).toBe(false);
    });
  });

  it('is one of thousands that end at the same moment, with few commands in flight', async () => {
    for (let i = 0; i < 3_000; i++) world.apply(registered(`i${i}`));
    let answer = (): void => undefined;
    world.gate = new Promise((resolve) => (answer = resolve));
    await world.settle(TTL_MS + LATE_MS);
    expect(world.proposals('lease-end').map(({ leases }) => leases.length)).toEqual([256, 256, 256, 256]);
    expect(await renew('i2999', 'i2999-lease')).toBe('renewed');
    answer();
    await world.settle();
    const rest = [...world.machine.view.tables.services.rows()].map(({ id }) => id);
    expect(rest).toEqual(['i2999']);
  });
});
