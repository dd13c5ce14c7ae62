import { serviceState, stateCounts } from '../../live/row-state';
import type { ServiceRow } from '../../live/rows';
import { listedServices, selectServices, type ServiceFilter } from './service-filter';

const row = (
  Name: string,
  [Critical, Warning, Maintenance] = [0, 0, 0],
  own: Partial<ServiceRow> = {},
): ServiceRow => ({
  ...{ Name, Tags: null, Nodes: null, ExternalSources: null, InstanceCount: 3 },
  ...{ ChecksPassing: 3, ChecksWarning: 0, ChecksCritical: 0, ConnectNative: false, ConnectedWithProxy: false },
  Instances: { Passing: 1, Maintenance: Maintenance!, Warning: Warning!, Critical: Critical! },
  ...own,
});
const rows = [
  row('accounts', undefined, { Tags: ['v4'], Nodes: ['worker-17'] }),
  row('search', [0, 0, 1]),
  row('checkout', [0, 1, 0], { Reason: { Node: 'n', CheckID: 'c', Name: 'http', Output: 'slow: 1.9 s' } }),
  row('payments', [2, 1, 0], { Tags: ['canary'] }),
  row('edge', undefined, { Kind: 'ingress-gateway' }),
  row('basket'),
  row('basket-sidecar-proxy', undefined, { Kind: 'connect-proxy' }),
];
const names = (filter: Partial<ServiceFilter>): string[] =>
  selectServices(listedServices(rows), { text: '', state: '', kind: '', tag: '', reason: '', ...filter }).map(
    ({ Name }) => Name,
  );

test('those in trouble come first, then all others by name', () => {
  expect(names({})).toEqual(['payments', 'checkout', 'search', 'accounts', 'basket', 'edge']);
});

test('of critical services, those with the least left come first', () => {
  const left = (Name: string, Passing: number): ServiceRow =>
    row(Name, undefined, { Instances: { Passing, Maintenance: 0, Warning: 0, Critical: 3 - Passing } });
  const all = [left('a', 2), left('b', 0), left('c', 1), left('d', 0)];
  const filter = { text: '', state: '', kind: '', tag: '', reason: '' } as const;
  expect(selectServices(all, filter).map(({ Name }) => Name)).toEqual(['b', 'd', 'c', 'a']);
});

test.each<[Partial<ServiceFilter>, string[]]>([
  [{ text: 'PAY' }, ['payments']],
  [{ text: 'tag:can pay' }, ['payments']],
  [{ text: 'tag:can search' }, []],
  [{ text: 'node:worker-17' }, ['accounts']],
  [{ text: 'kind:gateway' }, ['edge']],
  [{ state: 'warning' }, ['checkout']],
  [{ kind: 'ingress-gateway' }, ['edge']],
  [{ tag: 'v4' }, ['accounts']],
  [{ reason: 'slow: … s' }, ['checkout']],
])('%j', (filter, expected) => expect(names(filter)).toEqual(expected));

test('how many are in each state', () => {
  expect(stateCounts(rows, serviceState)).toEqual({ critical: 1, warning: 1, maintenance: 1, passing: 4 });
});
