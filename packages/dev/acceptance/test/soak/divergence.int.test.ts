import { eventually, ProcessCluster, UNSECURED, UNVARIED } from '@tribune/testkit';
import { rewriteLog } from '../../src/faults/rewrite-log';

const KEY = 'differs-on-one-server';

describe('three servers, one of which applies another value', () => {
  let cluster: ProcessCluster;

  beforeAll(async () => {
    cluster = await ProcessCluster.start({ ...UNSECURED, ...UNVARIED, clientAgents: 0 });
  });
  afterAll(() => cluster.dispose());

  it('detect it, and that server stops and refuses to start again', async () => {
    const odd = cluster.followersOf(await cluster.leader())[0]!;
    const others = cluster.followersOf(odd);
    await others[0]!.http.put(`/v1/kv/${KEY}`, 'right');
    await eventually('all servers have the value', async () => {
      return (await odd.http.send('GET', `/v1/kv/${KEY}?raw&stale`)).text === 'right';
    });
    await odd.kill();
    await rewriteLog(odd.dataFolder, 'right', 'wrong');
    odd.start();
    const began = performance.now();
    await eventually('it stops', async () => !odd.isRunning, 150_000);
    process.stdout.write(`different state on one server: stopped after ${Math.round(performance.now() - began)} ms\n`);
    expect(odd.process.output).toContain('state divergence detected');
    for (const server of others)
      expect((await server.http.send('GET', `/v1/kv/${KEY}?raw&consistent`)).text).toBe('right');
    odd.start();
    await eventually('it refuses to start again', async () => !odd.isRunning);
    expect(odd.process.output).toContain('let it join as a new server');
  }, 300_000);
});
