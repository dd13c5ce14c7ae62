import { unreported } from '@tribune/protocol';
import { routesTo } from './component-status';

const plan = { routes: { 'catalog-api': 'preferred' }, addresses: { 'catalog-api': 'fixed' } };

test.each([
  [[], ['fixed', 'other']],
  [['ready'], ['fixed', 'other']],
  [['not-ready'], ['other', 'fixed']],
])('with instances that are %j, a gateway with fixed addresses tries %j', (states, expected) => {
  const components = states.map((state) => unreported('catalog-api', state, ''));
  expect(routesTo('catalog-api', plan, components, ['other'])).toEqual(expected);
});
