import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { inspectUpgrade } from '@tribune/launcher';
import { encodeRecord, LEVEL, NO_RECORD, SEALS_REQUIRED } from '@tribune/model';
import { BUILD } from '@tribune/platform';
import { harness } from '@tribune/state-store/testing';
import { AFTER, changesFor, OF_EVERY_UPGRADE } from './changes';
import { versionOf } from './running';

interface Cluster {
  readonly commands?: readonly object[];
  readonly hcl?: string;
  readonly running?: object;
  readonly service?: object;
}

const entry = (Kind: string, Name: string, members: object): object => ({
  type: 'entry-set',
  kind: Kind,
  name: Name,
  value: JSON.stringify({ Kind, Name, ...members }),
});

const value = encodeRecord({ ...NO_RECORD, managed: [{ kind: 'key', name: 'prod/db' }] });
const RECORD = { type: 'kv', operation: { verb: 'set', key: 'tribune/apply/shop', value, flags: 0n } };

/** Returns the names of the findings for upgraded servers with a client agent that announces this version. */
function findings(
  tribune: string | undefined,
  { commands = [], hcl = '', running, service }: Cluster,
  part = 'find',
): readonly string[] {
  const state = harness();
  for (const command of commands) state.apply(command);
  if (service) state.register('node', { service: { id: 'one', ...service } });
  const versions = new Map([['client', versionOf({ build: '2.1.0:tribune', tribune })]]);
  const inspected = {
    running: { datacenter: 'dc1', defaultPolicy: 'deny', level: LEVEL, versions, ...running },
    view: state.machine.view,
    local: inspectUpgrade(['-node=client', '-bind=127.0.0.1', '-data-dir=unused', `-hcl=${hcl}`]),
  };
  return changesFor(inspected).flatMap((change) => (change[part]?.(inspected).length ? change.name : []));
}

test.each<[name: string, lacking: string | undefined, having: string, Cluster]>([
  ['client-limits', undefined, '0.3.0', { hcl: 'limits { rpc_rate = 10 }' }],
  ['directories', '0.3.0', '0.4.0', { commands: [RECORD] }],
  [
    'prunes',
    '0.4.0+eab2cbb2',
    '0.5.0+8e7876b6',
    { commands: [RECORD, entry('key-rules', 'prod', { Keys: 'prod/', NeedsApproval: true })] },
  ],
  [
    'records',
    '0.4.0+eab2cbb2',
    '0.5.0+8e7876b6',
    { commands: [RECORD, entry(SEALS_REQUIRED.kind, SEALS_REQUIRED.name, {})] },
  ],
  [
    'token-limits',
    '0.3.0',
    '0.5.0+8e7876b6',
    { commands: [entry('control-plane-request-limit', 'all', { Source: 'token' })] },
  ],
  ['overrides', '0.3.0', '0.5.0+8e7876b6', { commands: [entry('override/n', 'web', { node: 'n', drain: true })] }],
  [
    'secondaries',
    '0.3.0',
    '0.5.0+8e7876b6',
    { hcl: 'server = true primary_datacenter = "dc0" acl { enabled = true down_policy = "deny" }' },
  ],
  [
    'local-tokens',
    '0.4.0',
    '0.5.0+8e7876b6',
    {
      commands: [entry('acl-token', 'a', { Local: true, Roles: [{ ID: 'r' }] })],
      running: { aclReplication: { failure: 'ACL not found' } },
    },
  ],
  [
    'peering-tls',
    '0.4.0',
    '0.5.0+8e7876b6',
    {
      commands: [entry('mesh', 'mesh', { Peering: { PeerThroughMeshGateways: true } })],
      service: { service: 'consul' },
    },
  ],
  [
    'authority',
    '0.4.0',
    '0.5.0+8e7876b6',
    {
      commands: [
        entry('connect-ca', 'consul', { certificate: 'intermediate' }),
        entry('connect-ca-root', 'r', { certificate: 'root' }),
      ],
      running: { isPrimary: true },
    },
  ],
  [
    'agent-cache',
    '0.4.0',
    '0.5.0+8e7876b6',
    {
      commands: [entry('control-plane-request-limit', 'all', { Mode: 'enforcing' })],
      running: { defaultPolicy: undefined, hasClientAgents: true },
    },
  ],
  ['outages', '0.3.0', '0.4.0', { hcl: 'acl { down_policy = "deny" }' }],
  [
    'proxy-config',
    '0.3.0+3016b85e',
    '0.10.0',
    { commands: [entry('proxy-defaults', 'global', { Config: { Protocol: 'http' } })] },
  ],
])('%s is found only where it has an effect, and while an agent lacks it', (name, lacking, having, cluster) => {
  expect(findings(lacking, cluster)).toEqual([name]);
  expect([findings(lacking, {}), findings(having, cluster), findings(BUILD.version, cluster)]).toEqual([[], [], []]);
});

test('a configuration that only `validate` refuses is found', () => {
  expect(findings('0.3.0', { hcl: 'limits { kv_max_value_size = 52428800 }' })).toEqual(['validation']);
});

/** These notes concern requests and environments, which the check cannot see. */
const ALWAYS = ['matches', 'responses', 'removals', 'environment'];

test.each<[string[], Cluster]>([
  [[], {}],
  [['client-limits', 'outages'], { running: { hasClientAgents: true } }],
  [['secondaries', 'local-tokens'], { running: { aclReplication: {} } }],
  [['listeners'], { service: { service: 'in', kind: 'ingress-gateway', port: 80 } }],
  [[], { service: { service: 'in', kind: 'ingress-gateway', port: 8443 } }],
  [['listeners'], { commands: [entry('proxy-defaults', 'global', { Config: { xds_fetch_timeout_ms: 1 } })] }],
  [['authority'], { commands: [entry('connect-ca', 'consul', { provider: 'vault' })] }],
  [['grpc-health'], { hcl: 'ports { grpc = 8502 }' }],
  [
    ['expected-body'],
    { hcl: String.raw`check { name = "a" http = "http://a" interval = "1s" expected_body = "\"status\":\\s*\"UP\"" }` },
  ],
])('the notes %j appear only where they can apply', (names, cluster) => {
  const running = { isUnnamedCallAllowed: false, ...cluster.running };
  expect(findings(undefined, { ...cluster, running }, 'note').filter((name) => !ALWAYS.includes(name))).toEqual(names);
});

describe('each upgrade step in the changelog has a rule that runs before its version, or a reason', () => {
  const sections = readFileSync(join(__dirname, '../../../../../CHANGELOG.md'), 'utf8')
    .split(/^## \[/m)
    .slice(1);
  const versions = sections.map((text) => text.slice(0, text.indexOf(']')));
  const REASON = /\(No check: .{20,}\)$/m;

  test.each(versions.map((version, at) => [version, at] as const))('%s', (_, at) => {
    const rules = [...OF_EVERY_UPGRADE, ...versions.slice(0, at + 2).flatMap((version) => AFTER[version] ?? [])];
    const steps = sections[at]
      .split(/^### /m)
      .filter((part) => /^(Upgrade|Breaking)/.test(part))
      .map((part) => part.split(/^- /m).map((text) => text.trim()))
      .flatMap(([heading, ...items]) => (REASON.test(heading) ? [] : items));
    const hasRule = (step: string): boolean => rules.some(({ name }) => step.endsWith(`(Check: \`${name}\`.)`));
    expect(steps.filter((step) => !hasRule(step) && !REASON.test(step))).toEqual([]);
  });
});
