import type { MembershipChange } from '../core/membership';
import type { PeerStatus } from '../node/outcomes';
import type { GossipServer } from '../server/lan-members';
import { DutyWorld, nodeCommand, sessionCommand } from '../testing/duty-world';
import { serverMember } from '../testing/fake-membership';
import { autopilotDefaults, type AutopilotSettings } from './autopilot-settings';
import { CleanUpDeadServers, deadServers } from './clean-up-dead-servers';

const NAMES = ['a', 'b', 'c', 'd', 'e', 'f', 'g'];
const peers = (count: number): PeerStatus[] =>
  NAMES.slice(0, count).map((name) => ({ id: `${name}-id`, address: '', suffrage: 'voter' }));
const gossip = (count: number, failed: string): GossipServer[] =>
  NAMES.slice(0, count).map(
    (name) => ({ id: `${name}-id`, name, status: failed.includes(name) ? 'failed' : 'alive' }) as GossipServer,
  );

/** The names of the servers to remove. */
const dead = (count: number, failed: string, given: Partial<AutopilotSettings> = {}): string =>
  deadServers({ id: 'a-id', peers: peers(count) }, gossip(count, failed), { ...autopilotDefaults, ...given })
    .map(({ name }) => name)
    .join('');

test.each([
  [3, 'b', ''],
  [4, 'b', 'b'],
  [5, 'b', ''],
  [5, 'bc', 'bc'],
  [6, 'b', 'b'],
  [7, 'bcd', 'bcd'],
  [4, 'bc', ''],
  [5, '', ''],
])('of %i servers, when %j fail, %j are removed: if the others can then lose one more', (count, failed, expected) => {
  expect(dead(count, failed)).toBe(expected);
});

test('removes none below MinQuorum, or when CleanupDeadServers is off', () => {
  expect(dead(5, 'bc', { minQuorum: 3 })).toBe('bc');
  expect(dead(5, 'bc', { minQuorum: 4 })).toBe('');
  expect(dead(5, 'bc', { cleanupDeadServers: false })).toBe('');
});

test('a failed server without a vote is removed at once', () => {
  const status = { id: 'a-id', peers: [...peers(3), { id: 'd-id', address: '', suffrage: 'learner' as const }] };
  expect(deadServers(status, gossip(4, 'bd'), autopilotDefaults)).toEqual([{ id: 'd-id', name: 'd' }]);
});

test('a server that answers the leader is not dead, though gossip has not noticed its return', () => {
  const heard = (...ms: (number | undefined)[]): PeerStatus[] =>
    peers(5).map((peer, i) => ({ ...peer, lastContactMs: ms[i] }));
  const removed = (...ms: number[]): string[] =>
    deadServers({ id: 'a-id', peers: heard(0, ...ms, 0, 0) }, gossip(5, 'bc'), autopilotDefaults).map(({ id }) => id);
  expect(removed(14_000, 14_000)).toEqual(['b-id', 'c-id']);
  // Without the other one, the removal of one helps nobody.
  expect(removed(14_000, 40)).toEqual([]);
});

test('does not remove a server that returned under another name', () => {
  const again = { id: 'b-id', name: 'b2', status: 'alive' } as GossipServer;
  const servers = [...gossip(5, 'b'), again];
  expect(deadServers({ id: 'a-id', peers: peers(5) }, servers, autopilotDefaults)).toEqual([]);
});

test('asks again before each removal, as the one before takes time', async () => {
  const world = new DutyWorld();
  const left: string[] = [];
  let silentMs = 14_000;
  const forceLeave = async (name: string): Promise<void> => {
    left.push(name);
    silentMs = 30;
  };
  const status = () => ({ id: 'a-id', peers: peers(5).map((peer) => ({ ...peer, lastContactMs: silentMs })) }) as never;
  const control = { status, changeMembership: () => Promise.reject(new Error('not expected')) };
  const duty = new CleanUpDeadServers(control, world.members, () => autopilotDefaults, {
    ...world.collaborators,
    forceLeave,
  });
  await world.join(...NAMES.slice(0, 5).map((name, i) => serverMember({ name, id: `${name}-id`, rpcPort: i + 1 })));
  for (const name of ['b', 'c']) world.pool.setStatus(name, 'failed');
  duty.begin();
  await world.settle(10_500);
  expect(left).toEqual(['b']);
  duty.end();
  await world.members.stop();
});

test('marks failed servers as left in gossip within ten seconds, only on the leader', async () => {
  const world = new DutyWorld();
  const left: string[] = [];
  const forceLeave = async (name: string): Promise<void> => void left.push(name);
  const removed: string[] = [];
  const control = {
    status: () => ({ id: 'a-id', peers: peers(4) }) as never,
    changeMembership: async ([change]: readonly MembershipChange[]) => {
      removed.push((change as { id: string }).id);
      return { kind: 'changed', index: 1 } as const;
    },
  };
  const duty = new CleanUpDeadServers(control, world.members, () => autopilotDefaults, {
    ...world.collaborators,
    forceLeave,
  });
  await world.join(...NAMES.slice(0, 4).map((name, i) => serverMember({ name, id: `${name}-id`, rpcPort: i + 1 })));
  duty.begin();
  world.pool.setStatus('d', 'failed');
  await world.settle(9_000);
  expect(left).toEqual([]);
  await world.settle(1_500);
  expect(left).toEqual(['d']);
  // It lost its disk: gossip knows the name with another id.
  world.pool.set(serverMember({ name: 'd', id: 'new-id', rpcPort: 9 }));
  await world.settle(10_000);
  expect([left, removed]).toEqual([['d'], ['d-id']]);
  duty.end();
  await world.settle(60_000);
  expect([left, removed]).toEqual([['d'], ['d-id']]);
  await world.members.stop();
});

test('a dead server with a session loses its vote at once, and its node when the session has ended', async () => {
  const world = new DutyWorld();
  const left: string[] = [];
  let configured = peers(4);
  const control = {
    status: () => ({ id: 'a-id', peers: configured }) as never,
    changeMembership: async ([change]: readonly MembershipChange[]) => {
      configured = configured.filter(({ id }) => id !== (change as { id: string }).id);
      return { kind: 'changed', index: 1 } as const;
    },
  };
  const duty = new CleanUpDeadServers(control, world.members, () => autopilotDefaults, {
    ...world.collaborators,
    forceLeave: async (name) => void left.push(name),
  });
  await world.join(...NAMES.slice(0, 4).map((name, i) => serverMember({ name, id: `${name}-id`, rpcPort: i + 1 })));
  world.apply(nodeCommand('d'));
  world.apply(sessionCommand('lock', { node: 'd', ttl: '120s' }));
  duty.begin();
  world.pool.setStatus('d', 'failed');
  await world.settle(60_500);
  expect([configured, left]).toEqual([peers(3), []]);
  world.apply({ type: 'session-destroy', id: 'lock' });
  await world.settle(10_000);
  expect(left).toEqual(['d']);
  duty.end();
  await world.members.stop();
});

test('a server that has announced a restart is not dead for a minute', async () => {
  const world = new DutyWorld();
  const left: string[] = [];
  const control = { status: () => ({ id: 'a-id', peers: peers(4) }) } as never;
  const duty = new CleanUpDeadServers(control, world.members, () => autopilotDefaults, {
    ...world.collaborators,
    forceLeave: async (name) => void left.push(name),
  });
  const servers = NAMES.slice(0, 4).map((name, i) => serverMember({ name, id: `${name}-id`, rpcPort: i + 1 }));
  await world.join(...servers);
  duty.begin();
  world.pool.set({ ...servers[3]!, tags: { ...servers[3]!.tags, restarts: '1' } });
  world.pool.setStatus('d', 'failed');
  await world.settle(59_000);
  expect(left).toEqual([]);
  await world.settle(10_000);
  expect(left).toEqual(['d']);
  duty.end();
  await world.members.stop();
});
