import * as model from '@tribune/model';
import { qualify } from '@tribune/tenancy';
import { decodeDeltas } from '../encoding/delta-codec';
import { harness } from '../testing/harness';
import { allRows, encodeChunks } from './chunks';
import { RestorePlan } from './restore-plan';

const OWN = '11111111-1111-4111-8111-111111111111';
const OTHER = '22222222-2222-4222-8222-222222222222';
const SHOP = { partition: 'default', namespace: 'shop' };
const DONE = { kind: 'done', ok: true };

function cluster(level = model.KEPT_ACCESS_LEVEL) {
  const h = harness();
  const put = (kind, name, value = {}, session?) =>
    h.apply({ type: 'entry-set', kind, name, value: JSON.stringify(value), session });
  h.apply({ type: 'cluster-level', level });
  put(model.CLUSTER_ID.kind, model.CLUSTER_ID.name, OWN);
  h.register('n1');
  return Object.assign(h, {
    put,
    drop: (kind, name) => h.apply({ type: 'entry-delete', kind, name }),
    value: (kind, name) => JSON.parse(h.tables.entries.get(kind, name)?.value ?? 'null'),
    text: (key) => h.entry(key) && Buffer.from(h.entry(key).value).toString(),
    session: (id, more = {}) =>
      expect(h.createSession(id, { node: 'n1', nodeChecks: [], lockDelayNs: 0, ...more })).toEqual({
        kind: 'session',
        id,
      }),
    end: (id) => h.apply({ type: 'session-destroy', id }),
    save: () => [...encodeChunks(allRows(h.machine.snapshot().tables))],
    restore(chunks, restoresAcls?) {
      h.apply({ type: 'restore-begin', id: 'r' });
      chunks.forEach((rows, sequence) => h.apply({ type: 'restore-chunk', id: 'r', sequence, rows }));
      expect(h.machine.isRestoringOwnBackup).toBe(this.plan(chunks).isOwn);
      return h.apply({ type: 'restore-commit', id: 'r', chunks: chunks.length, restoresAcls });
    },
    plan(chunks, restoresAcls = false) {
      const plan = new RestorePlan(h.machine.snapshot().tables, restoresAcls);
      for (const chunk of chunks) plan.add(decodeDeltas(chunk));
      const steps = plan.effects();
      let step = steps.next();
      while (!step.done) step = steps.next();
      const nonZero = (counts) => Object.fromEntries(Object.entries(counts).filter(([, count]) => count));
      const effects = Object.fromEntries(step.value.map(({ subject, ...counts }) => [subject, nonZero(counts)]));
      return { isOwn: plan.isOwnBackup, obstacle: plan.obstacle, effects };
    },
  });
}

/** A lock moves to another session after the backup. */
function failedOver(h, behavior = 'delete') {
  h.session('old', { behavior });
  h.lock('leader', 'old', 'a');
  h.set('data', 'saved');
  const backup = h.save();
  h.end('old');
  h.session('new', { behavior });
  h.lock('leader', 'new', 'b');
  h.set('data', 'later');
  return backup;
}

describe('locks', () => {
  test.each(['delete', 'release'])('the present holder keeps its lock, and the data returns (%s)', (behavior) => {
    const h = cluster();
    const backup = failedOver(h, behavior);
    const held = h.entry('leader');
    expect(h.plan(backup).effects).toEqual({ keys: { changed: 1, kept: 1 }, sessions: { kept: 1, leftOut: 1 } });
    expect(h.restore(backup)).toEqual(DONE);
    expect([h.entry('leader'), h.text('data')]).toEqual([held, 'saved']);
    expect([...h.tables.sessions.rows()].map(({ id }) => id)).toEqual(['new']);
    expect([h.tables.kv.heldBy('old'), h.tables.kv.heldBy('new')]).toEqual([[], [held]]);
  });

  test.each([
    ['of another cluster', OTHER, model.KEPT_ACCESS_LEVEL, 'old'],
    ['in a log of level 8', OWN, 8, 'old'],
    ['from before a recovery of the quorum', `${OWN}+17`, model.KEPT_ACCESS_LEVEL, 'new'],
  ])('a backup %s', (_name, id, level, holder) => {
    const h = cluster(level);
    const backup = failedOver(h);
    h.put(model.CLUSTER_ID.kind, model.CLUSTER_ID.name, id);
    expect(h.plan(backup).isOwn).toBe(id !== OTHER);
    h.restore(backup);
    expect([h.entry('leader').session, h.tables.sessions.size]).toEqual([holder, 1]);
  });

  test('a key of an ended session returns without its holder, unless it ends with the session', () => {
    const h = cluster();
    for (const behavior of ['release', 'delete']) {
      h.session(behavior, { behavior });
      h.lock(behavior, behavior, 'saved');
    }
    h.put(model.PREPARED_QUERY, 'q', {}, 'release');
    const backup = h.save();
    for (const id of ['release', 'delete']) h.end(id);
    h.kv({ verb: 'delete', key: 'release' });
    h.restore(backup);
    expect([h.text('release'), h.entry('release').session, h.entry('delete')]).toEqual(['saved', '', undefined]);
    expect(h.value(model.PREPARED_QUERY, 'q')).toBeNull();
  });

  test('no fencing token falls, and a lock delay goes on', () => {
    const h = cluster();
    h.session('s');
    h.lock('counted', 's');
    h.unlock('counted', 's', 'saved');
    const backup = h.save();
    for (const key of ['counted', 'counted', 'newer']) {
      h.lock(key, 's');
      h.unlock(key, 's');
    }
    h.session('slow', { lockDelayNs: 15e9, behavior: 'delete' });
    h.lock('delayed', 'slow');
    h.end('slow');
    h.restore(backup);
    expect(h.text('counted')).toBe('saved');
    for (const key of ['counted', 'newer']) h.lock(key, 's');
    expect([h.entry('counted').lockIndex, h.entry('newer').lockIndex]).toEqual([4, 2]);
    expect(h.lock('delayed', 's')).toEqual({ kind: 'done', ok: false });
  });

  test.each([undefined, SHOP])("a semaphore's list of holders stays (%j)", (tenant) => {
    const h = cluster();
    h.put(model.TENANCY.kind, model.TENANCY.name);
    const key = (name) => (tenant ? qualify(tenant, name) : name);
    const write = (verb, name, text, session?) =>
      h.kv({ verb, key: key(name), value: Buffer.from(text), flags: 0n, session });
    write('set', 'jobs/.lock', 'nobody');
    const backup = h.save();
    h.session('s', { tenant });
    write('lock', 'jobs/s', '', 's');
    write('set', 'jobs/.lock', 's');
    write('set', 'jobs/other', 'data');
    h.restore(backup);
    const rows = [...h.tables.kv.rows()].map((row) => [row.key, Buffer.from(row.value).toString()]);
    expect(rows).toEqual([
      [key('jobs/.lock'), 's'],
      [key('jobs/s'), ''],
    ]);
  });

  test.each([
    [true, 'replica', { kept: 1 }],
    [false, 'primary', { changed: 1 }],
  ])('with enableTagOverride %s, a former primary has the tag %s', (enableTagOverride, tag, effect) => {
    const h = cluster();
    const register = (one) => h.register('n1', { service: { id: 'db', tags: [one], enableTagOverride } });
    register('primary');
    const backup = h.save();
    register('replica');
    expect(h.plan(backup).effects).toEqual({ 'service instances': effect });
    h.restore(backup);
    expect(h.tables.services.get('n1', 'db').tags).toEqual([tag]);
  });

  test('a session keeps its node and its checks, which can still end it', () => {
    const h = cluster();
    h.register('former', { node: { id: OTHER } });
    h.register('n1', { checks: [{ checkId: 'disk', status: 'critical' }] });
    const backup = h.save();
    h.register('n1', { checks: [{ checkId: 'disk', status: 'passing' }] });
    const checks = [{ checkId: 'web', serviceId: 'web', status: 'passing' }];
    h.register('n2', { node: { id: OTHER }, service: { id: 'web', service: 'web' }, checks });
    h.session('a', { nodeChecks: ['disk'] });
    h.session('b', { node: 'n2', serviceChecks: [{ id: 'web', namespace: '' }] });
    h.restore(backup);
    expect([...h.tables.nodes.rows()].map(({ node }) => node)).toEqual(['n1', 'n2']);
    expect([h.tables.sessions.size, h.tables.checks.get('n1', 'disk').status]).toEqual([2, 'passing']);
    h.deregister('n2', { serviceId: 'web' });
    expect(h.tables.sessions.get('b')).toBeUndefined();
  });
});

describe('access', () => {
  const ACL = [...Object.values(model.ACL_KINDS), model.TOKEN_USES];
  const ALWAYS = [
    ...[model.CERTIFICATE_ROOT, model.SIGNING_AUTHORITY.kind, model.CLUSTER_CA.kind, model.HISTORY_PURGE],
    ...[model.PEERING, model.DELETED_PEERING, model.PEER_MESH, model.PEER_EXPORTS, model.peerInstances('eu', 'web')],
  ];

  describe.each([false, true])('with restoresAcls: %s', (restoresAcls) => {
    test.each([...ACL, ...ALWAYS, 'service-defaults'])('%s', (kind) => {
      const h = cluster();
      for (const name of ['changed', 'deleted']) h.put(kind, name, 'saved');
      const backup = h.save();
      for (const name of ['changed', 'added']) h.put(kind, name, 'present');
      h.drop(kind, 'deleted');
      h.restore(backup, restoresAcls);
      const stays = ALWAYS.includes(kind) || (ACL.includes(kind) && !restoresAcls);
      expect(['added', 'changed', 'deleted'].map((name) => h.value(kind, name))).toEqual(
        stays ? ['present', 'present', null] : [null, 'saved', 'saved'],
      );
    });

    test.each([
      [model.ACL_MODE_SETTING, true],
      [model.BOOTSTRAP_SETTING, true],
      [model.WRITE_FREEZE, true],
      [model.SERVER_TOKEN_SETTING, true],
      [model.INITIAL_MANAGEMENT_SETTING, !restoresAcls],
      ['autopilot', false],
    ])('the setting %s', (name, stays) => {
      const h = cluster();
      const backup = h.save();
      h.apply({ type: 'setting', name, value: '1' });
      h.restore(backup, restoresAcls);
      expect(h.tables.settings.get(name) !== undefined).toBe(stays);
    });
  });
});

describe('tenants', () => {
  const found = (h, name, value = {}) => {
    h.put(model.TENANCY.kind, model.TENANCY.name);
    h.put(model.NAMESPACE, name, { ID: name, ...value });
  };
  const ACLs = { PolicyDefaults: ['p'] };

  test('the present ones stay, and deleted ones return without their ACL defaults', () => {
    const h = cluster();
    for (const name of ['changed', 'deleted']) found(h, name, { ACLs });
    const backup = h.save();
    for (const name of ['changed', 'added']) found(h, name);
    h.drop(model.NAMESPACE, 'deleted');
    expect(h.plan(backup).effects).toEqual({ namespaces: { added: 1, kept: 2 } });
    h.restore(backup);
    for (const ID of ['added', 'changed', 'deleted']) expect(h.value(model.NAMESPACE, ID)).toEqual({ ID });
  });

  test.each([false, true])('with the ACL objects, a newer one goes, unless it has a session (%s)', (hasSession) => {
    const h = cluster();
    const backup = h.save();
    found(h, 'shop');
    h.session('s', { tenant: SHOP });
    h.kv({ verb: 'lock', key: qualify(SHOP, 'k'), value: Buffer.from(''), flags: 0n, session: 's' });
    if (!hasSession) h.end('s');
    h.restore(backup, true);
    const isThere = [model.hasTenants(h.tables), h.value(model.NAMESPACE, 'shop') !== null, h.tables.kv.size === 1];
    expect(isThere).toEqual([hasSession, hasSession, hasSession]);
  });

  test("a name that another tenant has taken is refused, because its tokens would read the former one's data", () => {
    const h = cluster();
    found(h, 'shop');
    const backup = h.save();
    found(h, 'shop', { ID: 'another' });
    const { obstacle } = h.plan(backup);
    expect(obstacle).toMatch(/^the namespace "shop" was deleted and created again .* restore the ACL objects, too$/);
    expect(h.restore(backup)).toEqual({ kind: 'error', message: obstacle });
    h.session('s', { tenant: SHOP });
    expect(h.restore(backup, true).message).toMatch(/delete it first$/);
    h.end('s');
    expect([h.restore(backup, true), h.value(model.NAMESPACE, 'shop')]).toEqual([DONE, { ID: 'shop' }]);
  });

  test("a plan refuses a key that would become a tenant's", () => {
    const h = cluster();
    h.kv({ verb: 'set', key: qualify(SHOP, 'k'), value: Buffer.from(''), flags: 0n });
    const backup = h.save();
    found(h, 'shop');
    expect([h.plan(backup).obstacle, h.plan(backup, true).obstacle]).toEqual([
      expect.stringMatching(/U\+001F/),
      undefined,
    ]);
  });
});

test.each([
  ['its own backup leaves the present invitations', OWN, false, ['later']],
  ['a restore of the ACL objects ends all invitations', OWN, true, []],
  ["another cluster's backup ends all invitations", OTHER, false, []],
])('%s', (_name, id, restoresAcls, expected) => {
  const h = cluster();
  h.put(model.INVITATION, 'revoked');
  const backup = h.save();
  h.drop(model.INVITATION, 'revoked');
  h.put(model.INVITATION, 'later');
  h.put(model.CLUSTER_ID.kind, model.CLUSTER_ID.name, id);
  expect(h.restore(backup, restoresAcls)).toEqual(DONE);
  expect(h.tables.entries.ofKind(model.INVITATION).map(({ name }) => name)).toEqual(expected);
});
