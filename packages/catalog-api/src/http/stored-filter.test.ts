import { Query } from '@tribune/platform/http';
import { DEFAULT_TENANT } from '@tribune/tenancy';
import { filterOf } from './stored-filter';

const NODE = { node: 'n', address: '10.0.0.1', meta: { rack: 'a' }, taggedAddresses: null };
const INSTANCE = { node: 'n', service: 'db', id: 'db', port: 80, tags: ['primary'], meta: { v: '2' } };

test.each([
  ['', undefined],
  ['passing', true],
  ['passing&node-meta=rack:a', true],
  ['passing&node-meta=rack:b', false],
  ['passing&filter=Service.Meta.v=="2" and primary in Service.Tags', true],
  ['passing&filter=Service.Meta.v=="1"', false],
  ['passing&filter=Service.Kind=="connect-proxy"', true],
  ['passing&filter=Checks["Name"] == up', true],
  ['passing&filter=Service.Meta.Type == v1 or Proxy in Service.Tags', false],
  ['filter=Checks.Status != critical', true],
  ['filter=Checks.Status == critical', false],
])('a passing instance of another answer belongs to ?%s: %s', (text, expected) =>
  [false, true].forEach((hasTenants) => {
    const call = { route: '/v1/health/service/', query: Query.parse(text), tenant: DEFAULT_TENANT, hasTenants };
    expect(filterOf(call).selects?.(NODE, INSTANCE, [{ node: 'n', checkId: 'up', status: 'passing' }])).toBe(expected);
  }),
);
