import { leasedNode, type ServiceInstance } from '@tribune/model';
import { decodeDeltas, encodeDeltas } from '../encoding/delta-codec';
import { aCheck, aNode, aService } from '../testing/builders';
import { harness, type Harness } from '../testing/harness';
import type { Command } from './command';

const lease = { id: '5f0c1a52-0000-4000-8000-000000000001', ttlMs: 15_000 };
const weightSet: Command = { type: 'override', node: 'leased', serviceId: 'web-1', weight: 5 };
const agent = aNode({ node: 'Leased', id: 'aaaaaaaa-0000-0000-0000-000000000001' });

const registered = (fields: Partial<ServiceInstance> = {}, node = leasedNode('dc1')): Command => ({
  type: 'register',
  node,
  skipNodeUpdate: true,
  service: aService({ id: 'web-1', service: 'web', address: '10.0.0.7', ...fields }),
  checks: [],
});
const row = ({ tables }: Harness): ServiceInstance | undefined => tables.services.get('leased', 'web-1');

describe('an instance with a lease', () => {
  let state: Harness;
  beforeEach(() => (state = harness()));

  it('keeps it when somebody else edits the instance in the catalog', () => {
    state.apply(registered({ lease }));
    expect(state.apply(registered({ tags: ['edited'] }))).toEqual({ kind: 'done', ok: true });
    expect(row(state)).toMatchObject({ tags: ['edited'], lease });
  });

  it.each([{ lease }, { lease: { ...lease, addressFromConnection: true as const } }])(
    'is encoded with and without a weight of its own: %j',
    (fields) => {
      for (const command of [registered(fields), weightSet]) {
        state.apply(command);
        const delta = { table: 'services', op: 'put', row: row(state)! } as const;
        expect(decodeDeltas(encodeDeltas([delta]))).toEqual([delta]);
      }
    },
  );

  it('is only on the node for such instances', () => {
    expect(state.apply(registered({ lease }, aNode({ node: 'n1' })))).toEqual({
      kind: 'error',
      message: 'failed inserting service: Only instances on node leased have a lease',
    });
  });

  it('is not put on an agent that has the name of that node', () => {
    state.apply({ type: 'register', node: agent, skipNodeUpdate: false, checks: [] });
    expect(state.apply(registered({ lease }))).toEqual({
      kind: 'error',
      message: 'failed inserting service: Node Leased has an agent: rename it to use leases',
    });
  });

  it('is safe from an agent with the name of its node', () => {
    state.apply(registered({ lease }));
    expect(state.apply({ type: 'register', node: agent, skipNodeUpdate: false, checks: [] })).toMatchObject({
      kind: 'error',
      message: expect.stringContaining('Node name Leased is reserved for instances without an agent'),
    });
    expect(row(state)).toBeDefined();
  });
});

describe('the end of a lease', () => {
  const next = { id: '5f0c1a52-0000-4000-8000-000000000002', ttlMs: 15_000 };
  const end = (more: object = {}): Command => ({
    type: 'lease-end',
    leases: [
      { instance: 'gone', lease: 'any' },
      { instance: 'web-1', lease: lease.id },
    ],
    ...more,
  });
  const drained = (state: Harness): boolean => state.tables.checks.ofInstance('leased', 'web-1').length > 0;
  let state: Harness;
  beforeEach(() => {
    state = harness();
    state.apply(registered({ lease }));
  });

  it('removes the instance with everything that was set for it', () => {
    state.apply(weightSet);
    expect(state.apply(end())).toEqual({ kind: 'done', ok: true });
    expect([row(state), state.tables.entries.size, state.tables.nodes.size]).toEqual([undefined, 0, 1]);
  });

  it('does not concern a new process that has taken the instance over', () => {
    state.apply(registered({ lease: next }));
    expect(state.apply(end())).toEqual({ kind: 'done', ok: false });
    expect(row(state)).toMatchObject({ lease: next });
  });

  it('can come after a drain, which a new process ends', () => {
    expect(state.apply(end({ drainMs: 5_000 }))).toEqual({ kind: 'done', ok: true });
    expect(row(state)).toMatchObject({ lease: { id: lease.id, ttlMs: 5_000, isEnding: true } });
    expect(drained(state)).toBe(true);
    state.apply(registered({ lease: next }));
    expect(row(state)?.lease).toEqual(next);
    expect(drained(state)).toBe(false);
  });

  it('lets its holder change the registration only as long as nobody else has the instance', () => {
    const update = (tag: string): Command => ({ ...registered({ lease, tags: [tag] }), heldBy: lease.id }) as Command;
    expect(state.apply(update('a'))).toEqual({ kind: 'done', ok: true });
    state.apply(end());
    expect(state.apply(update('b'))).toEqual({ kind: 'done', ok: true });
    state.apply(registered({ lease: next }));
    expect(state.apply(update('c'))).toEqual({ kind: 'done', ok: false });
    expect(row(state)).toMatchObject({ tags: null, lease: next });
  });
});

describe('the checks of a leased instance', () => {
  const check = (checkId: string, http: string): ReturnType<typeof aCheck> =>
    aCheck({ node: 'leased', checkId, serviceId: 'web-1', type: 'http', status: '', definition: { HTTP: http } });
  const withChecks = (...checks: ReturnType<typeof aCheck>[]): Command =>
    ({ ...registered({ lease }), checks }) as Command;
  const states = ({ tables }: Harness): unknown =>
    tables.checks.ofInstance('leased', 'web-1').map(({ checkId, status }) => `${checkId} ${status}`);

  it('are those of the last registration, and keep their state while they stay the same', () => {
    const state = harness();
    state.apply(withChecks(check('a', '/a'), check('b', '/b'), check('c', '/c')));
    for (const checkId of ['a', 'b', 'c'])
      state.apply({
        ...withChecks(),
        service: undefined,
        checks: [{ ...check(checkId, `/${checkId}`), status: 'passing' }],
      } as Command);
    state.apply({ type: 'override', node: 'leased', serviceId: 'web-1', drain: true });
    expect(states(state)).toEqual(['_service_drain:web-1 critical', 'a passing', 'b passing', 'c passing']);
    state.apply(withChecks(check('a', '/a'), check('b', '/other')));
    expect(states(state)).toEqual(['_service_drain:web-1 critical', 'a passing', 'b critical']);
  });
});
