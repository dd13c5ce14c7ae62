import { hash, randomBytes } from 'node:crypto';
import { cpSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { eventually } from '@tribune/testkit';
import type { Machine } from '../../src/migration/machine';
import { ProductionCluster } from '../../src/migration/production-cluster';

const LARGEST = 16 << 20;

let cluster: ProductionCluster;
const digests = new Map<string, string>();

beforeAll(async () => {
  cluster = await ProductionCluster.create({ limits: { kv_max_value_size: LARGEST + 1 } });
  await cluster.start(0);
});
afterAll(() => cluster.dispose('large values'));

async function write(server: Machine, key: string): Promise<void> {
  const value = randomBytes(LARGEST / 2).toString('hex');
  await server.api('PUT', `/v1/kv/${key}`, value);
  digests.set(key, hash('sha1', btoa(value)));
}

/** Consul's client agent reads them. */
async function expectValues(): Promise<void> {
  for (const [key, digest] of digests) {
    const [{ Value }] = await eventually(key, () =>
      cluster.clients[0]!.api<[{ Value: string }]>('GET', `/v1/kv/${key}`),
    );
    expect(hash('sha1', Value)).toBe(digest);
  }
}

async function rollBack(from: Machine): Promise<void> {
  const exported = join(cluster.folder, 'rollback');
  await from.tribuneCommand('migrate', 'freeze');
  await from.tribuneCommand('migrate', 'export', '-raft-dir', exported);
  await Promise.all(cluster.servers.map((server) => server.stop('SIGTERM')));
  for (const server of cluster.servers) {
    const raft = join(server.agent.dataFolder, 'raft');
    renameSync(raft, `${raft}.tribune`);
    cpSync(exported, raft, { recursive: true });
    server.startConsul();
  }
}

test("the largest values survive a cutover, a restore of Consul's snapshot and a rollback", async () => {
  const [first, second, last] = await cluster.leaderLast();
  await last.api('PUT', '/v1/kv/before', 'x'.repeat(LARGEST + 1));
  await expect(last.tribuneCommand('migrate', 'check')).rejects.toThrow(`key before has ${LARGEST + 1} bytes`);
  await write(last, 'before');
  expect(await last.tribuneCommand('migrate', 'check')).toContain('Ready to migrate');
  expect(await last.tribuneCommand('migrate', 'rehearse', '-values')).toContain('no unexplained differences');
  for (const server of [first, second]) {
    await server.stop('SIGTERM');
    await server.startTribune().follows();
  }
  await write(last, 'followed');
  const snapshot = await last.saveSnapshot(join(cluster.folder, 'consul.snap'));
  await eventually('the readiness', () => last.tribuneCommand('migrate', 'cutover', '-dry-run'));
  await last.tribuneCommand('migrate', 'cutover');
  await last.stop('SIGTERM');
  await last.startTribune().isReady();
  await cluster.hasVoters(3);
  await expectValues();

  await first.api('DELETE', '/v1/kv/before');
  await first.tribuneCommand('snapshot', 'restore', snapshot);
  await write(second, 'after');
  await rollBack(first);
  await expectValues();
});
