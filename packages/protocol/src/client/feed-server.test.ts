import { FeedServer } from './feed-server';

function followed() {
  const feedServer = new FeedServer();
  feedServer.confirm('a');
  const moved = jest.fn();
  feedServer.follow(moved);
  return { feedServer, moves: moved.mock.calls };
}

test('the server of the feed comes first while it is listed', () => {
  expect(new FeedServer().first(['b', 'a'])).toEqual(['b', 'a']);
  const { feedServer } = followed();
  expect(feedServer.first(['b', 'c', 'a'])).toEqual(['a', 'b', 'c']);
  expect(feedServer.first(['c', 'b'])).toEqual(['c', 'b']);
});

test('followers learn of each move once, and whether a missing leader caused it', () => {
  const { feedServer, moves } = followed();
  feedServer.confirm('b');
  feedServer.confirm('b');
  feedServer.abandon();
  feedServer.confirm('c');
  expect(moves).toEqual([
    ['b', false],
    ['c', true],
  ]);
});

test('nothing moves while no server has a leader, or if the same one gets it back', () => {
  const { feedServer, moves } = followed();
  feedServer.abandon();
  feedServer.abandon();
  feedServer.confirm('a');
  expect(moves).toEqual([]);
});
