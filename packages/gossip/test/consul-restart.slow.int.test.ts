import { FAST, membersAre, startPool, stopAgents } from './pool-of-agents';

afterEach(stopAgents);

test('a client agent of Consul whose port refuses connections is suspected for the whole time', async () => {
  const overrides = { ...FAST, suspicionMult: 30, refusedSuspicionShare: 0.01 };
  const tags = { role: 'node', dc: 'dc1', build: '1.22.7:abcdef12' };
  const beganMs = performance.now();
  const [observer, stopping] = await startPool(['a', 'b'], { tags, lan: { port: 0, profile: 'lan', overrides } });
  await stopping.stop();
  await membersAre(observer, { a: 'alive', b: 'failed' });
  expect(performance.now() - beganMs).toBeGreaterThan(overrides.suspicionMult * overrides.probeIntervalMs);
});
