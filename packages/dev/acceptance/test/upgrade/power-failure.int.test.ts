import { type AgentProcess, eventually, type ProcessCluster, TRIBUNE, UNSECURED } from '@tribune/testkit';
import { disposeWithPrimary, startPrevious } from '../../src/upgraded-cluster';

/** Gossip on the upgraded servers does not know the third one when they start. */
describe('a power failure after two of three servers were upgraded', () => {
  let cluster: ProcessCluster;

  beforeAll(async () => {
    cluster = await startPrevious({ ...UNSECURED, clientAgents: 0 });
  });
  afterAll(() => disposeWithPrimary(cluster));

  it('does not stop the server of the previous release when it returns', async () => {
    const [a, b, previous] = cluster.servers as [AgentProcess, AgentProcess, AgentProcess];
    for (const server of [a, b]) {
      await server.process.stop('SIGTERM');
      await server.run(TRIBUNE).start().ready();
    }
    await Promise.all(cluster.servers.map((server) => server.kill()));
    for (const server of [a, b]) server.start();
    await cluster.ready();
    expect(await a.http.put('/v1/kv/between', 'x')).toBe('true');

    await previous.start().ready();
    await eventually('it has the writes of the others', async () => {
      return (await previous.http.send('GET', '/v1/kv/between?raw&stale')).text === 'x';
    });
    expect(previous.isRunning).toBe(true);

    await previous.process.stop('SIGTERM');
    await previous.run(TRIBUNE).start().ready();
    await Promise.all(cluster.servers.map((server) => server.kill()));
    for (const server of [a, b]) server.start();
    await cluster.ready();
    expect((await a.http.read('/v1/kv/between?raw')).text).toBe('x');
  });
});
