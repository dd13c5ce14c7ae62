import { decodeCommand } from '@tribune/state-store';
import { RunnerFixture } from '../testing/runner-fixture';
import { hiddenWorseChecks } from './worse-checks';

test('a service whose token was deleted still turns critical, and does not come back by itself', async () => {
  const agent = await new RunnerFixture({}, { secretOf: (name) => (name === 'agent' ? 'of-the-agent' : '') }).start();
  await agent.register({ name: 'web', token: 'of-web', check: { ttl: '10s' } });
  await agent.runner.updateTtl('service:web', 'passing', 'fine');
  await agent.clock.elapse(0);
  expect(agent.catalogChecks()).toEqual(['service:web passing fine']);

  const propose = agent.state.propose.bind(agent.state);
  const sent: unknown[] = [];
  agent.state.propose = async (bytes: Uint8Array, token = '') => {
    if (token === 'of-web') return { kind: 'refused', reason: 'ACL not found', denied: true } as never;
    sent.push([token, decodeCommand(bytes)]);
    return propose(bytes);
  };
  await agent.clock.elapse(11_000);
  expect(agent.catalogChecks()).toEqual([expect.stringContaining('service:web critical TTL expired')]);
  expect(sent).toEqual([['of-the-agent', expect.objectContaining({ type: 'register', skipNodeUpdate: true })]]);
  expect(sent[0]).not.toHaveProperty('1.service.id');

  await agent.runner.updateTtl('service:web', 'passing', 'fine');
  await agent.clock.elapse(1_000);
  expect(agent.catalogChecks()).toEqual([expect.stringContaining('service:web critical')]);
  await agent.stop();
});

test('of the checks that the agent cannot read, only failing ones of services are offered to the servers', () => {
  const tables = { nodes: new Map([['n1', {}]]), services: { get: (_node: string, id: string) => id === 'visible' } };
  const check = (serviceId: string, status: string) => ({ node: 'n1', serviceId, status });
  const dead = check('shop/web', 'critical');
  const checks = [dead, check('shop/web', 'passing'), check('', 'critical'), check('visible', 'critical')];
  const header = { type: 'register', node: { node: 'n1' }, skipNodeUpdate: true };
  const refused = { ...header, service: { id: 'shop/web' }, checks };
  expect(hiddenWorseChecks(refused as never, tables as never)).toEqual({ ...header, checks: [dead] });
  tables.nodes.clear();
  expect(hiddenWorseChecks(refused as never, tables as never)).toBeUndefined();
});
