import { Followed } from '@tribune/platform';
import type { Duty } from './duty';
import { WhileCurrent } from './while-current';

function setUp() {
  const events: string[] = [];
  const duty = (name: string): Duty => ({
    name,
    begin: () => void events.push(`${name} begins`),
    end: () => void events.push(`${name} ends`),
  });
  const copy = new Followed<object>();
  const dutiesFor = jest.fn(() => [duty('deciding')]);
  return { copy, dutiesFor, both: new WhileCurrent(copy, dutiesFor, duty('waiting')), taken: () => events.splice(0) };
}

test('duties decide only while the copy is current, and its changes do not restart them', () => {
  const { copy, dutiesFor, both, taken } = setUp();
  const members = {};
  both.begin();
  expect(taken()).toEqual(['waiting begins']);
  copy.set(members);
  copy.set(members);
  expect(taken()).toEqual(['waiting ends', 'deciding begins']);
  copy.lose();
  expect(taken()).toEqual(['deciding ends', 'waiting begins']);
  copy.set(members);
  expect(taken()).toEqual(['waiting ends', 'deciding begins']);
  expect(dutiesFor.mock.calls).toEqual([[members]]);
});

test('nothing runs between two terms of leadership', () => {
  const { copy, both, taken } = setUp();
  copy.set({});
  both.begin();
  both.end();
  copy.lose();
  expect(taken()).toEqual(['deciding begins', 'deciding ends']);
  both.begin();
  both.end();
  copy.set({});
  expect(taken()).toEqual(['waiting begins', 'waiting ends']);
});
