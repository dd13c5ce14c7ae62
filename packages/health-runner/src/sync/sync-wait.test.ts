import { RunnerFixture, service } from '../testing/runner-fixture';

let agent: RunnerFixture;
beforeEach(async () => void (agent = await new RunnerFixture({ syncWaitMs: 3_000 }).start()));
afterEach(() => agent.stop());

const register = (name: string) =>
  agent.runner.registerService(service({ name, check: { ttl: '1h' } }), { replaceExistingChecks: false });

test('the catalog has a change when its call returns', async () => {
  const found = async (name: string) => (await register(name)).ok && agent.catalogServices().includes(name);
  expect(await Promise.all(['a', 'b'].map(found))).toEqual([true, true]);
  await agent.runner.deregisterService('b');
  expect(agent.catalogServices()).toEqual(['a']);
  await agent.runner.updateTtl('service:a', 'passing', '');
  expect(agent.catalogChecks()).toEqual(['service:a passing']);
});

test('while the servers do not respond, only the first change waits', async () => {
  const propose = agent.state.propose.bind(agent.state);
  let resume;
  const resumed = new Promise((resolve) => (resume = resolve));
  jest.spyOn(agent.state, 'propose').mockImplementation((...request) => resumed.then(() => propose(...request)));
  const first = register('a');
  await agent.clock.elapse(0);
  await agent.clock.elapse(3_000);
  expect([await first, await register('b'), agent.catalogServices()]).toEqual([{ ok: true }, { ok: true }, []]);
  resume();
  await agent.clock.elapse(0);
  await register('c');
  expect(agent.catalogServices()).toEqual(['a', 'b', 'c']);
});

test('while syncs fail, a change neither waits nor hastens the retry', async () => {
  const propose = jest.spyOn(agent.state, 'propose').mockResolvedValue({ kind: 'noLeader' });
  await register('a');
  propose.mockClear();
  expect(await register('b')).toEqual({ ok: true });
  expect(propose).not.toHaveBeenCalled();
});
