import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { chosenLayout, Cluster } from '../matrix/fixture/cluster';
import type { Agent } from '../matrix/transports/messages';
import { measureAll, type Measurement } from './measurement';
import { Visit } from './visit';

const { visits: VISITS } = JSON.parse(process.env.TRIBUNE_MEMORY!) as { readonly visits: number };
const CONCURRENT_VISITS = 6;
/** By then, what agents keep for a shortened time has expired. */
const QUIET_MS = 5_000;

/** Each agent serves at least 180 visits between the measurements, so one name or instance that stays for each visit is too much. */
const GROWTH_MAX = { names: 100, instances: 150, heapBytes: 512 << 10, nativeBytes: 3 << 20, descriptors: 30 };

const directory = mkdtempSync(join(tmpdir(), 'tribune-memory-'));
const cluster = new Cluster();
const agents = (): readonly Agent[] => [...cluster.servers, cluster.client];
let visited = 0;

beforeAll(async () => {
  cluster.layout = chosenLayout();
  cluster.environment = {
    NODE_OPTIONS: `--expose-gc --require ${JSON.stringify(join(__dirname, 'probe.cjs'))}`,
    PROBE_DIRECTORY: directory,
  };
  const telemetry = { prometheus_retention_time: '1h' };
  await cluster.start({ telemetry, raft_snapshot_threshold: 1_024, raft_trailing_logs: 256 }, { telemetry });
  const { SecretID } = await cluster.manage('PUT /v1/acl/token', {
    TemplatedPolicies: [{ TemplateName: 'builtin/dns' }],
  });
  for (const agent of agents()) await cluster.manage('PUT /v1/agent/token/dns', { Token: SecretID }, agent);
});
afterAll(() => cluster.stop());

async function measureAfter(total: number): Promise<ReadonlyMap<string, Measurement>> {
  const visit = async (): Promise<void> => {
    while (visited < total) await new Visit(cluster, agents()[visited % agents().length]!, ++visited).run();
  };
  await Promise.all(Array.from({ length: CONCURRENT_VISITS }, visit));
  await sleep(QUIET_MS);
  const measurements = await measureAll(directory, String(total));
  const rows = [...measurements].map(([name, one]) => `${name}: ${summaryOf(one)}`);
  console.log([`After ${total} visits, with heap snapshots in ${directory}:`, ...rows].join('\n'));
  return measurements;
}

function excessOf(first: Measurement, last: Measurement): readonly string[] {
  const excess = (what: string, growth: number, max: number): string[] => (growth > max ? [`${what} +${growth}`] : []);
  const totals = ['names', 'heapBytes', 'nativeBytes', 'descriptors'] as const;
  return [
    ...totals.flatMap((total) => excess(total, last[total] - first[total], GROWTH_MAX[total])),
    ...[...last.instances].flatMap(([kind, count]) =>
      excess(kind, count - (first.instances.get(kind) ?? 0), GROWTH_MAX.instances),
    ),
  ];
}

const summaryOf = ({ names, heapBytes, nativeBytes, descriptors }: Measurement): string =>
  `${names} names, heap ${heapBytes >> 10} KiB, native ${nativeBytes >> 10} KiB, ${descriptors} descriptors`;

test(`no process holds more after ${10 * VISITS} visits than after ${VISITS}`, async () => {
  const first = await measureAfter(VISITS);
  // This one shows the reader whether a growth has slowed down.
  await measureAfter(5 * VISITS);
  const last = await measureAfter(10 * VISITS);
  expect(last.size).toBeGreaterThanOrEqual(4);
  expect([...last].flatMap(([name, now]) => excessOf(first.get(name)!, now).map((one) => `${name}: ${one}`))).toEqual(
    [],
  );
  rmSync(directory, { recursive: true });
});
