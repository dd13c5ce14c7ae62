import { drainEndOf } from './drain-end';

test.each([
  ['30m', '30m'],
  ['30 min', '30m'],
  ['1d', '24h'],
  ['1 Day 12 hours', '36h'],
  ['1.5h', '90m'],
  ['2027-01-31T18:00:00Z', '2027-01-31T18:00:00Z'],
  ['30', undefined],
  ['2 months', undefined],
  ['0 min', undefined],
  ['soon', undefined],
])('a drain that ends after %j is sent as %j', (text, sent) => expect(drainEndOf(text)).toBe(sent));
