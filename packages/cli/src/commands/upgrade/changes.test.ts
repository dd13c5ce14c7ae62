import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { inspectUpgrade } from '@tribune/launcher';
import { EMPTY_CHECK_DEFINITION } from '@tribune/model';
import { aCheck, aNode, aService, harness } from '@tribune/state-store/testing';
import { CHANGES } from './changes';

const member = (name, tags, address = '127.0.0.1') => ({
  name,
  address,
  pool: 'lan',
  tags: { build: '2.1.0:tribune', tribune: '0.6.0+7a2b1109', ...tags },
});
const entry = (kind, name, value) => ({ type: 'entry-set', kind, name, value: JSON.stringify(value) });
const peering = (more) => entry('peering', 'west', { State: 'ACTIVE', ...more });
const query = (Failover, Token = '') => entry('prepared-query', 'id', { Name: 'db', Token, Service: { Failover } });
const key = (name) => ({ type: 'kv', operation: { verb: 'set', key: name, value: Buffer.from('v'), flags: 0n } });
const registration = (node, service, ...checks) => ({
  type: 'register',
  node: aNode({ node }),
  skipNodeUpdate: false,
  service: service && aService({ node, ...service }),
  checks: checks.map((check) => aCheck({ node, ...check })),
});
const leased = (more) =>
  registration('leased', {
    address: '127.0.0.1',
    lease: { id: '11111111-1111-1111-1111-111111111111', ttlMs: 10_000, ...more },
  });
const tagged = (count) =>
  registration(
    'n1',
    { tags: ['x'.repeat(1_000_000)] },
    ...Array.from({ length: count }, (_, at) => ({ checkId: `c${at}`, serviceId: 'web' })),
  );
const check = (keys) => `check { id = "c" name = "c" interval = "1s" ${keys} }`;
const storedCheck = (more) =>
  JSON.stringify({ version: 1, id: 'c', value: { definition: { ...EMPTY_CHECK_DEFINITION, checkId: 'c', ...more } } });

const SERVER = 'server = true';
const acl = (keys) => `acl { enabled = true enable_token_persistence = true ${keys} }`;
const AGENT_TLS = 'enable_agent_tls_for_checks = true';
const CA = JSON.stringify(join(__dirname, '../../../test/tls/ca.pem'));
const SECRET_CHECK = check('http = "http://web" header { Authorization = ["Bearer s3cr3t-word"] }');
const GUIDE = readFileSync(join(__dirname, '../../../../../docs/guides/upgrade.md'), 'utf8');

let directory;
beforeEach(() => (directory = mkdtempSync(join(tmpdir(), 'upgrade-'))));
afterEach(() => rmSync(directory, { recursive: true }));

/** The files are those of one directory, which has both the agent's configuration and its data. */
function inspect({ commands = [], hcl = '', files = {}, members = [member('client')], needingVolumes = [], server }) {
  const state = harness();
  for (const command of commands) state.apply(command);
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(directory, name)), { recursive: true });
    writeFileSync(join(directory, name), content);
  }
  const all = [member('server', { role: 'consul', level: '8', ...server }), ...members];
  return {
    running: { members: all, datacenters: ['dc1', 'dc2'], needingVolumes },
    view: state.machine.view,
    local: inspectUpgrade([directory, '-node=client', '-bind=127.0.0.1', `-data-dir=${directory}`, `-hcl=${hcl}`]),
  };
}

const linesOf = (part, inspected) =>
  CHANGES.flatMap((change) => change[part]?.(inspected).map((line) => `[${change.name}] ${line}`) ?? []);
const findings = (cluster) => linesOf('find', inspect(cluster));
/** Leaves out the notes that every cluster gets, and the warnings about the configuration. */
const notes = (cluster) =>
  linesOf('note', inspect(cluster)).filter((line) => !/^\[(level|acl-mode|configuration)]/.test(line));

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
  [/^\[configuration] .*not UTF-8/, { files: { 'a.json': Buffer.from('{"node_meta":{"a":"\xeb"}}', 'latin1') } }],
  [
    /^\[merged-keys] snapshot_agent .*a\.hcl and .*b\.hcl/,
    {
      files: {
        'a.hcl': 'snapshot_agent { snapshot { retain = 3 } }',
        'b.hcl': 'snapshot_agent { snapshot { stale = true } }',
      },
    },
  ],
  [/^\[check-tls] /, { hcl: `${AGENT_TLS} tls { https { ca_file = ${CA} } }` }],
  [/^\[grpc-targets] .*: c\.$/, { hcl: check('grpc = "dns:web:80"') }],
  [
    /^\[grpc-targets] .*: service:web\.$/,
    { hcl: 'service { name = "web" check { grpc = "dns:web:80" interval = "1s" } }' },
  ],
  [
    /^\[grpc-targets] .*: c\.$/,
    { files: { 'checks/1': storedCheck({ grpc: 'ipv4:10.0.0.1:80' }), 'checks/state/1': '{}', 'checks/2': '{' } },
  ],
  [
    /^\[grpc-targets] .*: alive\.$/,
    { commands: [registration('n1', undefined, { definition: { GRPC: 'dns:web:80' } })] },
  ],
  [/^\[registered-checks] /, { files: { checks: 'not a directory' } }],
  [/^\[tags] .*: web\.$/, { commands: [tagged(5)] }],
  [/^\[failover] .*: db\.$/, { commands: [query({ Datacenters: ['dc2', 'gone'] })] }],
  [/^\[failover] .*: db\.$/, { commands: [query({ Targets: [{ Datacenter: 'gone' }] })] }],
  [/^\[key-names] .*: "\/a", "a ", "a\/\.\.\/b"\.$/, { commands: ['/a', 'a', 'a ', 'a/../b'].map(key) }],
  [/^\[vault] /, { hcl: SERVER, commands: [key('vault/core')] }],
])('%s is the only finding', (line, cluster) => {
  expect(findings(cluster)).toEqual([expect.stringMatching(line)]);
});

test("a cluster of the previous release with Consul's agents and a peering is ready", () => {
  const members = [member('client'), { ...member('consul'), tags: { build: '1.22.7:abc' } }];
  expect(findings({ members, commands: [peering({ stream: { secret: 's' } })] })).toEqual([]);
});

test.each([
  ['one file sets an object', { files: { 'a.hcl': 'snapshot_agent { snapshot { retain = 3 } }' } }],
  ['checks already use the files of the agent', { hcl: `${AGENT_TLS} tls { defaults { ca_file = ${CA} } }` }],
  ['a host is named dns', { hcl: check('grpc = "dns:53/web"') }],
  ['the tags fit', { commands: [tagged(4)] }],
  ['the datacenters are known', { commands: [query({ Datacenters: ['dc2', '${match(1)}'] })] }],
  ['any key is allowed', { hcl: 'disable_kv_key_validation = true', commands: [key('/a')] }],
  ['the history of Vault is kept', { hcl: `${SERVER} journal { exclude_prefixes = [] }`, commands: [key('vault/a')] }],
  ['its loss is accepted', { hcl: `${SERVER} journal { exclude_prefixes = ["vault/"] }`, commands: [key('vault/a')] }],
])('there is no finding if %s', (_, cluster) => {
  expect(findings(cluster)).toEqual([]);
});

test.each([
  [/^\[staleness] /, { hcl: 'dns_config { allow_stale = false }' }],
  [/^\[staleness] /, { hcl: 'dns_config { max_stale = "5s" }' }],
  [/^\[initial-token] /, { hcl: `${SERVER} ${acl('tokens { initial_management = "secret" }')}` }],
  [/^\[token-persistence] /, { hcl: 'acl { enabled = true }' }],
  [/^\[down-policy] /, { hcl: acl('down_policy = "allow"'), commands: [entry('namespace', 'shop', { Name: 'shop' })] }],
  [
    /^\[watches] /,
    { hcl: 'watches = [{ type = "nodes" handler_type = "http" http_handler_config { path = "http://web" } }]' },
  ],
  [/^\[rate-limit] /, { hcl: 'limits { rpc_rate = 10 } ports { grpc = 8502 }' }],
  [/^\[bucket] .*: backups\.$/, { hcl: `${SERVER} snapshot_agent { aws_storage { s3_bucket = "backups" } }` }],
  [/^\[replication] /, { hcl: `${SERVER} kv_replication = [{ source = "dc2" prefix = "a/" both_ways = true }]` }],
  [/^\[thresholds] .*: c\.$/, { hcl: check('tcp = "web:80" success_before_passing = 2') }],
  [/^\[thresholds] .*: c\.$/, { hcl: check('tcp = "web:80" status = "passing" failures_before_critical = 2') }],
  [/^\[check-protocols] .*: c\.$/, { hcl: check('http = "https://web"') }],
  [/^\[check-protocols] .*: c\.$/, { hcl: check('grpc = "web:80" tls_server_name = "api"') }],
  [
    /^\[masked-checks] .*: alive\.$/,
    { server: { acls: '1' }, commands: [registration('n1', undefined, { definition: { HTTP: 'http://web?key=a' } })] },
  ],
  [
    /^\[repeated-credentials] .*: alive\.$/,
    { hcl: SECRET_CHECK, commands: [registration('client', undefined, { output: 'got s3cr3t-word' })] },
  ],
  [/^\[peering-tls] .*: west\.$/, { commands: [peering({ contact: { authorities: [] } })] }],
  [/^\[peering-tls] .*: west\.$/, { hcl: SERVER, commands: [peering()] }],
  [/^\[leases] .*: web\.$/, { commands: [leased()] }],
  [/^\[failover] .*: db\.$/, { commands: [query({ NearestN: 1 })] }],
  [/^\[query-tokens] .*: db\.$/, { commands: [query({}, 'secret')] }],
  [
    /^\[query-tokens] .*: one without a name for db\.$/,
    {
      commands: [
        entry('prepared-query', 'id', {
          ID: 'id',
          Name: '',
          Token: 'secret',
          Service: { Service: 'db', Failover: {} },
        }),
      ],
    },
  ],
  [/^\[key-paths] .*"a\/\/9" and 1 more\.$/, { commands: '0123456789a'.split('').map((end) => key(`a//${end}`)) }],
  [
    /^\[approvals] .*: prod\.$/,
    { commands: [entry('key-rules', 'prod', { Kind: 'key-rules', Name: 'prod', Keys: 'a/', NeedsApproval: true })] },
  ],
])('%s is the only note', (line, cluster) => {
  expect(notes(cluster)).toEqual([expect.stringMatching(line)]);
});

test('settings and objects that no step concerns get no note', () => {
  const hcl = `${acl('down_policy = "allow"')} limits { rpc_rate = 10 } ${SECRET_CHECK}`;
  const commands = [
    registration('client', undefined, { output: 'ok' }),
    leased({ addressFromConnection: true }),
    peering({ contact: { authorities: ['pem'] } }),
    query({}),
    key('a/b'),
  ];
  const cluster = { hcl, commands, server: { acls: '1' } };
  expect([inspect(cluster).local.problems, notes(cluster)]).toEqual([[], []]);
});

test('a server that already merges its files gets no finding for them, and learns its default policy', () => {
  const files = {
    'a.hcl': 'snapshot_agent { snapshot { retain = 3 } }',
    'b.hcl': 'snapshot_agent { snapshot { stale = true } }',
  };
  const own = member('client', { role: 'consul', level: '9' });
  const inspected = inspect({ files, members: [own], hcl: `${SERVER} ${acl('')}` });
  expect(linesOf('find', inspected)).toEqual([]);
  expect(linesOf('note', inspected)).toContainEqual(expect.stringMatching(/^\[acl-mode] .*This one has "allow"/));
});

test('the guide holds the level that the command names', () => {
  const [, setting] = /^echo '(.*)' > .*level\.hcl$/m.exec(GUIDE);
  expect(linesOf('note', inspect({}))).toContainEqual(expect.stringContaining(`hold it with ${setting}.`));
});

test('each step of the upgrade guide has a rule, or a comment with the reason why not', () => {
  const REASON = /<!-- No check: .{20,} -->$/;
  const steps = GUIDE.split(/^## /m)
    .find((section) => section.startsWith('Upgrade steps'))
    .match(/^- .*/gm);
  const hasRule = (step) => CHANGES.some(({ name }) => step.endsWith(`(Check: \`${name}\`.)`));
  expect(steps.filter(hasRule).length).toBeGreaterThan(0);
  expect(steps.filter((step) => !hasRule(step) && !REASON.test(step))).toEqual([]);
});
