import type { ConfigEntry } from '../service/routing/entry';
import { clientLimit, commonLimit, serviceLimit } from './limit';

const entry = (members: object): ConfigEntry => ({ Kind: 'k', Name: 'n', ...members }) as ConfigEntry;

test.each([
  [
    { Mode: 'permissive', ReadRate: 5000, WriteRate: 0, KV: { ReadRate: 0, WriteRate: 1 }, ACL: null },
    { holder: 'each address', rates: '5,000 reads; KV: 1 write', mode: 'dry run' },
  ],
  [
    { Mode: 'enforcing', Source: 'token', ReadRate: 2, WriteRate: 0.5 },
    { holder: 'each token', rates: '2 reads, 0.5 writes', mode: 'enforced' },
  ],
  [
    { Mode: 'disabled', ReadRate: 0, WriteRate: 0 },
    { rates: 'unlimited', mode: 'off' },
  ],
])('a limit of each client: %j', (members, expected) => expect(clientLimit(entry(members))).toMatchObject(expected));

test('for all clients together, 0 is a limit', () =>
  expect(commonLimit(entry({ config: { ReadRate: null, WriteRate: 0 } })).rates).toBe('0 writes'));

test('a service has a limit of its instances, of routes, or none', () => {
  const of = (InstanceLevel: object) => serviceLimit(entry({ RateLimits: { InstanceLevel } }));
  const Routes = [{ PathExact: '', PathPrefix: '/search', PathRegex: '', RequestsPerSecond: 10 }];
  expect(of({ RequestsPerSecond: 100, DryRun: true, Routes })).toMatchObject({
    rates: '100 requests; /search*: 10 requests',
    mode: 'dry run',
  });
  expect(of({ RequestsPerSecond: 0, Routes })).toMatchObject({ rates: '/search*: 10 requests', mode: 'enforced' });
  expect([of({ RequestsPerSecond: 0, Routes: null }), serviceLimit(entry({}))]).toEqual([undefined, undefined]);
});
