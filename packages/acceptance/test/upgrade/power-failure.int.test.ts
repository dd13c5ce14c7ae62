import { type AgentProcess, eventually, type ProcessCluster, TRIBUNE, UNSECURED } from '@tribune/testkit';
import { hasNewCommands, usesNewCommands } from '../../src/previous-release';
import { disposeWithPrimary, startPrevious } from '../../src/upgraded-cluster';

/** Gossip on the upgraded servers does not know the third one when they start: it must be treated as an earlier version. */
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
    expect(await usesNewCommands(a.http)).toBe(hasNewCommands);
    expect(await a.http.put('/v1/kv/between', 'x')).toBe('true');

    await previous.start().ready();
    await eventually('it has the writes of the others', async () => {
      return (await previous.http.send('GET', '/v1/kv/between?raw&stale')).text === 'x';
    });
    expect(previous.isRunning).toBe(true);

    await previous.process.stop('SIGTERM');
    await previous.run(TRIBUNE).start().ready();
    await eventually('new commands', () => usesNewCommands(a.http));
    await eventually('the leader has stored that the upgrade is complete', async () =>
      cluster.servers.some(({ process }) =>
        process.output.includes('all servers support the commands of this version'),
      ),
    );
    // From now on a missing server does not matter.
    await Promise.all(cluster.servers.map((server) => server.kill()));
    for (const server of [a, b]) server.start();
    await cluster.ready();
    expect(await usesNewCommands(a.http)).toBe(true);
  });
});
