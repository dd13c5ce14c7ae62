import { seededRandom } from '@tribune/platform';
import { upgradeStatus } from './upgrade-status';
import { compareVersions } from './versions';
import { failureTolerance, nextVoteChange } from './vote-change';

/**
 * Servers as text: `name@zone#version` with `*` leader, `+` voter, `?` not healthy for long enough, `!` gone, `%` read replica. Others are
 * ready and without a vote.
 */
const servers = (text) =>
  text.split(' ').map((each) => {
    const [, id, zone = '', version = '', state] = /^(\w+)(?:@(\w+))?(?:#([\w.-]+))?([*+?!%]*)$/.exec(each);
    const isGone = state.includes('!');
    return {
      ...{ id, zone, version, isGone, isHealthy: !isGone, isReady: !isGone && !state.includes('?') },
      isLeader: state.includes('*'),
      isVoter: /[*+]/.test(state),
      isReadReplica: state.includes('%'),
    };
  });

const ZONES = { hasZones: true, hasMigration: false };
const VERSIONS = { hasZones: false, hasMigration: true };
const BOTH = { hasZones: true, hasMigration: true };
const NONE = { hasZones: false, hasMigration: false };

/** A leader without a vote steps down. */
function after(all, change) {
  if (change.kind === 'leader') return all.map((one) => ({ ...one, isLeader: one.id === change.to }));
  const { promote, demote } = change;
  const next = all.map((one) => ({
    ...one,
    isVoter: promote.includes(one.id) || (one.isVoter && !demote.includes(one.id)),
  }));
  const leader =
    next.find(({ isLeader, isVoter }) => isLeader && isVoter) ??
    next.find(({ isVoter, isHealthy }) => isVoter && isHealthy);
  return next.map((one) => ({ ...one, isLeader: one === leader }));
}

const votersOf = (all) =>
  all
    .flatMap(({ id, isVoter, isLeader }) => (isVoter ? [`${id}${isLeader ? '*' : ''}`] : []))
    .sort()
    .join(' ');

/** The voters after each step. */
function story(all, rules) {
  const steps = [];
  for (let change = nextVoteChange(all, rules); change; change = nextVoteChange(all, rules)) {
    all = after(all, change);
    steps.push(votersOf(all));
    if (steps.length > 20) throw new Error(`it does not end: ${steps.join(', ')}`);
  }
  return steps;
}

describe('the voters', () => {
  test.each([
    ['all healthy servers, one after the other', NONE, 'a* b c d?', ['a* b', 'a* b c']],
    ['those that failed, too: they may return', NONE, 'a* b+ c+! d', ['a* b c d']],
    ['whatever versions and zones are, without the settings', NONE, 'a@x#1* b@x#2+ c@x#3+ d@x#3', ['a* b c d']],
    ['no read replica', NONE, 'a* b+ c+ d% e%', []],
    ['no longer one that became a read replica, if another takes its place', NONE, 'a* b+ c+% d', ['a* b d']],
    ['still a read replica without which no server may fail', NONE, 'a* b+ c+%', []],
    ['still a read replica without which there is no quorum', NONE, 'a* b+! c+%', []],
    ['not a leader that is a read replica', NONE, 'a*% b+ c+ d+', ['a b* c d', 'b* c d']],
    ['the servers as they are, if all are read replicas', NONE, 'a*% b+%', []],

    ['one in each zone', ZONES, 'a1@a* a2@a b1@b b2@b c1@c c2@c', ['a1* b1', 'a1* b1 c1']],
    ['one in each zone, if all began as voters', ZONES, 'a1@a+ a2@a* b1@b+ b2@b+ c1@c+ c2@c+', ['a2* b1 c1']],
    ['the standby of one that failed', ZONES, 'a1@a* a2@a b1@b+! b2@b c1@c+ c2@c', ['a1* b2 c1']],
    ['nobody else when one returns', ZONES, 'a1@a* a2@a b1@b b2@b+ c1@c+ c2@c', []],
    ['a standby elsewhere, if a zone is lost', ZONES, 'a1@a* a2@a b1@b+ b2@b c1@c+! c2@c!', ['a1* a2 b1']],
    ['again one in each zone when it returns', ZONES, 'a1@a* a2@a+ b1@b+ b2@b c1@c c2@c', ['a1* b1 c1']],
    ['a failed one that nobody can replace', ZONES, 'a@a* b@b+ c@c+!', []],
    ['three in two zones, as none of two may fail', ZONES, 'a1@a* a2@a b1@b b2@b', ['a1* b1', 'a1* a2 b1']],
    ['those without a zone, too', ZONES, 'a1@a* a2@a b c', ['a1* b', 'a1* b c']],

    ['the old servers while the new ones are too few', VERSIONS, 'o1#1* o2#1+ o3#1+ n1#2 n2#2 n3#2?', []],
    [
      'the new servers when they are enough; a leader among them before the old one goes',
      VERSIONS,
      'o1#1* o2#1+ o3#1+ n1#2 n2#2 n3#2',
      ['n2 n3 o1*', 'n2* n3 o1', 'n1 n2* n3'],
    ],
    ['the same when servers are upgraded in place', VERSIONS, 'a#1* b#2+ c#2+', []],
    ['three, when servers leave before new ones join', VERSIONS, 'o1#1* o2#1+ n1#2', ['n1 o1* o2']],
    [
      'an old server again, if a new one fails before it is stopped',
      VERSIONS,
      'o1#1 n1#2* n2#2+ n3#2+!',
      ['n1* n2 o1'],
    ],
    ['the only new server', VERSIONS, 'o1#1* n1#2', ['n1*']],
    ['new read replicas neither', VERSIONS, 'o1#1* o2#1+ o3#1+ n1#2 n2#2 n3#2%', []],

    [
      'at each step one in each zone during an upgrade',
      BOTH,
      'a1@a#1* a2@a#1 b1@b#1+ b2@b#1 c1@c#1+ c2@c#1 a3@a#2 b3@b#2 c3@c#2',
      ['a1* b3 c3', 'a1 b3* c3', 'a3 b3* c3'],
    ],
    ['the old servers, if a zone has no new one', BOTH, 'a1@a#1* b1@b#1+ c1@c#1+ a2@a#2 a3@a#2 b2@b#2', []],
    [
      'new servers, if a zone is lost in the middle of an upgrade',
      BOTH,
      'a1@a#1* a2@a#2 a3@a#2 b1@b#1 b2@b#2+ b3@b#2 c1@c#1! c2@c#2+!',
      ['a1* a3 b2', 'a1 a3* b2', 'a2 a3* b2'],
    ],
  ])('are %s', (_, rules, given, expected) => {
    expect(story(servers(given), rules)).toEqual(expected);
  });

  test('keep their quorum through every change, and each story ends, whichever servers fail', () => {
    const random = seededRandom(4);
    const pick = (from) => from[random.integer(from.length)];
    for (let run = 0; run < 3_000; run++) {
      const rules = pick([NONE, ZONES, VERSIONS, BOTH]);
      let all = Array.from({ length: 1 + random.integer(9) }, (_, i) => ({
        ...servers(`s${i}@${pick('abc')}#${pick('12')}${pick(['+', '+', '', '?', '%'])}`)[0],
      }));
      all[0] = { ...all[0], isVoter: true, isLeader: true };
      const failing = all.filter((one) => !one.isLeader && random.next() < 0.2).map(({ id }) => id);
      all = all.map((one) =>
        failing.includes(one.id) ? { ...one, isGone: true, isHealthy: false, isReady: false } : one,
      );
      const tolerance = () => failureTolerance(all.filter(({ isVoter }) => isVoter));
      for (let steps = 0, change; (change = nextVoteChange(all, rules)); steps++) {
        const before = tolerance();
        all = after(all, change);
        const isKept = tolerance() >= Math.min(before, 1);
        if (!isKept || steps > 20) throw new Error(`run ${run}, ${JSON.stringify(change)}: ${votersOf(all)}`);
      }
    }
  });
});

test.each([
  ['idle', 'a#1* b#1+ c#1+'],
  ['await-new-voters', 'o1#1* o2#1+ o3#1+ n1#2'],
  ['promoting', 'o1#1* o2#1+ o3#1+ n1#2 n2#2 n3#2'],
  ['leader-transfer', 'o1#1* o2#1 o3#1 n1#2+ n2#2+ n3#2'],
  ['promoting', 'o1#1+ o2#1 o3#1 n1#2* n2#2+ n3#2'],
  ['demoting', 'o1#1+ n1#2* n2#2+ n3#2+'],
  ['await-server-removal', 'o1#1 o2#1 o3#1 n1#2* n2#2+ n3#2+'],
  ['await-new-servers', 'o1#1 o2#1! o3#1! o4#1! n1#2* n2#2+ n3#2+'],
])('an upgrade is %s: %s', (expected, given) => {
  expect(upgradeStatus(servers(given), VERSIONS)).toBe(expected);
});

test('versions are ordered by their numbers', () => {
  const ordered = ['', '0.1', '1.9.9', '1.10.0-beta2', '1.10.0-rc1', '1.10', '1.10.1+ent', '2'];
  expect(['2', '1.10', '', '1.10.0-rc1', '1.9.9', '0.1', '1.10.1+ent', '1.10.0-beta2'].sort(compareVersions)).toEqual(
    ordered,
  );
  expect([compareVersions('v1.2', '1.2.0'), compareVersions('1.2.0+ent', '1.2.0')]).toEqual([0, 0]);
});
