import { CliAgent } from './cli-agent';

let agent: CliAgent;
beforeAll(async () => void (agent = await CliAgent.start()));
afterAll(() => agent.stop());

test('a lease from its registration to its release', async () => {
  const registered = await agent.run('lease', 'register', '-name=web', '-id=web-1', '-port=80', '-tag=v1', '-ttl=1m');
  expect(registered).toMatchObject({ code: 0, stderr: '' });
  const lease = /^Lease +(\S+)$/m.exec(registered.stdout)![1]!;
  expect(registered.stdout).toMatch(/^ID +web-1\n/);
  expect((await agent.run('lease', 'list')).stdout).toMatch(/^web-1 +web +127\.0\.0\.1 +80 +1m0s +active$/m);
  expect(await agent.run('lease', 'renew', `-lease=${lease}`, 'web-1')).toMatchObject({ code: 0 });
  const drained = await agent.run('lease', 'release', `-lease=${lease}`, '-drain=1h', 'web-1');
  expect(drained).toEqual({ code: 0, stdout: 'Draining: web-1, removed after 1h\n', stderr: '' });
  expect((await agent.run('lease', 'list', '-service=web')).stdout).toMatch(/ draining$/m);
  expect((await agent.run('lease', 'release', `-lease=${lease}`, 'web-1')).stdout).toBe('Released: web-1\n');
  expect((await agent.run('lease', 'list')).stderr).toBe('No service instance belongs to a lease.\n');
});

test.each([
  [['register'], 'Missing the required -name flag'],
  [['register', '-name=web', '-ttl=1ms'], 'Invalid TTL'],
  [['renew', 'web-1'], 'Missing the required -lease flag'],
  [['renew', '-lease=x', 'web-1'], 'has ended: register the instance again'],
  [['release', '-lease=x'], 'Exactly one argument is needed'],
])('%j fails', async (args, sentence) => {
  expect(await agent.run('lease', ...args)).toMatchObject({ code: 1, stderr: expect.stringContaining(sentence) });
});
