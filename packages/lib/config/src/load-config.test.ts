import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onPosix } from '../../../dev/testkit/src/skipping';
import type { AgentConfig } from './agent-config';
import { testMachine } from './testing';
import { parseFlags } from './load/flags';
import { loadConfig } from './load-config';
import { ConfigError, problemLine } from './schema/problem';

const machine = testMachine(
  'lo 127.0.0.1/8',
  'lo ::1/128',
  'eth0 10.1.2.3/16 default',
  'eth0 fe80::1/64',
  'eth1 8.8.4.4/28',
);

const load = (...argv: string[]): AgentConfig => loadConfig(parseFlags(argv), machine);
/** The configuration of a client agent, from a fragment of HCL. */
const loadHcl = (hcl: string): AgentConfig => load('-data-dir=/d', '-hcl', hcl);

function problemsOf(...argv: string[]): string[] {
  try {
    load(...argv);
  } catch (thrown) {
    if (thrown instanceof ConfigError) return thrown.detail.problems.map(problemLine);
    throw thrown;
  }
  return [];
}
const problemsOfHcl = (hcl: string): string[] =>
  problemsOf('-data-dir=/d', '-hcl', hcl).map((line) => line.replace(/^-hcl: /, ''));

test.each([
  ['node-1', []],
  [
    'node_1',
    [
      'Node name "node_1" will not be discoverable via DNS due to invalid characters. Valid characters include all alpha-numerics and dashes.',
    ],
  ],
  [
    'x'.repeat(64),
    [
      `Node name "${'x'.repeat(64)}" will not be discoverable via DNS due to it being too long. Valid lengths are between 1 and 63 bytes.`,
    ],
  ],
])('the name %s is taken, with a word when DNS does not carry it', (name, warnings) => {
  expect(load('-data-dir=/d', `-node=${name}`)).toMatchObject({ nodeName: name, warnings });
});

describe('loading the configuration', () => {
  let folder: string;
  beforeEach(() => (folder = mkdtempSync(join(tmpdir(), 'config-'))));
  afterEach(() => rmSync(folder, { recursive: true }));
  const file = (name: string, text: string): string => {
    writeFileSync(join(folder, name), text);
    return join(folder, name);
  };

  test('only data_dir gives a client agent with the defaults', () => {
    const config = load('-data-dir=/d');
    expect(config).toMatchObject({
      mode: 'client',
      isDev: false,
      nodeName: 'host-1',
      datacenter: 'dc1',
      keys: { data_dir: '/d' },
      bindHost: '0.0.0.0',
      advertiseHost: '10.1.2.3',
      http: [{ host: '127.0.0.1', port: 8500 }],
      dns: [{ host: '127.0.0.1', port: 8600 }],
      grpc: [],
      serfLan: { host: '0.0.0.0', port: 8301 },
      serfWan: undefined,
      leaveOnTerminate: true,
      skipLeaveOnInterrupt: false,
      log: { level: 'info' },
    });
    expect(Object.isFrozen(config.keys.dns_config.soa)).toBe(true);
  });

  test('-dev needs no folder, leads at once and serves gRPC', () => {
    expect(load('--dev')).toMatchObject({
      mode: 'server',
      isDev: true,
      keys: { data_dir: '' },
      advertiseHost: '127.0.0.1',
      grpc: [{ host: '127.0.0.1', port: 8502 }],
      serfWan: { host: '127.0.0.1', port: 8302 },
      leaveOnTerminate: false,
      skipLeaveOnInterrupt: true,
    });
  });

  test('files are read in lexical order, later ones win, lists and services append, flags beat files', () => {
    mkdirSync(join(folder, 'd'));
    mkdirSync(join(folder, 'd', 'sub.json'));
    file(
      'd/10.json',
      '{"datacenter": "a", "node_name": "ten", "retry_join": ["one"], "services": [{"name": "s1"}], "ports": {"http": 1000, "dns": 1001}}',
    );
    file('d/9.hcl', 'datacenter = "b" retry_join = ["two"] service { name = "s2" } ports { http = 900 }');
    file('d/readme.txt', 'not configuration');
    const config = load('-retry-join=zero', '-config-dir', join(folder, 'd'), '-node', 'flag', '-data-dir=/d');
    expect(config).toMatchObject({ datacenter: 'b', nodeName: 'flag', http: [{ port: 900 }], dns: [{ port: 1001 }] });
    expect(config.joinLan.addresses).toEqual(['zero', 'one', 'two']);
    expect(config.services.map(({ service }) => service.service)).toEqual(['s2', 's1']);
  });

  test('-config-file is repeatable, -config-format overrules the extension, and HCL text may be JSON', () => {
    const first = file('a.conf', 'node_name = "a"');
    const second = file('b.conf', '{"datacenter": "east"}');
    expect(load('-config-format=hcl', '-config-file', first, `--config-file=${second}`, '-data-dir=/d')).toMatchObject({
      nodeName: 'a',
      datacenter: 'east',
    });
    expect(problemsOf('-config-file', first, '-data-dir=/d')[0]).toContain(
      'a.conf: the extension must be .hcl or .json',
    );
  });

  test('reports all problems of files, flags and combinations at once, each with its source', () => {
    const bad = file('bad.json', '{"bogus": 1, "server": "yes", "ports": {"http": "x", "dns": 70000}}');
    const broken = file('broken.hcl', 'a = [');
    const problems = problemsOf(
      '-config-file',
      bad,
      '-config-file',
      broken,
      '-http-port=x',
      '-nope',
      'extra',
      '-bootstrap-expect=3',
      '-config-file=/none',
    );
    expect([...problems].sort()).toEqual(
      [
        '-http-port: ports.http: expected a whole number, got "x"',
        'Unexpected extra arguments: [extra]',
        'error parsing flags: flag provided but not defined: -nope',
        'config: Open failed on /none. open /none: no such file or directory',
        `${bad}:1: bogus: invalid config key`,
        `${bad}:1: server: expected true or false, got "yes"`,
        `${bad}:1: ports.http: expected a whole number, got "x"`,
        `${bad}:1: ports.dns: must be at most 65535, got 70000`,
        `${broken}: invalid HCL: line 1, column 6: expected a value, found end of file`,
      ].sort(),
    );
  });

  test('each file of a folder that cannot be read is named', () => {
    const [first, second] = [file('1.hcl', ''), file('2.json', '')];
    for (const path of [first, second]) writeFileSync(path, '\uFEFF{}', 'utf16le');
    const reason = 'line 1, column 1: the text is not UTF-8; save the file as UTF-8';
    expect(problemsOf('-config-dir', folder)).toEqual([`${first}: ${reason}`, `${second}: ${reason}`]);
  });

  test('what can be in a file that could not be read is not missed', () => {
    expect(problemsOf('-config-file=/none', '-bootstrap-expect=3')).toHaveLength(1);
    expect(problemsOf('-config-file', file('a.hcl', 'data_dir = 5'))).toEqual([
      expect.stringContaining('data_dir: expected a string'),
    ]);
    expect(problemsOf('-bootstrap-expect=3')).toEqual([
      "bootstrap_expect: 'bootstrap_expect > 0' requires 'server = true'",
      'data_dir: cannot be empty',
    ]);
  });

  test.each([
    ['connect.ca_config', 'a = 1 login { b = 1 }', 'login { c = 2 }', { a: 1, login: { c: 2 } }],
    ['feature_gates.bootstrap', 'a = true', 'b = false', { a: true, b: false }],
    ['snapshot_agent', 'a { b = 1 c = ["x"] } d = 1', 'a { c = ["y"] }', { a: { b: 1, c: ['y'] }, d: 1 }],
    ['audit.sink', 'a { x = 1 } } sink { b { x = 1 }', 'b { y = 2 }', { a: { x: 1 }, b: { y: 2 } }],
    [
      'auto_config.authorization.static',
      'claim_assertions = ["x"] claim_mappings { a = "a" } bound_issuer = "x"',
      'claim_assertions = ["y"] claim_mappings { b = "b" } bound_issuer = "y"',
      { claim_assertions: ['x', 'y'], claim_mappings: { a: 'a', b: 'b' }, bound_issuer: 'y' },
    ],
  ])('a later file adds to %s', (key, earlier, later, united) => {
    const names = key.split('.');
    const nested = (members) => names.reduceRight((inner, name) => `${name} { ${inner} }`, members);
    const files = [earlier, later].map((one, at) => `-config-file=${file(`${at}.hcl`, nested(one))}`);
    const { keys } = load('-data-dir=/d', '-hcl=connect { enabled = false }', ...files);
    expect(names.reduce((tree, name) => tree[name], keys)).toEqual(united);
  });

  test('a problem of merged files names the file, the key and the line there', () => {
    const web = file('1.json', '{"services": [{"name": "web"}]}');
    const db = file('2.json', '{\n  "service": {\n    "name": "db",\n    "port": "5432"\n  }\n}');
    const more = file('3.hcl', 'node_meta {\n  "a b" = "1" }\nservices { name = "x" }\nservices {\n  tags = [] }');
    const files = [web, db, more].map((path) => `-config-file=${path}`);
    expect(problemsOf('-data-dir=/d', '-domain=a..b', ...files)).toEqual([
      `${more}:1: node_meta: Couldn't load metadata pair ('a b', '1'): Key contains invalid characters`,
      'domain: expected a domain name, got "a..b"',
      `${db}:4: service.port: expected a whole number, got string`,
      `${more}:4: services[1].name: Missing service name`,
    ]);
  });

  test('what other programs write is read as it is meant', () => {
    const written = { node_meta: { owner: null }, tagged_addresses: [], retry_join: '10.0.0.1, 10.0.0.2' };
    expect(load('-data-dir=/d', '-config-file', file('a.json', JSON.stringify(written)))).toMatchObject({
      nodeMeta: { owner: '' },
      taggedAddresses: {},
      joinLan: { addresses: ['10.0.0.1', '10.0.0.2'] },
    });
    expect(loadHcl('retry_join = "provider=k8s label_selector=\\"a,b\\""').joinLan.addresses).toHaveLength(1);
  });

  test('a file that is not UTF-8 bends no value', () => {
    const latin1 = (name: string, text: string): string => {
      writeFileSync(join(folder, name), text, 'latin1');
      return join(folder, name);
    };
    const wrong = 'line 1, column 26: the text is not UTF-8; save the file as UTF-8';
    const hcl = latin1('a.hcl', 'node_meta { owner = "Zo\xeb" }');
    expect(problemsOf('-data-dir=/d', '-config-file', hcl)).toEqual([`${hcl}: ${wrong.replace('26', '24')}`]);
    const json = latin1('a.json', '{"node_meta":{"owner":"Zo\xeb"}}');
    expect(problemsOf('-data-dir=/d', '-config-file', json)).toEqual([`${json}: ${wrong}`]);
    expect(load('-data-dir=/d', '-config-file', latin1('b.hcl', '# Zo\xeb\n')).warnings).toEqual([]);
    const wide = file('c.json', '');
    writeFileSync(wide, '\uFEFF{}', 'utf16le');
    expect(problemsOf('-data-dir=/d', '-config-file', wide)).toEqual([`${wide}: ${wrong.replace('26', '1')}`]);
  });

  test('a switch takes no value after a space, and -flag=false turns it off', () => {
    expect(load('-server', '-data-dir=/d').mode).toBe('server');
    expect(load('-server=false', '-data-dir=/d').mode).toBe('client');
    expect(problemsOf('-data-dir')).toContain('error parsing flags: flag needs an argument: -data-dir');
  });

  test('-node-meta and repeated lists add up', () => {
    const config = load(
      '-node-meta=a:1',
      '-node-meta',
      'b:x:y',
      '-recursor=8.8.8.8',
      '-recursor=[::1]:5353',
      '-data-dir=/d',
    );
    expect(config.nodeMeta).toEqual({ a: '1', b: 'x:y' });
    expect(config.dnsRecursors).toEqual([
      { host: '8.8.8.8', port: 53 },
      { host: '::1', port: 5353 },
    ]);
  });

  test('gauges carry the name of the host unless it is switched off', () => {
    expect(loadHcl('telemetry { metrics_prefix = "c" }').telemetry).toMatchObject({ prefix: 'c', hostName: 'host-1' });
    expect(loadHcl('telemetry { disable_hostname = true }').telemetry.hostName).toBe('');
  });

  test('metrics are sent where telemetry says', () => {
    const hcl = `telemetry {
      statsd_address = "s:1" dogstatsd_addr = "unix:///run/dd.sock" dogstatsd_tags = ["a:b"]
      prefix_filter = ["+consul.raft", "-consul.dns"] filter_default = false
    }`;
    const filter = { allowed: ['consul.raft'], blocked: ['consul.dns'], otherwise: false };
    expect(loadHcl(hcl).telemetry).toMatchObject({ filter });
    expect(loadHcl(hcl).metricsPush).toEqual({
      statsd: { host: 's', port: 1 },
      dogstatsd: { path: '/run/dd.sock' },
      dogstatsdTags: ['a:b'],
    });
  });

  test('the metrics proxy of the UI', () => {
    const hcl = `ui_config {
      enabled = true metrics_provider = "prometheus"
      metrics_proxy { base_url = "http://prom:9090" add_headers = [{ name = "X-Key" value = "k" }] }
    }`;
    expect(loadHcl(hcl).ui).toMatchObject({
      enabled: true,
      metricsProxy: {
        baseUrl: 'http://prom:9090',
        pathAllowlist: ['/api/v1/query', '/api/v1/query_range'],
        addHeaders: [{ name: 'X-Key', value: 'k' }],
      },
    });
    expect(() => loadHcl('ui_config { metrics_proxy { base_url = "ftp://x" } }')).toThrow(
      /base_url.*http or https URL/,
    );
    expect(() => loadHcl('ui_config { metrics_proxy { path_allowlist = ["a"] } }')).toThrow(
      /"a\\?" is not an absolute/,
    );
  });

  test('the web UI', () => {
    expect(loadHcl('').ui).toMatchObject({ enabled: false, contentPath: '/ui/' });
    expect(load('-ui', '-ui-content-path=consul/web', '-data-dir=/d').ui).toMatchObject({
      enabled: true,
      contentPath: '/consul/web/',
    });
    expect(loadHcl('ui_dir = "/files" ui_content_path = "/x"').ui).toMatchObject({
      enabled: true,
      dir: '/files',
      contentPath: '/x/',
    });
    const dashboards = 'ui_config { dashboard_url_templates { service = "https://g/{{Service.Name}}" } }';
    expect(loadHcl(dashboards).ui.dashboards).toEqual({ service: 'https://g/{{Service.Name}}' });
    expect(() => loadHcl('ui_config { enabled = true dir = "/d" }')).toThrow(/ui_config.dir.*cannot be set together/);
    expect(() => loadHcl('ui_config { content_path = "/v1/" }')).toThrow(/content_path.*cannot be/);
    expect(() => loadHcl('ui_config { dashboard_url_templates { service = "javascript:x" } }')).toThrow(
      /service must be/,
    );
  });

  test('bootstrap_expect 1 is bootstrap', () => {
    expect(load('-dev', '-bootstrap-expect=1')).toMatchObject({ bootstrap: true, bootstrapExpect: 0 });
    expect(problemsOf('-dev', '-bootstrap-expect=3')).toEqual([
      "bootstrap_expect: 'bootstrap_expect > 0' not allowed in dev mode",
    ]);
    expect(load('-server', '-bootstrap-expect=1', '-data-dir=/d')).toMatchObject({
      bootstrap: true,
      bootstrapExpect: 0,
    });
  });

  test('addresses can be templates', () => {
    expect(loadHcl('bind_addr = "{{ GetPrivateIP }}" serf_lan = "{{ GetPublicIP }}"')).toMatchObject({
      bindHost: '10.1.2.3',
      serfLan: { host: '8.8.4.4' },
    });
  });

  onPosix('Unix sockets').test('client_addr is a list, addresses.* overrule it, and sockets are paths', () => {
    const config = loadHcl(
      'client_addr = "127.0.0.1 {{ GetPrivateIP }}" addresses { http = "unix:///run/t.sock ::1" } ports { grpc = 8502 https = -1 }',
    );
    expect(config.http).toEqual([{ path: '/run/t.sock' }, { host: '::1', port: 8500 }]);
    expect(config.grpc).toEqual([
      { host: '127.0.0.1', port: 8502 },
      { host: '10.1.2.3', port: 8502 },
    ]);
  });

  test('accepts the configuration of Consul test helpers, with warnings for unsupported keys', () => {
    // As the test helper of Consul's Go SDK writes it.
    const written = {
      node_name: 'node-348d7029',
      node_id: '348d7029-ce99-7eb3-a49c-c5cd8ff6433a',
      performance: { raft_multiplier: 1 },
      bootstrap: true,
      server: true,
      data_dir: '/d',
      segments: null,
      disable_update_check: true,
      log_level: 'debug',
      bind_addr: '127.0.0.1',
      addresses: {},
      ports: { dns: 1, http: 2, https: 3, serf_lan: 4, serf_wan: 5, server: 6, grpc: 7, grpc_tls: 8 },
      acl: { tokens: {} },
      connect: { ca_config: { cluster_id: '11111111-2222-3333-4444-555555555555' }, enabled: true },
      skip_leave_on_interrupt: true,
      peering: { enabled: true },
      version: '1.22.7',
    };
    const config = load('-config-file', file('config.json', JSON.stringify(written)));
    expect(config.certificateAuthority).toEqual({
      clusterId: '11111111-2222-3333-4444-555555555555',
      provider: 'consul',
      config: {},
    });
    expect(config.warnings.slice(1)).toEqual([
      'ports.https: ignored, tls.https has no certificate',
      'version: ignored, this tunes an internal detail of Consul',
    ]);
  });

  test('the service mesh is on unless it is switched off, or cannot work and nobody has asked for it', () => {
    const authority = { clusterId: undefined, provider: 'consul', config: {} };
    expect(loadHcl('server = true').certificateAuthority).toEqual(authority);
    expect(loadHcl('connect { enabled = false }').certificateAuthority).toBeUndefined();
    const wrong = loadHcl('connect { ca_config { leaf_cert_ttl = "1m" } }');
    expect(wrong.certificateAuthority).toBeUndefined();
    expect(wrong.warnings).toEqual([
      'the service mesh is off: connect.ca_config: leaf cert TTL must be greater or equal than 1h0m0s',
    ]);
  });

  test("the CA gets its settings in each of Consul's spellings", () => {
    const settings = 'leafcertttl = "2h" SkipValidate = true root_cert_ttl = "9000h" token = "" rotation_period = "1h"';
    const { certificateAuthority, warnings } = loadHcl(`connect { ca_config { ${settings} } }`);
    expect(certificateAuthority.config).toMatchObject({ leafcertttl: '2h', SkipValidate: true, RootCertTTL: '9000h' });
    expect(warnings).toEqual([expect.stringMatching(/^connect.ca_config.rotation_period: ignored/)]);
  });

  test('configuration entries for a new datacenter are read with the rules of the API', () => {
    const { configEntries } = loadHcl(`
      config_entries { bootstrap {
        kind = "service-resolver"  name = "web"
        subsets = { v1 = { only_passing = true } }
      } }`);
    const value = { Kind: 'service-resolver', Name: 'web', Subsets: { v1: { OnlyPassing: true } } };
    expect(configEntries).toEqual([{ kind: 'service-resolver', name: 'web', value: JSON.stringify(value) }]);
    expect(() => loadHcl('config_entries { bootstrap { kind = "service-splitter" name = "web" } }')).toThrow(
      'config_entries.bootstrap[0]: no splits configured',
    );
  });

  test('an omitted weight is 1, and a weight of 0 stays', () => {
    const [{ service, sidecar }] = loadHcl(`
      service {
        name = "web"  weights { Warning = 0 }
        connect { sidecar_service { weights { passing = 2 } } }
      }`).services;
    expect(service.weights).toEqual({ passing: 1, warning: 0 });
    expect(sidecar.service.weights).toEqual({ passing: 2, warning: 1 });
  });

  test('services and checks of files are decoded with Consul names, in HCL blocks', () => {
    const config = loadHcl(`
      service {
        name = "web"  port = 80  tags = ["a"]  meta { v = "1" }  weights { passing = 5 }
        check { http = "http://127.0.0.1/" interval = "10s" header { X = ["1", "2"] } }
        checks { tcp = "127.0.0.1:80" interval = "1m" }
        checks = [{ ttl = "30s" }]
      }
      check { id = "mem" name = "memory" args = ["/bin/true"] interval = "30s" }`);
    expect(config.services[0]!.service).toMatchObject({
      id: 'web',
      port: 80,
      meta: { v: '1' },
      weights: { passing: 5, warning: 1 },
    });
    expect(config.services[0]!.checks.map(({ http, tcp, ttlNs }) => ({ http, tcp, ttlNs }))).toEqual([
      { http: 'http://127.0.0.1/', tcp: '', ttlNs: 0 },
      { http: '', tcp: '127.0.0.1:80', ttlNs: 0 },
      { http: '', tcp: '', ttlNs: 30e9 },
    ]);
    expect(config.checks[0]).toMatchObject({ checkId: 'mem', args: ['/bin/true'] });
  });
});

describe('each problem names its key', () => {
  test.each<[string, string]>([
    ['node_nam = "x"', 'node_nam: invalid config key, did you mean "node_name"?'],
    ['ports { htpp = 1 }', 'ports.htpp: invalid config key, did you mean "http"?'],
    ['datacenter = "a b"', 'datacenter: a datacenter may hold only lower-case letters, digits, "-" and "_", got "a b"'],
    ['datacenter = 5', 'datacenter: expected a string, got 5'],
    ['server = 1', 'server: expected true or false, got 1'],
    ['retry_join = [1]', 'retry_join: expected a list of strings, got [1]'],
    ['retry_interval = "soon"', 'retry_interval: expected a duration such as "10s" or "1m30s", got "soon"'],
    ['retry_interval = 10', 'retry_interval: expected a duration such as "10s" or "1m30s", got 10'],
    ['ports { dns = "8600" }', 'ports.dns: expected a whole number, got "8600"'],
    ['ports { dns = 65536 }', 'ports.dns: must be at most 65535, got 65536'],
    ['ports = 5', 'ports: expected an object, got 5'],
    ['ports { dns = 1 } ports { http = 2 }', 'ports: given 2 times, one is allowed'],
    ['ports { serf_lan = -1 }', 'ports.serf_lan: cannot be -1'],
    ['ports { dns = 8500 }', 'ports.dns: 127.0.0.1:8500 is already used by ports.http'],
    ['bind_addr = "localhost"', 'bind_addr: invalid IP address "localhost"'],
    ['bind_addr = "10.0.0.1 10.0.0.2"', 'bind_addr: multiple addresses found: 10.0.0.1 10.0.0.2'],
    [
      'bind_addr = "{{ GetInterfaceIP \\"eth9\\" }}"',
      'bind_addr: "{{ GetInterfaceIP \\"eth9\\" }}" matches no address of this machine',
    ],
    ['bind_addr = "{{ GetMagic }}"', 'bind_addr: "{{ GetMagic }}": function "GetMagic" not defined'],
    ['client_addr = "nowhere"', 'client_addr: invalid IP address "nowhere"'],
    ['addresses { dns = "unix:///x" }', 'addresses.dns: cannot be a unix socket'],
    ['advertise_addr = "0.0.0.0"', 'advertise_addr: 0.0.0.0 cannot be advertised'],
    [
      'bind_addr = "::"',
      "advertise_addr: No public IPv6 address found. Please configure one with 'bind_addr' and/or 'advertise_addr'.",
    ],
    ['recursors = ["a b"]', 'recursors: expected an IP address or host name with an optional port, got "a b"'],
    ['domain = "a..b"', 'domain: expected a domain name, got "a..b"'],
    ['node_id = "x"', 'node_id: uuid string is wrong length, got "x"'],
    [
      'node_meta { "a b" = "1" }',
      "node_meta: Couldn't load metadata pair ('a b', '1'): Key contains invalid characters",
    ],
    ['node_meta { a = 1 }', 'node_meta: "a": expected a string, got 1'],
    ['encrypt = "short"', 'encrypt: must be 16, 24 or 32 bytes in base64 (see `tribune keygen`)'],
    [
      'connect { ca_provider = "valut" }',
      'connect.ca_provider: must be one of consul, vault, aws-pca, "", got "valut"',
    ],
    [
      'audit { rpc_enabled = true }',
      'audit.rpc_enabled: must be false, because calls between agents are not in the audit log',
    ],
    [
      'acl { msp_disable_bootstrap = true }',
      'acl.msp_disable_bootstrap: must be false, because the bootstrap of ACLs cannot be disabled',
    ],
    ['log_level = "loud"', 'log_level: must be one of trace, debug, info, warn, err, error, got "loud"'],
    ['performance { raft_multiplier = 11 }', 'performance.raft_multiplier: must be at most 10, got 11'],
    [
      'dns_config { service_ttl { web = "x" } }',
      'dns_config.service_ttl.web: expected a duration such as "10s" or "1m30s", got "x"',
    ],
    [
      'http_config { allow_write_http_from = ["10.0.0.0"] }',
      'http_config.allow_write_http_from: invalid cidr, got "10.0.0.0"',
    ],
    ['node_name = "a\\nb"', 'node_name: must be 1 to 255 bytes without control characters, got "a\\nb"'],
    ['advertise_addr_ipv4 = "fd00::1"', 'advertise_addr_ipv4: must be an ipv4 address'],
    [
      'service { name = "web" port = 80 socket_path = "/x" }',
      'service.socket_path: service web cannot have both socket path /x and address/port',
    ],
    [
      'client_addr = "unix:///x" ports { dns = 0 } unix_sockets { group = "root" }',
      'unix_sockets.group: expected a numeric id, got "root"',
    ],
    ['autopilot { min_quorum = -1 }', 'autopilot.min_quorum: must be at least 0, got -1'],
    ['ports { server = 0 }', 'ports.server: must be greater than zero'],
    ['ports { serf_lan = -1 }', 'ports.serf_lan: must be greater than zero'],
    [
      'client_addr = "unix:///x" ports { dns = 0 } unix_sockets { mode = "9" }',
      'unix_sockets.mode: expected an octal file mode, got "9"',
    ],
    [
      'tls { https { cert_file = "c" key_file = "k" } } addresses { https = "unix:///x" } ports { https = 8501 } unix_sockets { mode = "9" }',
      'unix_sockets.mode: expected an octal file mode, got "9"',
    ],
    ['bootstrap = true', "bootstrap: 'bootstrap = true' requires 'server = true'"],
    [
      'server = true bootstrap = true bootstrap_expect = 3',
      "bootstrap: 'bootstrap_expect > 0' and 'bootstrap = true' are mutually exclusive",
    ],
    ['connect { enabled = true ca_config { cluster_id = "x" } }', 'connect.ca_config.cluster_id: must be a UUID'],
    [
      'connect { enabled = true ca_config { RootCert = "x" } }',
      'connect.ca_config: must provide a private key when providing a root cert',
    ],
    [
      'connect { enabled = true ca_config { private_key_type = "rsa" private_key_bits = 256 } }',
      'connect.ca_config: RSA key length must be 2048 or 4096 bits',
    ],
    [
      'connect { ca_config { leaf_cert_tll = "2h" } }',
      'connect.ca_config.leaf_cert_tll: is no setting of a certificate authority',
    ],
    [
      'connect { ca_config { root_pki_path = "root" } }',
      'connect.ca_config.root_pki_path: belongs to the provider vault, but the provider is consul',
    ],
    [
      'connect { ca_provider = "aws-pca" ca_config { delete_on_exit = true } }',
      'connect.ca_config.delete_on_exit: is not supported, because the servers never delete a private CA',
    ],
    [
      'connect { ca_provider = "vault" ca_config { root_pki_path = "r" auth_method { type = "jwt" mount = "a" } } }',
      'connect.ca_config.auth_method: has the unknown member "mount"',
    ],
    ['services { port = 1 }', 'services[0].name: Missing service name'],
    ['services { name = "x" prot = 1 }', 'services[0].prot: invalid config key'],
    ['services { name = "x" port = "1" }', 'services[0].port: expected a whole number, got string'],
    [
      'services { name = "x" } services { name = "y" checks { ttl = "1s" } checks { tcp = "a:1" interval = "bad" } }',
      'services[1].checks[1].interval: invalid duration "bad"',
    ],
    [
      'services { name = "x" checks { http = "http://a" } }',
      'services[0].checks[0].interval: Invalid check: Interval must be > 0 for Script, HTTP, H2PING, TCP, UDP or OSService checks',
    ],
    ['check { ttl = "1s" }', 'check.name: Missing check name'],
    ['service { name = "x" check { } }', 'service.checks[0].ttl: Invalid check: TTL must be > 0 for TTL checks'],
    ['service { name = "x" check { ttl = 10 } }', 'service.check.ttl: expected a string, got number'],
    ['service { name = "x" connect { proxy { } } }', 'service.connect.proxy: invalid config key'],
    [
      'service { name = "x" } service { name = "y" }',
      'service: given 2 times, one is allowed; use services for several',
    ],
    [
      'enable_syslog = true syslog_facility = "x"',
      'syslog_facility: must be one of kern, user, mail, daemon, auth, syslog, lpr, news, uucp, cron, authpriv, ftp, local0, local1, local2, local3, local4, local5, local6, local7',
    ],
    [
      'primary_datacenter = "a b"',
      'primary_datacenter: a datacenter may hold only lower-case letters, digits, "-" and "_", got "a b"',
    ],
    ['watches { args = ["/bin/x"] }', 'watches[0].type: a watch type must be specified'],
    ['watches { type = "keys" args = ["/bin/x"] }', 'watches[0].type: unsupported watch type: "keys"'],
    ['watches { type = "key" args = ["/bin/x"] }', 'watches[0].key: must be specified for a watch of type key'],
    [
      'watches { type = "nodes" prefix = "a" args = ["x"] }',
      'watches[0].prefix: invalid key for a watch of type nodes',
    ],
    ['watches { type = "nodes" }', 'watches[0].args: a handler must be given'],
    [
      'watches { type = "nodes" http_handler_config { path = "x" } }',
      'watches[0].http_handler_config.path: expected a URL, got "x"',
    ],
  ])('%s', (hcl, problem) => expect(problemsOfHcl(hcl)).toContain(problem));
});

describe('the audit log', () => {
  const sink = 'sink "main" { type = "file" format = "json" path = "/var/log/audit.json"';

  it('writes to the files of its sinks', () => {
    const { audit } = loadHcl(`audit { enabled = true ${sink} rotate_duration = "24h" rotate_max_files = 3 } }`);
    const rotation = { rotateMs: 86_400_000, rotateBytes: 0, rotateFilesMax: 3 };
    expect(audit).toEqual([{ path: '/var/log/audit.json', mode: 0o600, ...rotation }]);
    expect(loadHcl(`audit { enabled = false ${sink} } }`).audit).toEqual([]);
  });

  it('names the wrong setting of a sink', () => {
    expect(problemsOfHcl('audit { enabled = true sink "a" { type = "syslog" } }')).toEqual([
      'audit.sink.a.type: must be "file"',
      'audit.sink.a.path: is required',
    ]);
    expect(problemsOfHcl('audit { enabled = true }')).toEqual(['audit.sink: audit.enabled needs at least one sink']);
  });
});

test('the journal has safe defaults, and sizes with a unit', () => {
  expect(load('-data-dir=/d').journal).toEqual({
    isEnabled: true,
    retentionMs: 7 * 86_400_000,
    bytesMax: 1024 ** 3,
    versionsMax: 50,
    excludedPrefixes: ['vault/'],
  });
  const given = 'journal { enabled = false, retention = "24h", max_size = "512MiB", max_versions = 5 }';
  expect(loadHcl(given).journal).toEqual({
    isEnabled: false,
    retentionMs: 86_400_000,
    bytesMax: 512 * 1024 ** 2,
    versionsMax: 5,
    excludedPrefixes: ['vault/'],
  });
});

test.each([
  ['retention = "soon"', 'journal.retention: expected a duration such as "10s" or "1m30s", got "soon"'],
  ['max_size = "1 gigabyte"', 'journal.max_size: expected a size such as "512MiB", got "1 gigabyte"'],
  ['max_size = 5', 'journal.max_size: must be at least 16MiB, got 5'],
  ['exclude_prefixes = ["/vault/"]', 'journal.exclude_prefixes: must be the beginning of keys'],
  ['max_versions = 0', 'journal.max_versions: must be at least 1, got 0'],
])('journal { %s } is refused by name', (given, problem) => {
  expect(problemsOfHcl(`journal { ${given} }`)).toEqual([expect.stringContaining(problem)]);
});
