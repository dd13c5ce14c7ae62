// Each test puts one heavy load on the agents, whose caches have their real sizes, and measures what they keep of it.
import { randomUUID } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { inParallel } from '../../src/wire';
import { chosenLayout, Cluster, MANAGEMENT } from '../matrix/fixture/cluster';
import { GrpcConnections } from '../matrix/transports/grpc';
import { totalsOfAll, type Totals } from './measurement';

const MIB = 1 << 20;
/** By then, what agents keep for a shortened time has expired. */
const QUIET_MS = 5_000;
const SHORTEST_TTL_MS = 61_000;

const directory = mkdtempSync(join(tmpdir(), 'tribune-memory-'));
const cluster = new Cluster();

beforeAll(async () => {
  cluster.layout = chosenLayout();
  cluster.environment = {
    NODE_OPTIONS: `--expose-gc --require ${JSON.stringify(join(__dirname, 'probe.cjs'))}`,
    PROBE_DIRECTORY: directory,
    PROBE_KEEPS: 'platform.mapEntries protocol.unreadBytes',
  };
  await cluster.start();
});
afterAll(async () => {
  await cluster.stop();
  rmSync(directory, { recursive: true });
});

/** Returns the processes in which an amount has grown by more than `max` during a load. */
async function excessOf(
  amountOf: (one: Totals) => number,
  max: number,
  load: () => Promise<unknown>,
): Promise<readonly string[]> {
  const before = await totalsOfAll(directory);
  await load();
  const growths = [...(await totalsOfAll(directory))].map(
    ([name, after]) => [name, amountOf(after) - amountOf(before.get(name)!)] as const,
  );
  expect(growths.length).toBeGreaterThanOrEqual(4);
  console.log(growths.map(([name, growth]) => `${name}: ${growth >> 10} KiB more`).join('\n'));
  return growths.filter(([, growth]) => growth > max).map(([name, growth]) => `${name}: +${growth}`);
}

const heapOf = ({ heapBytes }: Totals): number => heapBytes;

/** Parsed, it takes about a quarter of a megabyte. */
const policy = (Name: string, version: number): object => ({
  Name,
  Rules: Array.from({ length: 1_000 }, (_, at) => `key_prefix "${at || `v${version}`}/" { policy = "read" }`).join(
    '\n',
  ),
});

/** Each has an identity of its own, so no two have the same rules. */
async function createTokens(count: number, ID: string, more: object = {}): Promise<readonly string[]> {
  const secrets = Array.from({ length: count }, () => randomUUID());
  await inParallel(count, 16, async (at) => {
    const ServiceIdentities = [{ ServiceName: `of-${secrets[at]}` }];
    await cluster.manage('PUT /v1/acl/token', {
      SecretID: secrets[at],
      Policies: [{ ID }],
      ServiceIdentities,
      ...more,
    });
  });
  return secrets;
}

/** A client agent resolves a token in one way for reads of the state, and in another for its own routes. */
const use = (secrets: readonly string[], agents = cluster.agents): Promise<unknown> =>
  inParallel(secrets.length, 8, async (at) => {
    for (const agent of agents) {
      expect((await cluster.send('GET /v1/kv/5/a', undefined, agent, secrets[at])).status).toBe(404);
      await cluster.manage('GET /v1/agent/services', undefined, agent, secrets[at]);
    }
  });

test('tokens share a policy, and its edits leave nothing behind', async () => {
  const { ID } = await cluster.manage('PUT /v1/acl/policy', policy('edited', 0));
  const secrets = await createTokens(100, ID);
  await use(secrets.slice(0, 10));
  const edit = async (): Promise<void> => {
    for (let version = 1; version <= 5; version++) {
      await cluster.manage(`PUT /v1/acl/policy/${ID}`, policy('edited', version));
      await use(secrets);
    }
    await sleep(QUIET_MS);
  };
  // A client agent stores the text of each token's policies for an outage.
  expect(await excessOf(heapOf, 16 * MIB, edit)).toEqual([]);
});

test('the servers keep nothing of tokens that have expired', async () => {
  const { ID } = await cluster.manage('PUT /v1/acl/policy', policy('short-lived', 0));
  const live = async (): Promise<void> => {
    for (let round = 0; round < 10; round++)
      await use(await createTokens(100, ID, { ExpirationTTL: `${SHORTEST_TTL_MS}ms` }), cluster.servers);
    await sleep(SHORTEST_TTL_MS);
    await cluster.until('the tokens are gone', `GET /v1/acl/tokens?policy=${ID}`, ({ length }) => length === 0);
    await sleep(QUIET_MS);
  };
  expect(await excessOf(heapOf, 5 * MIB, live)).toEqual([]);
});

test.each(['client', 'leader'] as const)('watchers that stop reading at the %s hold few messages', async (role) => {
  const grpc = new GrpcConnections();
  const headers = { 'x-consul-token': MANAGEMENT };
  const watch = (): void => {
    for (let count = 0; count < 100; count++)
      grpc.open(cluster[role], 'tribune.kv.v1.KV/Watch', headers).write({ prefix: `${role}/` });
  };
  // The first ones stall amid changes, and the others amid their snapshot.
  const stall = async (): Promise<void> => {
    watch();
    for (let at = 0; at < 60; at++) await cluster.manage(`PUT /v1/kv/${role}/${at}`, randomUUID().repeat(3_000));
    watch();
    await sleep(2 * QUIET_MS);
  };
  const excess = excessOf(({ heapBytes, nativeBytes }) => heapBytes + nativeBytes, 128 * MIB, stall);
  expect(await excess.finally(() => grpc.close())).toEqual([]);
});
