import { NAMESPACE, namespaceEntryName, PARTITION, TENANCY } from '@tribune/model';
import { tenantOfRow } from '@tribune/state-store';
import { aCheck, aService } from '@tribune/state-store/testing';
import { inPartition, qualify, tenant } from '@tribune/tenancy';
import { DutyWorld, nodeCommand, sessionCommand } from '../testing/duty-world';
import { DeleteTenants } from './delete-tenants';

const TENANTS = [tenant(), tenant('', 'a'), tenant('', 'ab'), tenant('shop'), tenant('shop', 'a')];
const DELETED = JSON.stringify({ DeletedAt: '2030-01-01T00:00:00Z' });
const TABLES = ['kv', 'services', 'checks', 'sessions', 'nodes', 'entries'];
const nameOf = ({ partition, namespace }) => `${partition}/${namespace}`;

class Scene extends DutyWorld {
  constructor(keys = 3) {
    super();
    this.store(TENANCY.kind, TENANCY.name);
    this.store(PARTITION, 'shop');
    for (const owner of TENANTS) this.fill(owner, keys);
  }

  store(kind, name, value = '{}') {
    this.apply({ type: 'entry-set', kind, name, value });
  }

  fill(owner, keys) {
    const [node, id] = [inPartition(owner.partition, 'n'), qualify(owner, 'web')];
    this.store(NAMESPACE, namespaceEntryName(owner));
    const checks = [aCheck({ node, checkId: qualify(owner, 'alive'), serviceId: id })];
    this.apply({ ...nodeCommand(node), service: aService({ id, service: id }), checks });
    this.apply({ type: 'override', node, serviceId: id, weight: 3 });
    this.apply(sessionCommand(nameOf(owner), { node, tenant: owner }));
    this.store('service-defaults', id);
    this.store('acl-policy', nameOf(owner), JSON.stringify({ Partition: owner.partition, Namespace: owner.namespace }));
    for (let at = 0; at < keys; at++)
      this.apply({
        type: 'kv',
        operation: { verb: 'set', key: qualify(owner, `k${at}`), value: Buffer.of(1), flags: 0n },
      });
  }

  /** Returns the number of rows of each tenant, without the entries of namespaces and partitions. */
  rows() {
    const counts = {};
    for (const table of TABLES)
      for (const row of this.machine.view.tables[table].rows()) {
        const name = nameOf(tenantOfRow({ table, row }));
        if (![NAMESPACE, PARTITION].includes(row.kind)) counts[name] = (counts[name] ?? 0) + 1;
      }
    return counts;
  }

  names = (kind) => this.machine.view.tables.entries.ofKind(kind).map(({ name }) => name);

  lead() {
    const duty = new DeleteTenants(this.collaborators);
    duty.begin();
    return duty;
  }
}

test('a namespace loses all its rows, and no other tenant loses any', async () => {
  const scene = new Scene();
  const { 'default/a': _, ...others } = scene.rows();
  scene.lead();
  scene.store(NAMESPACE, 'a', DELETED);
  await scene.settle();
  expect(scene.rows()).toEqual(others);
  expect(scene.names(NAMESPACE)).toEqual([inPartition('shop', 'a'), inPartition('shop', 'default'), 'ab', 'default']);
});

test('a partition loses its nodes and namespaces, too', async () => {
  const scene = new Scene();
  const others = Object.entries(scene.rows()).filter(([name]) => !name.startsWith('shop/'));
  scene.store(PARTITION, 'shop', DELETED);
  scene.lead();
  await scene.settle();
  expect(scene.rows()).toEqual(Object.fromEntries(others));
  expect([scene.names(PARTITION), scene.names(NAMESPACE)]).toEqual([[], ['a', 'ab', 'default']]);
});

test('the steps are bounded, and the next leader continues', async () => {
  const scene = new Scene(1_000);
  const first = scene.lead();
  const unfollow = scene.machine.view.follow(() => scene.proposals('txn').length === 2 && first.end());
  scene.store(NAMESPACE, 'a', DELETED);
  await scene.settle(5_000);
  unfollow();
  expect(scene.rows()['default/a']).toBeGreaterThan(400);
  expect(scene.names(NAMESPACE)).toContain('a');
  scene.lead();
  await scene.settle();
  expect(scene.rows()['default/a']).toBeUndefined();
  expect(scene.names(NAMESPACE)).not.toContain('a');
  expect(Math.max(...scene.proposals('txn').map(({ operations }) => operations.length))).toBe(256);
});

test('a failed step is tried again', async () => {
  const scene = new Scene();
  scene.failing = 'no quorum';
  scene.store(NAMESPACE, 'a', DELETED);
  scene.lead();
  await scene.settle(2_500);
  expect(scene.names(NAMESPACE)).toContain('a');
  scene.failing = '';
  await scene.settle(1_000);
  expect(scene.names(NAMESPACE)).not.toContain('a');
});
