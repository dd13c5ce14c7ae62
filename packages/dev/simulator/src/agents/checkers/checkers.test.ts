import { History, type Reading, type Subscription, type Tenure } from '../history';
import { TOKENS } from '../settings';
import { check, CHECKERS } from '.';

const reader = { subject: 'key', via: 'HTTP', agent: 'a', token: TOKENS.application } as const;
const TEMPORARY = 'temporary';

const reading = (outcome: Reading['outcome'], sentMs: number, rest: Partial<Reading> = {}): Reading => ({
  ...{ ...reader, isLinearizable: true, sentMs, receivedMs: sentMs + 1, outcome, ...rest },
});
const stale = { isLinearizable: false };
const subscription = (closedMs: number, failsWhenCutOff = true): Subscription => ({
  ...{ ...reader, failsWhenCutOff, openedMs: 20, closedMs, readings: [reading(1, 20)] },
});
const tenure = (lockedMs: number, rest: Partial<Tenure> = {}): Tenure => ({
  ...{
    kind: 'session',
    holder: `${lockedMs}`,
    node: 'a',
    sentMs: lockedMs,
    lockedMs,
    validUntilMs: lockedMs + 100,
    ...rest,
  },
});
const index = (value: number, sentMs: number) => ({
  path: '/kv/a',
  agent: 'a',
  sentMs,
  receivedMs: sentMs + 5,
  index: value,
});
const voters = (nodes: string[], sentMs: number) => ({
  kind: 'voters' as const,
  agent: 'a',
  sentMs,
  receivedMs: sentMs,
  nodes,
});
const burst = (...revisions: number[]) => ({
  ...{ via: 'watch', sentMs: 20, written: ['1', '2', '3'], snapshots: 1 },
  changes: revisions.map((revision) => ({ revision, value: `${revision}` })),
});
const stall = (toMs: number, isHealthy: boolean) => ({
  ...{ name: 'a stall', fromMs: 0, toMs },
  probes: [{ server: 'a', sentMs: toMs, writtenMs: Infinity, isHealthy }],
});
const held = (timers: number) => ({ agent: 'a', before: { timers: 50, sockets: 5 }, after: { timers, sockets: 5 } });
const kept = (place: string, count: number) => ({
  ...held(50),
  after: { timers: 50, sockets: 5, entries: { [place]: count } },
});

/** Version 1 is written at 10 ms and version 2 at 110 ms. A token is deleted at 60 ms. The faults are over at 100 s. */
function findingsOf(add: (history: History) => unknown): string[] {
  const history = Object.assign(new History(['a', 'b'], ['a', 'b']), { recoveredMs: 100_000 });
  history.writes.push({ subject: 'key', version: 1, sentMs: 0, acknowledgedMs: 10 });
  history.writes.push({ subject: 'key', version: 2, sentMs: 100, acknowledgedMs: 110 });
  history.tokens.set(TEMPORARY, { creationSentMs: 19, createdMs: 20, deletionSentMs: 50, deletedMs: 60 });
  add(history);
  return check(history).map((finding) => finding.split(':')[0]!);
}

function withLeader(history: History): History {
  for (let sentMs = 200; sentMs < 40_000; sentMs += 1_000) history.readings.push(reading(2, sentMs));
  return history;
}

function restored(history: History, fromMs = 40): History {
  history.rollbacks.push({ fromMs, toMs: 200, isRebuild: false, undone: fromMs < 100 ? [2] : [] });
  return history;
}

const BROKEN: [keyof typeof CHECKERS, string, (history: History) => unknown][] = [
  ['linearizableReads', 'an outdated default read', (h) => h.readings.push(reading(1, 111))],
  ['linearizableReads', 'a value before its write', (h) => h.readings.push(reading(2, 20, stale))],
  ['risingIndexes', 'an index that goes back', (h) => h.indexes.push(index(9, 0), index(8, 6))],
  ['noFalseAnswers', 'an empty response', (h) => h.readings.push(reading('empty', 20, stale))],
  [
    'noFalseAnswers',
    'a valid token that is denied',
    (h) => h.readings.push(reading('denied', 30, { token: TEMPORARY })),
  ],
  ['revocation', 'a default read with a deleted token', (h) => h.readings.push(reading(1, 61, { token: TEMPORARY }))],
  ['revocation', 'a later write for it', (h) => h.readings.push(reading(2, 120, { token: TEMPORARY, ...stale }))],
  [
    'revocation',
    'a write that immediately follows its deletion',
    (h) => {
      h.tokens.get(TEMPORARY)!.deletedMs = 100;
      h.readings.push(reading(2, 120, { token: TEMPORARY, ...stale }));
    },
  ],
  ['revocation', 'a read of another namespace', (h) => h.readings.push(reading(1, 20, { token: TOKENS.stranger }))],
  ['noMissedChanges', 'a silent stream', (h) => h.subscriptions.push(subscription(31_000))],
  ['noMissedChanges', 'a proxy that never catches up', (h) => h.subscriptions.push(subscription(103_000, false))],
  [
    'noMissedChanges',
    'a silent proxy at an agent that has a leader',
    (h) => withLeader(h).subscriptions.push(subscription(31_000, false)),
  ],
  ['noMissedChanges', 'a lagging read there', (h) => withLeader(h).readings.push(reading(1, 31_000, stale))],
  ['completeStreams', 'a skipped change', (h) => h.bursts.push(burst(1, 3))],
  ['completeStreams', 'a repeated change', (h) => h.bursts.push(burst(1, 2, 2, 3))],
  ['completeStreams', 'reordered changes', (h) => h.bursts.push(burst(2, 1, 3))],
  ['noHangs', 'a read that takes too long', (h) => h.readings.push(reading('failed', 20, { receivedMs: 31_000 }))],
  [
    'noFalseAnswers',
    'a denied write',
    (h) => h.failures.push({ request: 'PUT', agent: 'a', sentMs: 20, status: 403, text: '' }),
  ],
  [
    'majorityServes',
    'a failed read at an agent that reaches the majority',
    (h) => h.majorities.push({ agents: ['a'], fromMs: 0, toMs: 40_000 }) && h.readings.push(reading('failed', 31_000)),
  ],
  ['oneLockHolder', 'two holders', (h) => h.tenures.push(tenure(0), tenure(99))],
  [
    'oneLockHolder',
    'a fencing token that falls',
    (h) => h.tenures.push(tenure(0, { fencingToken: 9 }), tenure(101, { fencingToken: 8 })),
  ],
  [
    'eventualLeader',
    'a lock that nobody gets any more',
    (h) => h.contestedLocks.push('a') && h.tenures.push(tenure(0, { lock: 'a', unlockedMs: 50 })),
  ],
  [
    'lastingClients',
    'a lost instance',
    (h) => h.lastViews.push({ application: 'a', missing: ['b'], crash: undefined }),
  ],
  ['noEarlyExpiry', 'a session that ends early', (h) => h.tenures.push(tenure(0, { endedMs: 99 }))],
  ['noRemovals', 'a removed voter', (h) => h.censuses.push(voters(['a'], 20))],
  [
    'noRemovals',
    'the removed successor of a lost disk',
    (h) => {
      h.outages.push({ agent: 'b', kind: 'lost disk', fromMs: 10, toMs: 30 });
      h.censuses.push(voters(['a', 'b'], 20), voters(['a'], 25));
    },
  ],
  ['validCertificates', 'an expired one', (h) => h.leaves.push({ agent: 'a', sentMs: 100_001, state: 'expired' })],
  ['completeRestores', 'a read of what was undone', (h) => restored(h).readings.push(reading(2, 201))],
  ['linearizableReads', 'a loss before the backup', (h) => restored(h, 111).readings.push(reading(1, 201))],
  [
    'revocation',
    'a token that a restore revives',
    (h) => restored(h).readings.push(reading(1, 201, { token: TEMPORARY })),
  ],
  ['noEarlyExpiry', 'a session that a restore ends', (h) => restored(h).tenures.push(tenure(150, { endedMs: 201 }))],
  ['steadyCommits', 'a leader that commits nothing', (h) => h.stalls.push(stall(13_000, false))],
  ['trueHealth', 'a stalled cluster that is called healthy', (h) => h.stalls.push(stall(8_000, true))],
  ['noLeaks', 'timers that pile up', (h) => h.resources.push(held(61))],
  ['noLeaks', 'entries that pile up', (h) => h.resources.push(kept('replica/dist/base-view.js:9', 65))],
  ['convergence', 'a failure after the recovery', (h) => h.readings.push(reading('failed', 100_001))],
  ['convergence', 'a lagging read after it', (h) => h.readings.push(reading(1, 100_001, stale))],
];

test.each(BROKEN)('%s finds %s', (checker, _what, add) => expect(findingsOf(add)).toEqual([checker]));

test('every checker has such a case', () => {
  expect(new Set(BROKEN.map(([checker]) => checker))).toEqual(new Set(Object.keys(CHECKERS)));
});

test('what the manual allows is no finding', () => {
  const findings = findingsOf((h) => {
    h.readings.push(reading(1, 109), reading(1, 5_000, stale), reading('failed', 20));
    h.readings.push(reading(1, 61, { token: TEMPORARY, ...stale }), reading('denied', 55, { token: TEMPORARY }));
    h.indexes.push(index(9, 0), index(8, 4));
    h.bursts.push(burst(1, 2, 3), burst(1), { ...burst(3), snapshots: 2 });
    h.subscriptions.push(subscription(29_000), subscription(90_000, false));
    h.tenures.push(tenure(0, { endedMs: 101 }), tenure(101, { unlockedMs: 110 }), tenure(111));
    h.outages.push({ agent: 'b', kind: 'lost disk', fromMs: 10, toMs: 30 });
    h.censuses.push(voters(['a'], 20), voters(['b', 'a'], 100_001));
    h.resources.push(
      held(60),
      kept('replica/dist/base-view.js:9', 64),
      kept('raft-core/dist/core/entry-cache.js:8', 900),
    );
  });
  expect(findings).toEqual([]);
});

test('an agent that has just lost its servers may give a stored answer of any age', () => {
  const failed = reading('failed', 30_500, { receivedMs: 40_000 });
  expect(findingsOf((h) => withLeader(h).readings.push(failed, reading(1, 31_000, stale)))).toEqual([]);
});

test('of two restores that overlap, one may bring back what the other has undone', () => {
  expect(findingsOf((h) => restored(restored(h), 150).readings.push(reading(2, 201)))).toEqual([]);
});

test('a restore with an unknown outcome does not make writes after the recovery count as failed', () => {
  const findings = findingsOf((h) => {
    h.rollbacks.push({ fromMs: 40, toMs: Infinity, isRebuild: false, undone: [] });
    h.writes.push({ subject: 'key', version: 3, sentMs: 100_001, acknowledgedMs: 100_002 });
  });
  expect(findings).toEqual([]);
});

test('a restore may bring back a version, and end a lease', () => {
  const findings = findingsOf((h) => {
    restored(h).readings.push(reading(1, 201));
    h.tenures.push(tenure(150, { kind: 'lease', endedMs: 201 }));
  });
  expect(findings).toEqual([]);
});

test('only a rebuild may bring back a token, and end a session', () => {
  const findings = findingsOf((h) => {
    h.rollbacks.push({ fromMs: 40, toMs: 200, isRebuild: true, undone: [2] });
    h.readings.push(reading(1, 201, { token: TEMPORARY }));
    h.tenures.push(tenure(150, { endedMs: 201 }));
  });
  expect(findings).toEqual([]);
});
