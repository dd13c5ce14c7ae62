import { addAgents, DutyWorld, nodeCommand, sessionCommand } from '../testing/duty-world';
import { ExpireSessions } from './expire-sessions';

const A = 'aaaaaaaa-0000-0000-0000-000000000000';
const B = 'bbbbbbbb-0000-0000-0000-000000000000';

describe('sessions with a TTL', () => {
  let world: DutyWorld;
  let duty: ExpireSessions;
  beforeEach(() => {
    world = new DutyWorld();
    world.apply(nodeCommand('n'));
    duty = new ExpireSessions(world.collaborators);
  });
  const ended = (): string[] => world.proposals('session-destroy').map(({ id }) => id);

  it('are invalidated after twice their TTL, counted from creation', async () => {
    duty.begin();
    await world.settle(5_000);
    world.apply(sessionCommand(A, { ttl: '10s' }));
    await world.settle(19_999);
    expect(ended()).toEqual([]);
    await world.settle(1);
    expect(ended()).toEqual([A]);
    expect(world.machine.view.tables.sessions.get(A)).toBeUndefined();
    expect(duty.active).toBe(0);
  });

  it('get a second more from a new leader for each hundred agents, also if they are renewed meanwhile', async () => {
    addAgents(world, 350);
    for (const id of [A, B]) world.apply(sessionCommand(id, { ttl: '10s' }));
    duty.begin();
    await duty.renew(B, confirmed);
    await world.settle(22_999);
    expect(ended()).toEqual([]);
    await world.settle(1);
    expect(ended()).toEqual([A, B]);
  });

  it.each([
    [350, 15_000, 35_000],
    [350, 9_000, 23_000],
    [50, 15_000, 20_000],
  ])(
    'among %d agents, when another is renewed %d ms after the election, end after %d ms',
    async (agents, renewalMs, expiryMs) => {
      addAgents(world, agents);
      for (const id of [A, B]) world.apply(sessionCommand(id, { ttl: '10s' }));
      duty.begin();
      await world.settle(renewalMs);
      await duty.renew(B, confirmed);
      await world.settle(expiryMs - renewalMs - 1);
      expect(ended()).toEqual([]);
      await world.settle(1);
      expect(ended()).toContain(A);
    },
  );

  it.each([
    [50_000, 70_000],
    [Infinity, 320_000],
  ])(
    'outlast clients that queue for their connections until %d ms after the election',
    async (queueEndMs, expiryMs) => {
      const startMs = world.clock.monotonicMs();
      const congestedAtMs = () => Math.min(world.clock.monotonicMs(), startMs + queueEndMs);
      world.apply(sessionCommand(A, { ttl: '10s' }));
      new ExpireSessions({ ...world.collaborators, congestedAtMs }).begin();
      await world.settle(expiryMs - 1);
      expect(ended()).toEqual([]);
      await world.settle(1);
      expect(ended()).toEqual([A]);
    },
  );

  const confirmed = async (): Promise<number> => world.machine.revision;

  it('continue when they are renewed', async () => {
    duty.begin();
    world.apply(sessionCommand(A, { ttl: '10s' }));
    for (let i = 0; i < 5; i++) {
      await world.settle(15_000);
      expect(await duty.renew(A, confirmed)).toBe('renewed');
    }
    expect(ended()).toEqual([]);
    await world.settle(20_000);
    expect(ended()).toEqual([A]);
    expect(await duty.renew(A, confirmed)).toBe('unknown');
  });

  it('are not renewed by a server that no quorum confirms as leader', async () => {
    duty.begin();
    world.apply(sessionCommand(A, { ttl: '10s' }));
    expect(await duty.renew(A, async () => undefined)).toBeUndefined();
  });

  it('are not renewed after their invalidation was proposed', async () => {
    duty.begin();
    world.apply(sessionCommand(A, { ttl: '10s' }));
    let open = (): void => undefined;
    world.gate = new Promise((resolve) => (open = resolve));
    await world.settle(20_000);
    expect(await duty.renew(A, confirmed)).toBe('unknown');
    open();
    await world.settle();
    expect(world.machine.view.tables.sessions.get(A)).toBeUndefined();
  });

  it('are not renewed when a former leader has invalidated them', async () => {
    duty.begin();
    world.apply(sessionCommand(A, { ttl: '10s' }));
    const meanwhile = async (): Promise<number> => {
      world.apply({ type: 'session-destroy', id: A });
      return world.machine.revision;
    };
    expect(await duty.renew(A, meanwhile)).toBe('unknown');
  });

  it('keep their full TTL when leadership is lost and regained while their invalidation is proposed', async () => {
    duty.begin();
    world.apply(sessionCommand(A, { ttl: '10s' }));
    let answer = (): void => undefined;
    world.gate = new Promise((resolve) => (answer = resolve));
    await world.settle(20_000);
    duty.end();
    duty.begin();
    world.failing = 'leadership was lost';
    answer();
    await world.settle(10_000);
    world.failing = '';
    expect(await duty.renew(A, confirmed)).toBe('renewed');
    await world.settle(19_000);
    expect(world.machine.view.tables.sessions.get(A)).toBeDefined();
  });

  it('restart their TTL under a new leader', async () => {
    world.apply(sessionCommand(A, { ttl: '10s' }));
    await world.settle(1_000_000);
    duty.begin();
    await world.settle(19_000);
    expect(ended()).toEqual([]);
    await world.settle(1_000);
    expect(ended()).toEqual([A]);
  });

  it('are not invalidated after leadership was lost', async () => {
    duty.begin();
    world.apply(sessionCommand(A, { ttl: '10s' }));
    duty.end();
    await world.settle(60_000);
    expect(ended()).toEqual([]);
    expect(world.clock.pending).toBe(0);
  });

  it('that are destroyed by their owner have no timer', async () => {
    duty.begin();
    world.apply(sessionCommand(A, { ttl: '10s' }));
    world.apply({ type: 'session-destroy', id: A });
    expect(duty.active).toBe(0);
  });

  it('are tried again when the proposal fails', async () => {
    duty.begin();
    world.apply(sessionCommand(A, { ttl: '10s' }));
    world.failing = 'no quorum';
    await world.settle(21_500);
    expect(ended()).toEqual([A, A]);
    world.failing = '';
    await world.settle(1_000);
    expect(ended()).toEqual([A, A, A]);
    await world.settle(10_000);
    expect(ended()).toHaveLength(3);
  });

  it('without a TTL do not expire, and can be renewed', async () => {
    duty.begin();
    world.apply(sessionCommand(A));
    world.apply(sessionCommand(B, { ttl: '0s' }));
    await world.settle(10_000_000);
    expect(ended()).toEqual([]);
    expect(await duty.renew(A, confirmed)).toBe('renewed');
  });
});
