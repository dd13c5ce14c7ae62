import { qualify, tenant } from '@tribune/tenancy';
import { httpRoute } from '../kinds/http-route';
import { tenantEntriesOf } from '../testing/entries';
import { acceptanceOf } from './route';

test.each([
  [['bank', 'shop'], 'True'],
  [['shop', 'bank'], 'True'],
  [['shop'], 'False'],
])('the acceptance of a route into %j is %s when only bank still has its entries', (namespaces, status) => {
  const Rules = namespaces.map((Namespace) => ({ Services: [{ Name: 'web', Namespace }] }));
  const entries = tenantEntriesOf(
    { Kind: 'service-defaults', Name: 'web', Namespace: 'bank', Protocol: 'http' },
    { Kind: 'http-route', Name: 'route', Parents: [{ Name: 'edge' }], Rules },
  );
  expect(acceptanceOf(entries.get(httpRoute, qualify(tenant(), 'route')), entries)[1]).toBe(status);
});
