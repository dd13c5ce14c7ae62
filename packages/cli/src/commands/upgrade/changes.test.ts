import { inspectUpgrade } from '@tribune/launcher';
import { encodeRecord, LEVEL, NO_RECORD, SEALS_REQUIRED } from '@tribune/model';
import { BUILD } from '@tribune/platform';
import { encodeCommand, StateMachine } from '@tribune/state-store';
import { changesFor } from './changes';
import { versionOf } from './running';

interface Cluster {
  readonly commands?: readonly object[];
  readonly hcl?: string;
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
function findings(tribune: string | undefined, { commands = [], hcl = '' }: Cluster): readonly string[] {
  const machine = new StateMachine();
  for (const command of commands) machine.apply(machine.revision + 1, encodeCommand(command));
  const versions = new Map([['client', versionOf({ build: '2.1.0:tribune', tribune })]]);
  const inspected = {
    running: { datacenter: 'dc1', defaultPolicy: 'deny', level: LEVEL, versions },
    view: machine.view,
    local: inspectUpgrade(['-node=client', '-bind=127.0.0.1', '-data-dir=unused', `-hcl=${hcl}`]),
  };
  return changesFor(inspected).flatMap(({ name, find }) => (find?.(inspected).length ? name : []));
}

test.each<[name: string, lacking: string | undefined, having: string, Cluster]>([
  ['client-limits', undefined, '0.3.0', { hcl: 'limits { rpc_rate = 10 }' }],
  ['directories', '0.3.0', '0.4.0', { commands: [RECORD] }],
  [
    'prunes',
    '0.4.0+eab2cbb2',
    '0.5.0',
    { commands: [RECORD, entry('key-rules', 'prod', { Keys: 'prod/', NeedsApproval: true })] },
  ],
  ['records', '0.4.0+eab2cbb2', '0.5.0', { commands: [RECORD, entry(SEALS_REQUIRED.kind, SEALS_REQUIRED.name, {})] }],
  ['token-limits', '0.3.0', '0.5.0', { commands: [entry('control-plane-request-limit', 'all', { Source: 'token' })] }],
  ['overrides', '0.3.0', '0.5.0', { commands: [entry('override/n', 'web', { node: 'n', drain: true })] }],
  [
    'secondaries',
    '0.3.0',
    '0.5.0',
    { hcl: 'server = true primary_datacenter = "dc0" acl { enabled = true down_policy = "deny" }' },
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
