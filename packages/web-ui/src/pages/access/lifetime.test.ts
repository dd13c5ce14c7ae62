import { lifetimeOf } from './lifetime';

test.each([
  ['30d', '720h'],
  ['12h0m0s', '12h0m0s'],
  [' ', undefined],
])('%j is sent as %j', (typed, sent) => expect(lifetimeOf(typed)).toBe(sent));

test('what is no time is refused', () => expect(() => lifetimeOf('soon')).toThrow('is not a time such as'));
