import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { inspectUpgrade } from '@tribune/launcher';
import { harness } from '@tribune/state-store/testing';
import { CHANGES } from './changes';

const member = (name, tags, address = '127.0.0.1') => ({
  name,
  address,
  pool: 'lan',
  tags: { build: '2.1.0:tribune', tribune: '0.6.0+7a2b1109', ...tags },
});
const peering = (more) => ({
  type: 'entry-set',
  kind: 'peering',
  name: 'west',
  value: JSON.stringify({ State: 'ACTIVE', ...more }),
});

function findings({ commands = [], hcl = '', members = [member('client')], needingVolumes = [] }) {
  const state = harness();
  for (const command of commands) state.apply(command);
  const inspected = {
    running: { members: [member('server', { role: 'consul', level: '8' }), ...members], needingVolumes },
    view: state.machine.view,
    local: inspectUpgrade(['-node=client', '-bind=127.0.0.1', '-data-dir=unused', `-hcl=${hcl}`]),
  };
  return CHANGES.flatMap(({ name, find }) => find?.(inspected).map((line) => `[${name}] ${line}`) ?? []);
}

test.each([
  [/^\[versions] old runs Tribune 0\.5\.1/, { members: [member('old', { tribune: '0.5.1' })] }],
  [/^\[versions] held holds the cluster at level 7/, { members: [member('held', { role: 'consul', level: '7' })] }],
  [/^\[configuration] .*pieces\.owner/, { hcl: 'pieces { gossip { address = "10.0.0.1:8311" } }' }],
  [/^\[validation] /, { hcl: 'limits { kv_max_value_size = 52428800 }' }],
  [/^\[acl-mode] server lacks/, { members: [member('strict', { role: 'consul', level: '8', acls: '1' })] }],
  [/^\[address] .*keep 127\.0\.0\.2/, { members: [member('client', {}, '127.0.0.2')] }],
  [/^\[volumes] The gossip of server/, { needingVolumes: ['gossip of server'] }],
  [/^\[peerings] The peering west/, { commands: [peering()] }],
  [
    /^\[subsets] A subset of web/,
    {
      commands: [
        {
          type: 'entry-set',
          kind: 'service-resolver',
          name: 'web',
          value: JSON.stringify({
            Kind: 'service-resolver',
            Name: 'web',
            Subsets: { v2: { Filter: 'Service.Meta["v"] matches "^2"' } },
          }),
        },
      ],
    },
  ],
])('%s is the only finding', (line, cluster) => {
  expect(findings(cluster)).toEqual([expect.stringMatching(line)]);
});

test("a cluster of the previous release with Consul's agents and a peering is ready", () => {
  const members = [member('client'), { ...member('consul'), tags: { build: '1.22.7:abc' } }];
  expect(findings({ members, commands: [peering({ stream: { secret: 's' } })] })).toEqual([]);
});

test.each([
  ['', 0],
  ['dns_config { allow_stale = false }', 1],
  ['dns_config { max_stale = "5s" }', 1],
])('the configuration %j gets %i notes on the age of DNS answers', (hcl, count) => {
  const local = inspectUpgrade(['-node=client', '-bind=127.0.0.1', '-data-dir=unused', `-hcl=${hcl}`]);
  expect(CHANGES.find(({ name }) => name === 'staleness').note({ local })).toHaveLength(count);
});

test('each step of the upgrade guide has a rule, or a comment with the reason why not', () => {
  const guide = readFileSync(join(__dirname, '../../../../../docs/guides/upgrade.md'), 'utf8');
  const REASON = /<!-- No check: .{20,} -->$/;
  const steps = guide
    .split(/^## /m)
    .find((section) => section.startsWith('Upgrade steps'))
    .match(/^- .*/gm);
  const hasRule = (step) => CHANGES.some(({ name }) => step.endsWith(`(Check: \`${name}\`.)`));
  expect(steps.filter(hasRule).length).toBeGreaterThan(0);
  expect(steps.filter((step) => !hasRule(step) && !REASON.test(step))).toEqual([]);
});
