import { type AgentProcess, eventually, type ProcessCluster, TRIBUNE, UNSECURED } from '@tribune/testkit';
import { disposeWithPrimary, startPrevious } from '../../src/upgraded-cluster';
import { SteadyReader } from '../../src/workload/steady-reader';
import { SteadyWriter } from '../../src/workload/steady-writer';

/** Two rounds in which the servers compare their states (30 s each), and the time to compare. */
const TWO_AUDITS_MS = 70_000;
const WRITES_PER_SECOND = 100;
const READS_PER_SECOND = 100;
const sleep = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

interface Instance {
  readonly ServiceTags: readonly string[];
}

/** The steps of docs/guides/upgrade.md, with real processes of both versions. */
describe('three servers and a client agent of the previous release', () => {
  let cluster: ProcessCluster;
  let client: AgentProcess;
  let writer: SteadyWriter;
  let reader: SteadyReader;
  let session: string;
  /** Servers that are stopped for their upgrade. */
  const away = new Set<AgentProcess>();
  const registered = new Set<string>();

  beforeAll(async () => {
    cluster = await startPrevious({ ...UNSECURED, clientAgents: 1 });
    client = cluster.clientAgents[0]!;
    const mayAsk = (server: number): boolean => !away.has(cluster.servers[server]!);
    writer = new SteadyWriter(cluster.servers, 'load/', mayAsk);
    reader = new SteadyReader(cluster.servers, writer.acknowledged, mayAsk);
  });
  afterAll(async () => {
    await writer.stop();
    await reader.stop();
    await disposeWithPrimary(cluster);
  });

  /** Every process that is not being upgraded runs, and none has reported a different state. */
  function expectNoneStopped(): void {
    for (const agent of [...cluster.servers, client]) {
      if (!agent.isRunning) throw new Error(`${agent.name} stopped:\n${agent.process.output.slice(-4_000)}`);
      expect(agent.process.output).not.toMatch(/divergence|has not the state/);
    }
  }

  async function upgrade(server: AgentProcess): Promise<void> {
    away.add(server);
    await server.process.stop('SIGTERM');
    await server.run(TRIBUNE).start().ready();
    await eventually('all servers are healthy', async () => {
      return (await server.http.send('GET', '/v1/operator/autopilot/health')).status === 200;
    });
    away.delete(server);
  }

  /** Registers a service on each server. */
  async function register(stage: string): Promise<void> {
    for (const server of cluster.servers) {
      const { name, http } = server;
      const service = `${stage}-${name}`;
      const definition = { Name: service, Tags: [stage], Check: { TTL: '60m', Status: 'passing' } };
      await http.put('/v1/agent/service/register', definition);
      await eventually(`${service} is in the catalog`, async () => (await instances(http, service)).length === 1);
      registered.add(service);
    }
  }

  const instances = (http: AgentProcess['http'], service: string): Promise<Instance[]> =>
    http.json<Instance[]>(`/v1/catalog/service/${service}`);

  /** Everything that a server stores, without the rows that the servers renew all the time. */
  async function stateOf({ http }: AgentProcess): Promise<string> {
    const catalog = ['catalog/nodes?', 'health/state/any?', 'catalog/services?'];
    const paths = ['kv/?recurse&', 'session/list?', 'config/service-defaults?', 'query?', ...catalog];
    const answers = await Promise.all(paths.map((path) => http.send('GET', `/v1/${path}stale`)));
    return answers.map(({ text }) => text).join('\n');
  }

  it('has data and load', async () => {
    const [first] = cluster.servers as [AgentProcess];
    await first.http.put('/v1/kv/flags?flags=18446744073709551615', 'before');
    session = (JSON.parse(await first.http.put('/v1/session/create', { Name: 'before', Checks: [] })) as { ID: string })
      .ID;
    expect(await first.http.put(`/v1/kv/lock?acquire=${session}`, 'held')).toBe('true');
    await client.http.put('/v1/agent/service/register', { Name: 'on-client', Port: 80, Check: { TTL: '60m' } });
    await client.http.put('/v1/agent/check/pass/service:on-client');
    await register('before');
    writer.start(WRITES_PER_SECOND);
    reader.start(READS_PER_SECOND);
    await eventually('writes', async () => writer.acknowledged.length > 500);
  });

  it('is upgraded server by server, and no server stops', async () => {
    const last = await cluster.leader();
    const [second, third] = cluster.followersOf(last) as [AgentProcess, AgentProcess];
    await upgrade(second);
    await register('one');
    await sleep(TWO_AUDITS_MS);
    expectNoneStopped();

    // An election can happen at any time: the new version must also be able to lead the previous one.
    await eventually('the upgraded server leads', async () => {
      const leader = await cluster.leader();
      if (leader === second) return true;
      await leader.http.send('POST', '/v1/operator/raft/transfer-leader');
      return false;
    });
    await register('leading');
    await sleep(TWO_AUDITS_MS);
    expectNoneStopped();

    await upgrade(third);
    await register('two');
    await sleep(TWO_AUDITS_MS);
    expectNoneStopped();

    await upgrade(last);
    await register('three');
    await sleep(TWO_AUDITS_MS);
    expectNoneStopped();
  }, 1_800_000);

  it('has lost no acknowledged write, session, lock or service', async () => {
    await client.process.stop('SIGTERM');
    await client.run(TRIBUNE).start().ready();
    await writer.stop();
    await reader.stop();
    process.stdout.write(
      `upgrade: ${writer.acknowledged.length} writes acknowledged, ${writer.failures.length} failed: ${[...new Set(writer.failures)]}; ` +
        `${reader.correct} reads correct, ${reader.failures.length} failed: ${[...new Set(reader.failures)]}\n`,
    );
    expect(reader.wrong).toEqual([]);
    expect(reader.correct).toBeGreaterThan(1_000);
    for (const { http } of [...cluster.servers, client]) {
      const rows = await http.json<{ Key: string; Value: string }[]>('/v1/kv/load/?recurse&consistent');
      const values = new Map(rows.map(({ Key, Value }) => [Key, Buffer.from(Value, 'base64').toString()]));
      expect(writer.acknowledged.filter((key) => values.get(key) !== key)).toEqual([]);
      const [flags] = await http.json<{ Flags: number }[]>('/v1/kv/flags');
      expect(flags!.Flags).toBe(Number(2n ** 64n - 1n));
      expect(await http.json('/v1/kv/lock')).toMatchObject([{ Session: session }]);
      expect(await http.json(`/v1/session/info/${session}`)).toMatchObject([{ Name: 'before' }]);
      for (const service of registered) expect(await instances(http, service)).toHaveLength(1);
      expect(await http.json('/v1/health/service/on-client?passing')).toHaveLength(1);
    }
  });

  it('has the same state on all servers', async () => {
    await eventually('equal states', async () => {
      const [first, ...others] = await Promise.all(cluster.servers.map(stateOf));
      return others.every((other) => other === first);
    });
    expectNoneStopped();
  });
});
