import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { loadConfig, parseFlags, takenOver } from '@tribune/config';
import { onPosix } from '@tribune/testkit';
import { keysForRestart } from './reload';

const dataDir = mkdtempSync(join(tmpdir(), 'reload-'));
afterAll(() => rmSync(dataDir, { recursive: true }));

const machine = { hostName: () => 'host-1', interfaces: () => [] };
const load = (hcl: string) => loadConfig(parseFlags([`-data-dir=${dataDir}`, '-bind=127.0.0.1', '-hcl', hcl]), machine);

/** What a reload from one configuration to another leaves for the next restart. */
function pending(before: string, after: string) {
  const [running, next] = [load(before), load(after)];
  return keysForRestart(takenOver(running, next, machine), next);
}

test('what Consul takes over needs no restart', () => {
  const after = `enable_debug = true discard_check_output = true log_level = "debug" recursors = ["10.0.0.1"]
    limits { http_max_conns_per_client = 4 grpc_max_conns_per_client = 5 rpc_rate = 6 rpc_max_burst = 7 request_limits { mode = "enforcing" read_rate = 2 } }
    service { name = "web" } node_meta { a = "b" } acl { tokens { agent = "x" } }
    raft_snapshot_threshold = 100 raft_trailing_logs = 50`;
  expect(pending('', after)).toEqual([]);
});

test('other settings are named by their keys', () => {
  const after =
    'datacenter = "east" limits { kv_max_value_size = 5 } performance { raft_multiplier = 5 } ports { http = 1234 } log_json = true';
  expect([...pending('', after)].sort()).toEqual([
    'datacenter',
    'limits.kv_max_value_size',
    'log_json',
    'performance.raft_multiplier',
    'ports.http',
  ]);
});

test('an older name counts as its present key, and so do the exceptions within a group', () => {
  expect(pending('', 'acl_token = "a" tls_min_version = "TLSv1_3" telemetry { metrics_prefix = "x" }')).toEqual([]);
  expect(pending('', 'telemetry { statsd_address = "127.0.0.1:8125" }')).toEqual(['telemetry.statsd_address']);
});

test('a first certificate opens its listener only after a restart', () => {
  const port = 'ports { https = 8501 }';
  expect(pending(port, `${port} tls { https { cert_file = "a" key_file = "b" } }`)).toEqual(['ports.https']);
});

test('a gossip key that a rotation has installed needs no restart', () => {
  const [old, rotated, unknown] = [1, 2, 3].map((byte) => Buffer.alloc(32, byte).toString('base64'));
  mkdirSync(join(dataDir, 'serf'));
  writeFileSync(join(dataDir, 'serf/local.keyring'), JSON.stringify([rotated]));
  expect(pending(`encrypt = "${old}"`, `encrypt = "${rotated}"`)).toEqual([]);
  expect(pending(`encrypt = "${old}"`, `encrypt = "${unknown}"`)).toEqual(['encrypt']);
});

onPosix('workers').test('the same holds for processes of their own', () => {
  const layout = 'layout = "processes"';
  const after = 'enable_debug = true discard_check_output = true limits { http_max_conns_per_client = 4 }';
  expect(pending(layout, `${layout} ${after}`)).toEqual([]);
});
