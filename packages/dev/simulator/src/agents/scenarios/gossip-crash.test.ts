import type { SimAgent } from '../agent';
import type { Cluster } from '../cluster';
import { withCluster } from '../outside-jest';

/** The protocol's bound: one round of probes of eight members, one full probe, and the longest suspicion. */
const DETECTION_MS = 8 * 1_000 + 8 * 1_000 + 24_000;
const [ALIVE, FAILED] = [1, 4];

/** A row of `/v1/coordinate/nodes`, in seconds. */
interface Placed {
  readonly Node: string;
  readonly Coord: { readonly Vec: readonly number[]; readonly Height: number; readonly Adjustment: number };
}

/** The estimated round-trip time, as serf computes it. */
function distance({ Coord: a }: Placed, { Coord: b }: Placed): number {
  const raw = Math.hypot(...a.Vec.map((component, at) => component - b.Vec[at]!)) + a.Height + b.Height;
  const adjusted = raw + a.Adjustment + b.Adjustment;
  return adjusted > 0 ? adjusted : raw;
}

/** Waits until all running agents and the catalog agree whether an agent is alive. */
async function allAgree(cluster: Cluster, { name }: SimAgent, isAlive: boolean): Promise<void> {
  for (const observer of cluster.agents.filter(({ process }) => process.isAlive))
    await cluster.until(`${observer.name} knows of ${name}`, async () => {
      const { status, text } = await cluster.ask(observer, 'GET /agent/members');
      const members = status === 200 ? (JSON.parse(text) as { Name: string; Status: number }[]) : [];
      return members.find(({ Name }) => Name === name)?.Status === (isAlive ? ALIVE : FAILED);
    });
  await cluster.until(`the catalog knows of ${name}`, async () => {
    const checks = await cluster.json<{ Status: string }[]>(cluster.agents[0]!, `GET /health/node/${name}`);
    return checks[0]?.Status === (isAlive ? 'passing' : 'critical');
  });
}

async function expectCoordinates(cluster: Cluster): Promise<void> {
  const [server, client] = [cluster.agents[0]!, cluster.agents[7]!];
  const get = <T>(path: string): Promise<T> => cluster.json(server, `GET ${path}`);
  await cluster.until('all coordinates', async () => (await get<Placed[]>('/coordinate/nodes')).length === 8);
  const all = await get<Placed[]>('/coordinate/nodes');
  const nodes = await get<{ Node: string }[]>(`/catalog/nodes?near=${client.name}`);
  const [own] = await get<[Placed]>(`/coordinate/node/${client.name}`);
  const near = nodes.map(({ Node }) => all.find((placed) => placed.Node === Node)!);
  expect(near).toHaveLength(8);
  expect(near).toContainEqual(own);
  const distances = near.map((placed) => distance(own, placed));
  for (const [at, next] of distances.slice(1).entries()) expect(next + 1e-9).toBeGreaterThanOrEqual(distances[at]!);

  const areas = await get<{ Coordinates: Placed[] }[]>('/coordinate/datacenters');
  expect(areas).toMatchObject([{ Datacenter: 'dc1', AreaID: 'wan' }]);
  expect(areas[0]!.Coordinates.map(({ Node }) => Node)).toContain(server.name);

  const { code, printed } = await cluster.command(server, `rtt ${server.name} ${client.name}`);
  const line = /^Estimated server-1 <-> client-5 rtt: (\d+\.\d{3}) ms \(using LAN coordinates\)$/m;
  expect(code).toBe(0);
  expect(Number(line.exec(printed)?.[1])).toBeGreaterThan(0);
}

test('a killed agent is detected by seven others within the bound of the protocol, and they keep coordinates', () =>
  withCluster({ seed: 1, hasAcls: false, clientAgents: 5 }, async (cluster) => {
    const { timeline } = cluster;
    for (const agent of cluster.agents) await allAgree(cluster, agent, true);
    for (const victim of cluster.clientAgents.slice(0, 2)) {
      const killedMs = timeline.nowMs;
      victim.process.kill();
      await allAgree(cluster, victim, false);
      expect(timeline.nowMs - killedMs).toBeLessThanOrEqual(DETECTION_MS);
      victim.start();
      await allAgree(cluster, victim, true);
    }
    await expectCoordinates(cluster);
  }));
