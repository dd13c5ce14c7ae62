import { Metrics, silentLogger } from '@tribune/platform';
import { encodeCommand, StateMachine } from '@tribune/state-store';
import { ClientLimits } from './client-limits';

/** A server with one entry, and how many of the requests it refuses. */
function limited(kind: string, entry: object) {
  const machine = new StateMachine();
  const clock = { nowMs: 0, monotonicMs: () => clock.nowMs, wallMs: () => clock.nowMs };
  const metrics = new Metrics();
  const lines: object[] = [];
  const logger = { ...silentLogger, warn: (_: string, fields: object) => void lines.push(fields) };
  const accessorOf = (token: string): string => `id of ${token}`;
  const limits = new ClientLimits({ clock, logger, metrics });
  limits.follow(machine.view, { accessorOf, knows: (token) => ['t', 'other'].includes(token) });
  const set = (value: object): void => {
    const row = { kind, name: 'global', value: JSON.stringify({ Kind: kind, Name: 'global', ...value }) };
    machine.apply(machine.revision + 1, encodeCommand({ type: 'entry-set', ...row }));
  };
  expect(limits.isOn).toBe(false);
  set(entry);
  const refused = (count: number, request: object = {}): number =>
    Array.from({ length: count }, () =>
      limits.refuses({
        ...{ op: 'read', category: 'KV', token: 't', node: 'n1', address: '10.0.0.1' },
        ...request,
      } as never),
    ).filter(Boolean).length;
  return { refused, set, limits, clock, metrics, lines };
}

const KIND = 'control-plane-request-limit';

test('each address has a budget, for all requests and for some kinds', () => {
  const { refused, clock } = limited(KIND, { Mode: 'enforcing', ReadRate: 2, KV: { ReadRate: 1, WriteRate: 0 } });
  expect(refused(15)).toBe(5);
  expect(refused(10, { category: 'Health' })).toBe(5);
  expect(refused(10, { address: '10.0.0.2' })).toBe(0);
  const local = { address: '127.0.0.1' };
  expect([refused(11, local), refused(10, { ...local, node: 'n2' }), refused(1, { address: 'unix' })]).toEqual([
    1, 0, 1,
  ]);
  expect(refused(100, { op: 'write' })).toBe(0);
  clock.nowMs += 2_000;
  expect(refused(3)).toBe(1);
});

test('a budget of each token holds from everywhere; what agents do by themselves has no limit', () => {
  const { refused } = limited(KIND, { Mode: 'enforcing', Source: 'token', WriteRate: 0.1 });
  expect([refused(1, { op: 'write' }), refused(1, { op: 'write', address: '10.0.0.2' })]).toEqual([0, 1]);
  expect(refused(1, { op: 'write', token: 'other' })).toBe(0);
  expect(refused(100, { op: 'write', address: '' })).toBe(0);
});

test('unknown tokens use the budget of their machine', () => {
  const { refused } = limited(KIND, { Mode: 'enforcing', Source: 'token', ReadRate: 0.1 });
  expect(['a', 'b', '', 'c'.repeat(100_000), 't'].map((token) => refused(1, { token }))).toEqual([0, 1, 1, 1, 0]);
  expect(refused(1, { token: 'a', address: '10.0.0.2' })).toBe(0);
});

test('the permissive mode only counts, and names who it would refuse once a minute', async () => {
  const { refused, metrics, lines, set, limits } = limited(KIND, { Mode: 'permissive', ReadRate: 1 });
  expect(refused(25)).toBe(0);
  expect(await metrics.registry.getSingleMetricAsString('tribune_client_limited_total')).toContain(
    '{limit="global",op="read",mode="permissive"} 15',
  );
  expect(lines).toEqual([
    {
      ...{ limit: 'global', op: 'read', category: undefined, refused: false },
      ...{ node: 'n1', address: '10.0.0.1', accessor: 'id of t' },
    },
  ]);
  set({ Mode: 'disabled', ReadRate: 1 });
  expect(limits.isOn).toBe(false);
});

test('the limit of all clients together leaves out the endpoints that it names', () => {
  const config = { ReadRate: 1, WriteRate: null, priority: false, excludeEndpoints: ['KVS.Get'] };
  const { refused } = limited('rate-limit', { config });
  expect([refused(5, { category: 'Health' }), refused(6, { category: 'Catalog', address: 'b' })]).toEqual([0, 1]);
  expect([refused(100), refused(100, { op: 'write', category: 'Txn' })]).toEqual([0, 0]);
});

test('the memory for clients is bounded', () => {
  const { refused, limits } = limited(KIND, { Mode: 'enforcing', ReadRate: 0.1 });
  for (let i = 0; i < 20_005; i++) refused(1, { address: String(i) });
  expect((limits as unknown as { budgets: ReadonlyMap<string, unknown> }).budgets.size).toBe(20_000);
});

test('processes share a budget, and pay back what they accepted at the same time', async () => {
  const [one, other] = [0, 1].map(() => limited(KIND, { Mode: 'enforcing', ReadRate: 1 }));
  one.limits.share((spent) => other.limits.charge(spent));
  other.limits.share((spent) => one.limits.charge(spent));
  expect([one.refused(7), other.refused(7)]).toEqual([0, 0]);
  await new Promise(setImmediate);
  one.clock.nowMs += 4_000;
  expect(one.refused(1)).toBe(1);
  one.clock.nowMs += 2_000;
  expect(one.refused(3)).toBe(1);
});

test('a metric names the 20 clients that were above a limit most recently', async () => {
  const { refused, metrics } = limited(KIND, { Mode: 'enforcing', ReadRate: 1 });
  for (let host = 0; host < 25; host++) refused(11, { address: `10.0.0.${host}` });
  await new Promise(setImmediate);
  const { values } = await metrics.readOne('tribune_client_limited_timestamp_seconds');
  expect(values.map(({ labels }) => labels.client)).toEqual(Array.from({ length: 20 }, (_, at) => `10.0.0.${at + 5}`));
});
