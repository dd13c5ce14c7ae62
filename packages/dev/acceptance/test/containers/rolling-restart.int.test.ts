import { eventually } from '@tribune/testkit';
import { ComposeProject } from '../../src/containers/compose-project';
import { SECURE_CLUSTER, startSecureCluster } from '../../src/containers/secure-cluster';
import { StaleReader } from '../../src/workload/stale-reader';
import { SteadyWriter } from '../../src/workload/steady-writer';

const SERVERS = ['server-1', 'server-2', 'server-3'];
const WRITES_BETWEEN = 50;
/** A write holds its connection for up to 7 s during an election, and the agent allows one address 200 connections. */
const WRITES_PER_SECOND = 20;

interface Peer {
  readonly ID: string;
  readonly Node: string;
  readonly Address: string;
  readonly Voter: boolean;
}

/** As a rolling update on Kubernetes: each server returns with its name and its volume, but with another address. */
describe('three servers that are recreated one after another', () => {
  const project = new ComposeProject(SECURE_CLUSTER);
  afterAll(() => project.down());

  it('keep identity and vote, lose no write, and keep answering stale reads', async () => {
    await startSecureCluster(project);
    const client = await project.container('client');
    const http = await client.http();
    const peers = async (): Promise<readonly Peer[]> =>
      (await http.json<{ Servers: Peer[] }>('/v1/operator/raft/configuration')).Servers;
    const peer = async (name: string): Promise<Peer> => (await peers()).find(({ Node }) => Node === name)!;
    await eventually('three voters', async () => (await peers()).filter(({ Voter }) => Voter).length === 3);
    await http.put('/v1/kv/kept', 'value');

    const doors = [{ host: '127.0.0.1', ports: { http: await client.port('8500') } }];
    const writer = new SteadyWriter(doors, 'rolling/').start(WRITES_PER_SECOND);
    const reader = new StaleReader(doors, 'kept').start(100);
    for (const name of SERVERS) {
      const before = await peer(name);
      await project.move(name);
      const server = await project.container(name);
      await server.healthy();
      const address = `${await server.address()}:8300`;
      expect(address).not.toBe(before.Address);
      await eventually(`the new address of ${name}`, async () => (await peer(name))?.Address === address);
      expect(await peer(name)).toMatchObject({ ID: before.ID, Voter: true });
      expect(await peers()).toHaveLength(SERVERS.length);
      const goal = writer.acknowledged.length + WRITES_BETWEEN;
      await eventually('writes go on', async () => writer.acknowledged.length >= goal);
    }
    await Promise.all([writer.stop(), reader.stop()]);

    const there = new Set(await http.json<string[]>('/v1/kv/rolling/?keys'));
    expect(writer.acknowledged.filter((key) => !there.has(key))).toEqual([]);
    expect(reader.failures).toEqual([]);
    http.close();
  });
});
