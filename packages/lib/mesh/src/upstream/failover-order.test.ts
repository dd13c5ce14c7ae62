import { failoverOrder } from './failover-order';

const targets = new Map([
  ['far', { regions: ['asia'] }],
  ['named', { regions: ['us'] }],
  ['near', { regions: ['eu'] }],
  ['own datacenter', {}],
]);
const order = (failoverPolicy, own) =>
  failoverOrder({ targets }, { failover: [...targets.keys()], failoverPolicy }, own);
const byLocality = { Mode: 'order-by-locality', Regions: ['us'] };

test('targets are used in their order', () =>
  expect(order(null, { region: 'eu', zone: '' })).toEqual(['far', 'named', 'near', 'own datacenter']));

test('with order-by-locality, those of the own region come first, then those of the regions in the policy', () =>
  expect(order(byLocality, { region: 'eu', zone: '' })).toEqual(['near', 'own datacenter', 'named', 'far']));

test('who does not know where it is follows the policy', () =>
  expect(order(byLocality, null)).toEqual(['own datacenter', 'named', 'far', 'near']));
