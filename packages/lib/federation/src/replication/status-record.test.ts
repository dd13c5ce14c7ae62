import { seededRandom, silentLogger } from '@tribune/platform';
import { LeaderHold, Writes } from '@tribune/replica';
import { LocalState, SimClock } from '@tribune/testkit';
import { keyRule } from '../testing/replication-rule';
import { copiedKeys, CopiedKeysRecord } from './kv/copied-keys-record';
import { ServerWrites } from './server-writes';
import { statusNamed, StatusRecord, type ReplicationStatus } from './status-record';

interface Status extends ReplicationStatus {
  readonly index: number;
}

function scene() {
  const clock = new SimClock();
  const state = new LocalState(clock);
  const writes = new ServerWrites(
    new Writes(state, new LeaderHold(clock, seededRandom(1), { leaderHoldMs: 0 })),
    state.view,
    { nodeName: 'n1' },
  );
  const common = { view: state.view, writes, clock, logger: silentLogger };
  return { ...common, state, record: () => new StatusRecord<Status>('primary', { source: 'dc1', index: 0 }, common) };
}

test('what another server has copied meanwhile counts', async () => {
  const { clock, record } = scene();
  const [one, other] = [record(), record()];
  await one.succeeded({ index: 1 });
  clock.advance(3_600_000);
  expect(one.ageMs).toBeGreaterThanOrEqual(3_600_000);
  await other.succeeded({ index: 2 });
  expect(one.ageMs).toBeLessThan(2_000);
});

test('a status that could not be written is written as soon as there is a leader', async () => {
  const { clock, state, view, record } = scene();
  const one = record();
  state.setLeading(false);
  await one.succeeded({ index: 1 });
  expect(statusNamed(view.tables, 'primary')).toBeUndefined();
  state.setLeading(true);
  clock.advance(1_000);
  await one.succeeded({ index: 1 });
  expect(statusNamed(view.tables, 'primary')).toMatchObject({ source: 'dc1', index: 1 });
});

test('so are the copied keys, by which other datacenters notice loops', async () => {
  const { state, view, writes } = scene();
  const record = new CopiedKeysRecord({ view, writes });
  const rule = keyRule({ prefix: 'app/' });
  const origins = [{ datacenter: 'dc1', prefix: 'app/' }];
  state.setLeading(false);
  await expect(record.put(rule, origins)).rejects.toMatchObject({ code: 'NO_LEADER' });
  state.setLeading(true);
  await record.put(rule, origins);
  expect(copiedKeys(view.tables)).toEqual([{ prefix: 'app/', origins }]);
  const { revision } = view;
  await record.put(rule, origins);
  expect(view.revision).toBe(revision);
});
