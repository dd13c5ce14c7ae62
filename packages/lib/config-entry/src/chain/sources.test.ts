import { entriesOf } from '../testing/entries';
import { leadsTo, servicesLinkedTo } from './sources';

const entries = entriesOf(
  { Kind: 'proxy-defaults', Name: 'global', Config: { protocol: 'http' } } as never,
  { Kind: 'service-resolver', Name: 'old', Redirect: { Service: 'web' } } as never,
  { Kind: 'service-splitter', Name: 'front', Splits: [{ Weight: 50, Service: 'old' }, { Weight: 50 }] } as never,
  { Kind: 'service-resolver', Name: 'moved', Redirect: { Service: 'db' } } as never,
  { Kind: 'service-router', Name: 'moved', Routes: [{ Destination: { Service: 'web' } }] } as never,
);

test('entries link services also by way of others', () => {
  expect([...servicesLinkedTo('web', entries)].sort()).toEqual(['front', 'moved', 'old', 'web']);
  expect(servicesLinkedTo('none', entries)).toEqual(['none']);
});

test.each([
  ['web', 'web', true],
  ['front', 'web', true],
  ['old', 'old', false],
  ['moved', 'db', true],
  ['front', 'db', false],
])('%s leads to %s: %s', (name, service, expected) => {
  expect(leadsTo(name, service, 'dc1', entries)).toBe(expected);
});
