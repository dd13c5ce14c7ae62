import { Batch, History } from './history';
import { MissedChanges } from './missed-changes';
import { EVERY_SERVICE } from './topic-candidates';

const service = (name) => ({ kind: 'service', service: name });

/** Each delta names the one topic that it concerns. */
function server(limits?) {
  const history = new History(0, limits);
  history.hasSubscribers = true;
  const candidates = jest.fn((deltas) => deltas.map(({ topic }) => topic));
  const missed = new MissedChanges(history, { candidates });
  let last = 0;
  const commit = (...topics) => {
    const revisions = topics.map((topic, place) => ({ revision: last + place + 1, deltas: [{ topic }] }));
    history.push(new Batch(last, (last += topics.length), revisions, 1));
  };
  return { commit, candidates, mayConcern: (name, position) => missed.mayConcern(service(name), position, last) };
}

test('only a change after the position concerns a subscriber, in whatever order they ask', () => {
  for (const positions of [
    [0, 1, 2, 3, 4],
    [4, 3, 2, 1, 0],
  ]) {
    const { commit, mayConcern } = server();
    commit(...Array(5_000).fill('service/earlier'));
    commit('service/web', 'service/db', 'service/web');
    commit('service/api');
    for (const position of positions)
      expect(['web', 'db', 'api', 'earlier'].map((name) => mayConcern(name, 5_000 + position))).toEqual([
        position < 3,
        position < 2,
        position < 4,
        false,
      ]);
  }
});

test('each change is examined once for all subscribers, also while the state goes on changing', () => {
  const { commit, candidates, mayConcern } = server();
  for (let subscriber = 0; subscriber < 5_000; subscriber++) {
    commit(`service/job-${subscriber}`);
    expect(mayConcern('web', 0)).toBe(false);
  }
  expect(candidates).toHaveBeenCalledTimes(5_000);
  commit('service/web');
  expect(mayConcern('web', 0)).toBe(true);
});

test('a gateway for all services concerns each of them', () => {
  const { commit, mayConcern } = server();
  commit(EVERY_SERVICE);
  expect([mayConcern('web', 0), mayConcern('web', 1)]).toEqual([true, false]);
});

test.each([
  ['are too many to search', undefined, 4_097],
  ['have left the history', { revisionsMax: 10, bytesMax: Infinity }, 20],
])('changes that %s may concern everything', (_, limits, count) => {
  const { commit, mayConcern } = server(limits);
  commit('service/db');
  expect(mayConcern('web', 0)).toBe(false);
  for (let change = 0; change < count; change++) commit('service/db');
  expect([mayConcern('web', 0), mayConcern('web', count)]).toEqual([true, false]);
});
