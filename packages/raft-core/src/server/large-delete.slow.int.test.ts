import { Metrics, silentLogger, systemClock, systemRandom } from '@tribune/platform';
import { connectState } from '@tribune/protocol';
import { createReplica } from '@tribune/replica';
import { kvList } from '@tribune/state-store';
import { eventually } from '@tribune/testkit';
import { FakePool } from '../testing/fake-membership';
import { setKey, TestServer, write } from '../testing/test-server';

const ports = { clock: systemClock, random: systemRandom, logger: silentLogger };
const KEYS = 34_000;

test('replicas lose all keys of a very large tree at once, and keep the others', async () => {
  const server = await (await TestServer.create('one', new FakePool(), { bootstrapExpect: 1 })).start();
  await eventually(() => server.isLeader);
  const state = connectState({ security: 'plain', servers: () => [server.address], ...ports });
  const replicas = (['all', 'on-demand'] as const).map((topics) =>
    createReplica({ topics }, { ...ports, state, metrics: new Metrics() }),
  );
  try {
    const operationOf = (key: string) => ({ kind: 'kv', operation: setKey(key, 'x').operation });
    for (let from = 0; from < KEYS; from += 1_000)
      await write(state, {
        type: 'txn',
        operations: Array.from({ length: 1_000 }, (_, i) => operationOf(`m/${from + i}`)),
      });
    await write(state, setKey('other', 'x'));
    await Promise.all(replicas.map((replica) => replica.start()));
    const topics = ['m/', 'm/17', 'other'].map((prefix) => ({ kind: 'kvPrefix', prefix }));
    await Promise.all([replicas[0].whenReady(), replicas[1].require(topics)]);
    const before = replicas.map(({ tables }) => kvList(tables, 'm/17').index);
    const sizes = new Set<number>();
    for (const replica of replicas) replica.follow(() => sizes.add(replica.tables.kv.size), []);
    const woken = replicas.map((replica) => new Promise<void>((resolve) => replica.park(['kv-prefix/m/17'], resolve)));
    await write(state, { type: 'kv', operation: { verb: 'delete-tree', key: 'm/' } });
    await Promise.all(woken);
    expect([...sizes].filter((size) => size !== KEYS + 1)).toEqual([1]);
    for (const [at, { tables }] of replicas.entries()) {
      expect([...tables.kv.rows()].map(({ key }) => key)).toEqual(['other']);
      expect(kvList(tables, 'm/17').index).toBeGreaterThan(before[at]);
    }
  } finally {
    await Promise.all(replicas.map((replica) => replica.stop()));
    state.close();
    await server.remove();
  }
});
