import { bestNames } from './search-names';

const NAMES = ['old-pay', 'payments-db', 'prepay', 'payments', 'web', 'billing-pay-api'];
const best = (text: string): readonly string[] => bestNames(NAMES, text, (name) => [name]);

test('names that begin with the text come first, then words that do, then the others', () => {
  expect(best('PAY')).toEqual(['payments', 'payments-db', 'old-pay', 'billing-pay-api', 'prepay']);
  expect(best('')).toEqual(NAMES);
});

test('all words must be there, in any order', () => {
  expect(best('api billing')).toEqual(['billing-pay-api']);
  expect(best('billing web')).toEqual([]);
});

test('an exact address is first, also beside a longer name', () => {
  const nodes = [
    ['a', '10.0.0.10'],
    ['worker-with-a-long-name', '10.0.0.1'],
  ];
  expect(bestNames(nodes, '10.0.0.1', (names) => names)[0]).toBe(nodes[1]);
});
