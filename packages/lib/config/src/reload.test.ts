import { loadConfig } from './load-config';
import { parseFlags } from './load/flags';
import { takenOver } from './reload';
import { testMachine } from './testing';

const machine = testMachine('eth0 10.1.2.3/16');
const load = (hcl: string) => loadConfig(parseFlags(['-data-dir=/d', '-node=a', '-hcl', hcl]), machine);
const reloaded = (before: string, after: string) => takenOver(load(before), load(after), machine);

test('what is computed from reloadable keys follows them, also under older names', () => {
  const after = 'acl_token = "a" ca_file = "b" node_meta { c = "d" } dns_config { service_ttl { e = "1s" } }';
  const { warnings: _, ...fresh } = load(after);
  expect(reloaded('node_meta { f = "g" }', after)).toEqual({ ...fresh, warnings: expect.any(Array) });
});

test('a key that needs a restart does not act through a value that is computed from reloadable ones, too', () => {
  const after =
    'datacenter = "east" domain = "other" auto_encrypt { tls = true } telemetry { enable_host_metrics = true }';
  expect(reloaded('', after)).toEqual(load(''));
});

test('what the agent has learnt since its start stays', () => {
  const started = load('');
  const running = { ...started, nodeName: 'learnt', log: { ...started.log, file: 'own' } };
  expect(takenOver(running, load('log_level = "debug"'), machine)).toMatchObject({
    nodeName: 'learnt',
    log: { file: 'own', level: 'debug' },
  });
});

test('a definition that is valid only after a restart fails the reload', () => {
  const after = 'partition = "other" service { name = "web" partition = "other" }';
  expect(() => reloaded('', after)).toThrow(/partition.*until the agent restarts/);
});

test.each([
  ['', 'locality { region = "east" } dns_config { prefer_locality = true }'],
  ['ports { http = -1 }', 'watches = [{ type = "nodes", args = ["true"] }]'],
])('a setting that works only after a restart does not hold up the others: %s %s', (before, after) => {
  expect(reloaded(before, `${after} log_level = "debug"`)).toMatchObject({ log: { level: 'debug' }, watches: [] });
});

describe.each([
  ['https', 'https'],
  ['grpc_tls', 'grpc'],
])('a listener at ports.%s', (port, protocol) => {
  const defaults = 'defaults { ca_file = "a" cert_file = "b" key_file = "c" }';
  const files = `tls { ${defaults} }`;
  const guarded = `ports { ${port} = 9000 } tls { ${defaults} ${protocol} { verify_incoming = true } }`;

  test.each([
    ['is removed', files],
    ['moves', `${files} ports { ${port} = 9001 }`],
    ['loses all of TLS', ''],
  ])('keeps its protection until the restart if it %s', (_, after) => {
    expect(reloaded(guarded, after).tls[protocol]).toEqual(load(guarded).tls[protocol]);
  });

  test('follows its settings if it stays', () => {
    const after = `${files} ports { ${port} = 9000 }`;
    expect(reloaded(guarded, after).tls[protocol].verifyIncoming).toBe(false);
    expect(takenOver(reloaded(guarded, files), load(after), machine).tls).toEqual(load(after).tls);
  });
});

test('connections between agents keep TLS until the restart', () => {
  const before = 'tls { internal_rpc { ca_file = "a" verify_outgoing = true } }';
  expect(reloaded(before, '').tls.internalRpc).toEqual(load(before).tls.internalRpc);
});
