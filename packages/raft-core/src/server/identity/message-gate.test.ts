import { seededRandom } from '@tribune/platform';
import { emptyState } from '../../core/config';
import type { Message } from '../../core/message';
import { Raft } from '../../core/raft';
import { raftConfigOf } from '../../node/core-config';
import { completeOptions } from '../../node/options';
import type { Standing } from '../lan-members';
import { MessageGate } from './message-gate';

const configurationOf = (...ids: string[]) => ({
  voters: ids.map((id) => ({ id, address: id })),
  outgoing: [],
  learners: [],
});

function settle(raft: Raft): void {
  for (let ready = raft.ready(); ready; ready = raft.ready()) {
    raft.advance(ready);
    if (ready.persist) raft.persisted(ready.persist);
  }
}

/** Returns server `a` of the voters `a`, `b` and `c`, in term 2. */
function serverAs(role: 'leader' | 'follower' | 'leaderless'): Raft {
  const raft = new Raft(raftConfigOf(completeOptions({ id: 'a', address: 'a' })), emptyState, seededRandom(1));
  raft.bootstrap(configurationOf('a', 'b', 'c'));
  settle(raft);
  const envelope = { from: 'b', to: 'a', term: 2 };
  if (role === 'leader') raft.campaign();
  else raft.step({ ...envelope, type: 'heartbeat', commitIndex: 1, readToken: 0 });
  for (const preVote of [true, false]) {
    if (role === 'leader') raft.step({ ...envelope, type: 'voteResponse', preVote, granted: true });
    settle(raft);
  }
  if (role === 'leaderless') raft.peerClosed('b');
  expect([raft.term, raft.leaderId]).toEqual([2, { leader: 'a', follower: 'b', leaderless: undefined }[role]]);
  return raft;
}

/** Returns a message of each type, of a lower, the same and a higher term. */
const messagesFrom = (from: string): Message[] =>
  [1, 2, 9].flatMap((term) => {
    const far = { index: 100, term };
    const entries = [{ index: 2, term, kind: 'noop', data: new Uint8Array() }];
    return [
      { type: 'voteRequest', preVote: false, transfer: true, last: far },
      { type: 'voteResponse', preVote: false, granted: true },
      { type: 'append', previous: { index: 1, term: 1 }, entries, commitIndex: 100 },
      { type: 'appendAccepted', matchIndex: 2 },
      { type: 'appendRejected', rejected: 1, hint: far },
      { type: 'heartbeat', commitIndex: 100, readToken: 1 },
      { type: 'heartbeatResponse', readToken: 1, recoveryId: 0 },
      { type: 'readRequest', token: 1 },
      { type: 'readAnswer', token: 1, index: 100 },
      { type: 'installSnapshot', snapshot: { ...far, configuration: configurationOf(from) } },
      { type: 'timeoutNow' },
    ].map((body) => ({ ...body, from, to: 'a', term }) as Message);
  });

function gateOf(id: string | undefined, standing: Standing = 'unknown') {
  const identity = { id, adopt: jest.fn() };
  const servers = { standingOf: () => standing, doubt: jest.fn(), found: jest.fn() };
  return { gate: new MessageGate(identity, servers, () => standing === 'refused'), identity, servers };
}

describe.each(['leader', 'follower', 'leaderless'] as const)('a server that is %s', (role) => {
  test.each<[string, string, string | undefined, string | undefined, Standing]>([
    ['a stranger with another cluster ID', 's', 'x', 'y', 'unknown'],
    ['a voter with another cluster ID', 'c', 'x', 'y', 'own'],
    ['its leader with another cluster ID', 'b', 'x', 'y', 'own'],
    ['its leader, which is too old', 'b', 'x', 'x', 'refused'],
    ['a voter that is too old', 'c', 'x', 'x', 'refused'],
    ['a stranger without a cluster ID', 's', 'x', undefined, 'unknown'],
    ['a stranger with the same cluster ID that has not been asked', 's', 'x', 'x', 'unknown'],
    ['a stranger, before it has a cluster ID itself', 's', undefined, 'y', 'unknown'],
    ['a voter without a cluster ID that was found to be foreign', 'c', 'x', undefined, 'foreign'],
  ])('is not changed by any message of %s', (_who, from, own, cluster, standing) => {
    const { gate, identity } = gateOf(own, standing);
    for (const message of messagesFrom(from)) {
      const raft = serverAs(role);
      const before = raft.status();
      if (gate.admits(message, { cluster }, raft)) raft.step(message);
      settle(raft);
      expect([message, raft.status()]).toEqual([message, before]);
    }
    expect(identity.adopt).not.toHaveBeenCalled();
  });

  test.each(['x', undefined])('breaks no invariant at any message of a voter that names the cluster %s', (cluster) => {
    for (const message of messagesFrom('c')) {
      const raft = serverAs(role);
      if (gateOf('x', 'own').gate.admits(message, { cluster }, raft)) raft.step(message);
      expect(() => settle(raft)).not.toThrow();
    }
  });
});

const heartbeatOf = (from: string) => ({ type: 'heartbeat', from, term: 3 }) as const;

test('a server follows a voter without a cluster ID at once, and a stranger after it has been asked', () => {
  const raft = serverAs('leaderless');
  const { gate, servers } = gateOf('x');
  expect([
    gate.admits(heartbeatOf('c'), { cluster: undefined }, raft),
    gate.admits(heartbeatOf('s'), { cluster: 'x' }, raft),
  ]).toEqual([true, false]);
  expect(servers.doubt.mock.calls).toEqual([['s']]);
  expect(gateOf('x', 'own').gate.admits(heartbeatOf('s'), { cluster: 'x' }, raft)).toBe(true);
});

test('a server without a cluster ID learns it from its leader', () => {
  const { gate, identity } = gateOf(undefined);
  gate.admits(heartbeatOf('b'), { cluster: 'x' }, serverAs('follower'));
  expect(identity.adopt.mock.calls).toEqual([['x']]);
});
