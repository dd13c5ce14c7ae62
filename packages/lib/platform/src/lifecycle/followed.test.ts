import { Followed } from './followed';

test('a copy is current from each value until its source is lost, and its last value outlasts that', () => {
  const copy = new Followed<number>();
  const seen: unknown[] = [];
  copy.follow(() => seen.push([copy.current, copy.last]));
  expect([copy.current, copy.last]).toEqual([undefined, undefined]);
  copy.set(0);
  copy.lose();
  copy.set(0);
  expect(seen).toEqual([
    [0, 0],
    [undefined, 0],
    [0, 0],
  ]);
});

test('a follower hears of a loss once, and of nothing after it has left', () => {
  const copy = new Followed<string>();
  const seen: unknown[] = [];
  const unfollow = copy.follow(() => seen.push(copy.current));
  copy.lose();
  copy.set('a');
  copy.lose();
  copy.lose();
  unfollow();
  copy.set('b');
  expect(seen).toEqual(['a', undefined]);
});
