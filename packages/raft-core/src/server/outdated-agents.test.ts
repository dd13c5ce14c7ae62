import { OutdatedAgents } from './outdated-agents';

const member = (name, address, tribune, status = 'alive') => ({
  name,
  address,
  status,
  tags: { build: '2.1.0:tribune', tribune },
});

test.each([
  ['is outdated', [], /^old runs Tribune 0\.5\.1/],
  ['was upgraded', [member('old', '10.0.0.1', '0.6.0')], /^none$/],
  ['has failed', [member('old', '10.0.0.1', '0.5.1', 'failed')], /^none$/],
  ['shares it with a current one', [member('new', '10.0.0.1', '0.6.0')], /^none$/],
])('the refusal at the address of an agent that %s', (_, later, expected) => {
  const members = new Map();
  const agents = new OutdatedAgents(() => [...members.values()]);
  for (const one of [member('old', '10.0.0.1', '0.5.1'), ...later]) {
    members.set(one.name, one);
    agents.observe({ kind: 'known', member: one });
  }
  expect(agents.refusalAt('10.0.0.1') ?? 'none').toMatch(expected);
  expect(agents.refusalAt('10.0.0.2')).toBeUndefined();
});
