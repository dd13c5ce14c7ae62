import { FairRoom, type Holder } from './fair-room';

const holder = (namespace: string, accessor = namespace): Holder => ({
  accessor,
  tenant: { partition: 'default', namespace },
});

/** Takes as many of 100 places as the holder gets. */
function fill(room: FairRoom, by: Holder): (() => void)[] {
  const leaves: (() => void)[] = [];
  while (room.hasRoomFor(by, 100)) leaves.push(room.enter(by));
  return leaves;
}

test('a lone tenant may take all places, and others get theirs as its queries return', () => {
  const room = new FairRoom();
  const first = fill(room, holder('a'));
  expect([first.length, fill(room, holder('b')).length]).toEqual([100, 25]);
  for (const leave of first.splice(50)) leave();
  expect([fill(room, holder('b')).length, fill(room, holder('a')).length]).toEqual([25, 0]);
});

test('the tokens of a tenant share its part, however many they are', () => {
  const room = new FairRoom();
  room.enter(holder('b'));
  for (let at = 0; at < 99; at++) room.enter(holder('a', `token ${at % 9}`));
  const asking = [holder('a', 'token 0'), holder('a', 'new token'), holder('b')];
  expect(asking.map((one) => room.hasRoomFor(one, 100))).toEqual([false, true, true]);
});
