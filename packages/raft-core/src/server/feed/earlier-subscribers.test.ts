import { ACL_KINDS, PREPARED_QUERY, TENANCY } from '@tribune/model';
import { decodeDeltas } from '@tribune/state-store';
import { harness } from '@tribune/state-store/testing';
import { inPartition, qualify, tenant } from '@tribune/tenancy';
import { SimClock } from '@tribune/testkit';
import { FeedHub } from './feed-hub';
import { feedSourceOf } from './feed-source';
import { ofDefaultTenant } from './earlier-subscribers';

const team = tenant('', 'team');

function cluster() {
  const state = harness();
  state.apply({ type: 'entry-set', ...TENANCY, value: '{}' });
  const hub = new FeedHub(feedSourceOf(state.machine), new SimClock());
  state.machine.view.follow((revision, deltas) => {
    hub.record(revision, deltas, 10);
    hub.commit(revision);
  });
  const write = (name) => {
    state.register('n1', { service: { id: name } });
    state.register('n1', { service: { id: qualify(team, name) } });
    state.register(inPartition('eu', name));
    state.createSession(`${name}-session`, { tenant: team });
    state.apply({ type: 'entry-set', kind: ACL_KINDS.policy, name, value: '{"Namespace":"team"}' });
  };
  return { state, hub, write };
}

const TOPICS = [
  { kind: 'node', node: 'n1' },
  { kind: 'catalog' },
  { kind: 'sessions' },
  { kind: 'entries', of: ACL_KINDS.policy },
];

/** Returns the text of the rows that a subscriber gets in snapshots and in deltas. */
async function received(lacksTenants) {
  const { state, hub, write } = cluster();
  write('before');
  const stream = hub.open(new AbortController().signal);
  TOPICS.forEach((topic, id) => stream.send({ kind: 'subscribe', id, topic, fromRevision: 0, lacksTenants }));
  const rows = [];
  let hasWritten = false;
  for await (const event of stream) {
    if (event.rows) rows.push(...decodeDeltas(event.rows));
    if (event.kind !== 'progress' || event.revision < state.revision) continue;
    if (hasWritten) break;
    write('after');
    hasWritten = true;
  }
  return JSON.stringify(rows);
}

test('a subscriber that does not know tenants gets only the rows of the default tenant', async () => {
  const [earlier, current] = [await received(true), await received(false)];
  expect(earlier).toMatch(/"id":"before".*"id":"after"/);
  expect(earlier).not.toMatch(/team|u001f/);
  expect(current).toMatch(/team\\u001fbefore.*before-session.*team\\u001fafter.*after-session/);
});

test.each([
  [{ Namespace: 'team' }, 'delete'],
  [{ SamenessGroup: 'all' }, 'delete'],
  [{ Failover: { Targets: [{ Partition: 'eu' }] } }, 'delete'],
  [{ Namespace: 'default', Partition: '', SamenessGroup: '', ServiceMeta: { Namespace: 'team' } }, 'put'],
])('for it, a prepared query with %j is a %s', (Service, op) => {
  const row = { kind: PREPARED_QUERY, name: 'id', value: JSON.stringify({ Service }) };
  expect(ofDefaultTenant([{ table: 'entries', op: 'put', row }])).toMatchObject([{ op }]);
});

test('it cannot take a backup, which would lack the other tenants', async () => {
  const stream = cluster().hub.open(new AbortController().signal);
  stream.send({ kind: 'subscribe', id: 1, topic: { kind: 'all' }, fromRevision: 0, lacksTenants: true });
  await expect(stream[Symbol.asyncIterator]().next()).rejects.toThrow('upgrade it');
});
