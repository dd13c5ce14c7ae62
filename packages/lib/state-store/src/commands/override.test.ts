import { LEASED_NODE } from '@tribune/model';
import type { OverrideCommand } from './command';
import { overridesOn, registeredCheck } from '../queries/overrides';
import { aNode, aService } from '../testing/builders';
import { harness, type Harness } from '../testing/harness';

const set = (h: Harness, changes: Omit<OverrideCommand, 'type' | 'node'>, node = 'n1') =>
  h.apply({ type: 'override', node, ...changes });
const ofWeb = { serviceId: 'web' };
const done = (ok: boolean) => ({ kind: 'done', ok });

/** Node n1 with an agent and the service web, whose checks pass. */
function withWeb(): Harness {
  const h = harness();
  h.register('n1', { service: {}, checks: [{ checkId: 'serfHealth' }, { checkId: 'up', serviceId: 'web' }] });
  return h;
}
const statuses = (h: Harness): Record<string, string> =>
  Object.fromEntries(h.tables.checks.onNode('n1').map(({ checkId, status }) => [checkId, status]));
const weights = (h: Harness) => h.tables.services.get('n1', 'web')!.weights;
const maintenance = (notes: string, serviceId = 'web') => ({
  ...{ checkId: `_service_maintenance:${serviceId}`, serviceId, status: 'critical', notes },
});

describe('an instance', () => {
  test('gets a critical check while it is drained, and keeps its own checks', () => {
    const h = withWeb();
    expect(set(h, { ...ofWeb, drain: true, reason: 'disk' })).toEqual(done(true));
    expect(statuses(h)).toEqual({ serfHealth: 'passing', up: 'passing', '_service_drain:web': 'critical' });
    expect(h.tables.checks.get('n1', '_service_drain:web')).toMatchObject({ notes: 'disk', serviceName: 'web' });
    set(h, { ...ofWeb, drain: false });
    expect(statuses(h)).toEqual({ serfHealth: 'passing', up: 'passing' });
    expect(h.tables.entries.size).toBe(0);
  });

  test('stays as it is set when its agent removes the checks or registers other weights', () => {
    const h = withWeb();
    set(h, { ...ofWeb, maintenance: true, drain: true, weight: 3 });
    for (const checkId of ['_service_maintenance:web', '_service_drain:web']) h.deregister('n1', { checkId });
    h.register('n1', { service: { weights: { passing: 7, warning: 5 } } });
    expect(Object.keys(statuses(h))).toHaveLength(4);
    expect(weights(h)).toEqual({ passing: 3, warning: 3 });
    set(h, { ...ofWeb, maintenance: null, drain: null, weight: null });
    expect(weights(h)).toEqual({ passing: 7, warning: 5 });
    expect(Object.keys(statuses(h))).toHaveLength(2);
  });

  test("leaves the maintenance of its agent, which returns afterwards with the agent's reason", () => {
    const h = withWeb();
    h.register('n1', { checks: [maintenance('from the agent')] });
    set(h, { ...ofWeb, maintenance: false });
    expect(statuses(h)).not.toHaveProperty(['_service_maintenance:web']);
    // The agent compares with what it has registered, and has nothing to repair.
    expect(registeredCheck(h.tables, 'n1', '_service_maintenance:web')).toMatchObject({ notes: 'from the agent' });
    set(h, { ...ofWeb, maintenance: true, reason: 'from a server' });
    expect(h.tables.checks.get('n1', '_service_maintenance:web')).toMatchObject({ notes: 'from a server' });
    set(h, { ...ofWeb, maintenance: null });
    expect(h.tables.checks.get('n1', '_service_maintenance:web')).toMatchObject({ notes: 'from the agent' });
  });

  test('is set again when its node has left and returns, but not after it was deregistered', () => {
    const h = withWeb();
    set(h, { ...ofWeb, drain: true, weight: 2 });
    h.deregister('n1');
    h.register('n1', { service: {} });
    expect([statuses(h), weights(h).passing]).toEqual([{ '_service_drain:web': 'critical' }, 2]);
    h.deregister('n1', ofWeb);
    h.register('n1', { service: {} });
    expect([statuses(h), weights(h).passing]).toEqual([{}, 1]);
  });

  test('that does not exist is not set, nor one that has changed since', () => {
    const h = withWeb();
    expect(set(h, { serviceId: 'other', drain: true })).toEqual(done(false));
    expect(set(h, { drain: true }, 'n2')).toEqual(done(false));
    expect(set(h, { ...ofWeb, drain: true, cas: 1 })).toEqual(done(false));
  });
});

test('what is set for a node is set for its instances, and moves with its name', () => {
  const h = harness();
  const id = '40e4a748-2192-161a-0510-9bf59fe950b5';
  h.register('n1', { node: { id }, service: {} });
  set(h, { weight: 4, drain: true });
  h.register('n1', { node: { id }, service: { id: 'api', service: 'api' } });
  expect(h.tables.services.onNode('n1').map((one) => one.weights.passing)).toEqual([4, 4]);
  set(h, { serviceId: 'api', weight: 9 });
  h.register('n2', { node: { id }, service: { id: 'api', service: 'api' } });
  expect(h.tables.services.get('n2', 'api')!.weights.passing).toBe(9);
  expect(h.tables.checks.onNode('n2').map(({ checkId }) => checkId)).toEqual(['_node_drain']);
  expect(overridesOn(h.tables, 'n1').size).toBe(0);
});

describe('a removal that lasts', () => {
  const remove = (h: Harness, what: { serviceId?: string } = {}, node = 'n1') =>
    h.apply({ type: 'deregister', node, lasts: true, ...what });
  const removed = (h: Harness, node = 'n1') =>
    [...overridesOn(h.tables, node)].filter(([, one]) => one.removed).map(([id]) => id);

  test('is remembered for the agent of the node until the instance is registered', () => {
    const h = withWeb();
    set(h, { ...ofWeb, drain: true });
    remove(h, ofWeb);
    expect(removed(h)).toEqual(['web']);
    remove(h, ofWeb);
    expect(removed(h)).toEqual(['web']);
    h.register('n1', { service: {} });
    expect([removed(h), Object.keys(statuses(h))]).toEqual([[], ['serfHealth']]);
  });

  test.each(['delete', 'delete-cas'] as const)('is remembered after the verb %s in a transaction, too', (verb) => {
    const h = withWeb();
    const given = { verb, index: h.revision, lasts: true };
    h.txn({ kind: 'service', ...given, node: 'n1', service: aService({ node: 'n1', id: 'web' }) });
    expect(removed(h)).toEqual(['web']);
    h.txn({ kind: 'node', ...given, node: aNode({ node: 'n1' }) });
    expect(removed(h)).toEqual(['']);
  });

  test('is not remembered when its transaction fails', () => {
    const h = withWeb();
    const service = aService({ node: 'n1', id: 'web' });
    h.txn(
      { kind: 'service', verb: 'delete', node: 'n1', service, index: 0, lasts: true },
      { kind: 'kv', operation: { verb: 'get', key: 'none' } },
    );
    expect([removed(h), h.tables.services.size]).toEqual([[], 1]);
  });

  test('needs no memory for a node without an agent', () => {
    const h = harness();
    h.register('external', { service: {} });
    remove(h, ofWeb, 'external');
    expect(h.tables.entries.size).toBe(0);
  });

  test.each([
    ['a running agent', 'passing', [], ['']],
    ['an agent that has failed: it returns with it', 'critical', [], []],
    ['a server, which clients must find', 'passing', ['consul'], []],
  ])('of a node with %s', (_, status, services, expected) => {
    const h = harness();
    h.register('n1', { checks: [{ checkId: 'serfHealth', status }] });
    for (const id of services) h.register('n1', { service: { id, service: id } });
    remove(h);
    expect(removed(h)).toEqual(expected);
  });

  test('of a node ends when it has left, and when it is registered', () => {
    const h = withWeb();
    remove(h);
    h.deregister('n1');
    expect(removed(h)).toEqual([]);
    h.register('n1', { checks: [{ checkId: 'serfHealth' }] });
    remove(h);
    h.register('n1');
    expect(removed(h)).toEqual([]);
  });
});

describe.each([
  ['an instance', ofWeb],
  ['a node', {}],
])("a clean-up job's removal of %s", (_, what) => {
  function cleanUp(h: Harness, level: number, node = 'n1'): void {
    h.apply({ type: 'cluster-level', level });
    for (let round = 0; round < 2; round++) h.apply({ type: 'deregister', node, lasts: true, heals: true, ...what });
    expect(h.tables.services.size).toBe(0);
  }

  test.each([
    [7, 0, 1],
    [8, 2, 3],
  ])('at level %d leaves %d critical checks and the weight %d', (level, critical, weight) => {
    const h = withWeb();
    set(h, { ...what, drain: true, maintenance: true, weight: 3 });
    cleanUp(h, level);
    h.register('n1', { service: {} });
    expect(Object.values(statuses(h)).filter((status) => status === 'critical')).toHaveLength(critical);
    expect(weights(h).passing).toBe(weight);
  });

  test("keeps an operator's removal", () => {
    const h = withWeb();
    h.apply({ type: 'deregister', node: 'n1', lasts: true, ...ofWeb });
    cleanUp(h, 8);
    expect(overridesOn(h.tables, 'n1').get('web')).toEqual({ node: 'n1', removed: true, service: 'web' });
  });

  test.each([
    ['keeps the drain of a leased instance', LEASED_NODE, { id: 'l', ttlMs: 1_000 }, true],
    ['ends the drain of a released lease', LEASED_NODE, { id: 'l', ttlMs: 1_000, isEnding: true }, undefined],
    ['deregisters an external instance', 'external', undefined, undefined],
  ])('%s', (_name, node, lease, drain) => {
    const h = harness();
    h.register(node, { service: { lease } });
    expect(set(h, { ...ofWeb, drain: true }, node)).toEqual(done(true));
    cleanUp(h, 8, node);
    expect(overridesOn(h.tables, node).get('web')?.drain).toBe(drain);
  });
});

test.each(['[]', 'null', '{', '{"node":5,"weight":2}'])('the entry %s of a damaged backup stops nothing', (value) => {
  const h = withWeb();
  h.apply({ type: 'entry-set', kind: 'override/n1', name: 'web', value });
  h.register('n1', { service: { port: 5 }, checks: [maintenance('')] });
  expect(set(h, { ...ofWeb, drain: true })).toEqual(done(true));
  expect(h.deregister('n1', ofWeb)).toEqual(done(true));
});
