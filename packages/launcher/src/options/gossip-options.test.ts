import { gossipTags, loadConfig, parseFlags } from '@tribune/config';
import { PROFILES } from '@tribune/gossip';
import { gossipOptionsOf } from './gossip-options';

const machine = { hostName: () => 'host-1', interfaces: () => [] };

const load = (hcl: string) => loadConfig(parseFlags(['-data-dir=/d', '-bind=127.0.0.1', '-hcl', hcl]), machine);

/** Profile and settings of the LAN pool with this configuration. */
function lan(hcl: string) {
  const config = load(hcl);
  const { profile, overrides } = gossipOptionsOf(config, { nodeId: 'id', dataPath: '/d' }).lan;
  return { profile, knobs: { ...PROFILES[profile], ...overrides } };
}

test('the LAN pool has Consul’s profile by default', () => {
  expect(lan('')).toEqual({ profile: 'lan', knobs: PROFILES.lan });
});

test('with twice as many probes it has the profile `brisk`', () => {
  const given = 'gossip_lan { probe_interval = "500ms" probe_timeout = "250ms" }';
  expect(lan(given)).toEqual({ profile: 'brisk', knobs: PROFILES.brisk });
});

test('with other probe settings the rest is Consul’s profile', () => {
  const given = 'gossip_lan { probe_interval = "2s" probe_timeout = "500ms" }';
  expect(lan(given)).toEqual({ profile: 'lan', knobs: { ...PROFILES.lan, probeIntervalMs: 2000 } });
});

test.each([
  ['gossip_nodes = 5', { gossipNodes: 5 }],
  ['gossip_interval = "100ms"', { gossipIntervalMs: 100 }],
  ['suspicion_mult = 6', { suspicionMult: 6 }],
  ['retransmit_mult = 5', { retransmitMult: 5 }],
  ['probe_timeout = "300ms"', { probeTimeoutMs: 300 }],
])('a single setting changes nothing else: %s', (knob, expected) => {
  expect(lan(`gossip_lan { ${knob} }`).knobs).toEqual({ ...PROFILES.lan, ...expected });
});

test('the tags of a server contain its gRPC ports', () => {
  const ports = 'connect { enabled = true } ports { grpc = 8502 grpc_tls = 8503 }';
  expect(gossipTags(load(`server = true ${ports}`), 'id')).toMatchObject({ grpc_port: '8502', grpc_tls_port: '8503' });
  expect(gossipTags(load('server = true'), 'id')).not.toHaveProperty('grpc_port');
});
