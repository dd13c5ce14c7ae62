import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { AgentProcess, eventually, ROOT } from '@tribune/testkit';
import { isInstalled, ManualBlocks, paste } from '../src/manual-blocks';

const MESH_GUIDE = readFileSync(join(ROOT, 'docs/guides/mesh.md'), 'utf8');
const KEY = 'yJqVBxe12ZfE3z+4QSk8qA2sIfoP2HmbqT3f1pAyyM0=';
const blocks = new ManualBlocks();

/** These blocks change the machine or need more than an agent. `cli/test/documents.test.ts` checks their commands and flags. */
const NOT_RUN = [
  ['install', '', 'installs as root; `npm run test:hosts` runs them'],
  ['cluster', '', 'needs four machines; `npm run test:hosts` runs them'],
  ['production', '', 'needs four machines; `npm run test:hosts` runs them'],
  ['manual-setup', '', 'needs four machines; `npm run test:hosts` runs them'],
  ['servers', '# On ', 'needs four machines; `npm run test:hosts` runs them'],
  ['datacenters', '# On ', 'needs five machines; `npm run test:hosts` runs them'],
  [
    'tls',
    'curl --cacert ca.pem',
    'needs a cluster with its own CA; `npm run test:containers` verifies agents by that file',
  ],
  ['components', '', 'uses fixed ports; five-processes.int.test.ts and `npm run test:containers` cover them'],
  ['apply', '', 'cli/test/apply.slow.int.test.ts runs them'],
  ['containers', '', 'needs a container engine; `npm run test:containers` runs them'],
  ['kubernetes', '', 'needs Kubernetes; `npm run test:kubernetes` runs them'],
  ['migrate', 'helm upgrade', 'needs Kubernetes; `npm run test:kubernetes` runs them'],
  ['migrate', 'consul peering', 'needs Consul'],
  ['migrate', '# On ', 'needs the packages of both programs; `npm run test:hosts` runs them'],
  ['upgrade', '# ', 'needs installed packages; `npm run test:hosts` runs them'],
  ['access-control', '-type oidc', 'needs an identity provider'],
  ['grpc', '', 'needs Go and Python; `npm run test:clients` runs them'],
  ['policies', '', 'needs the programs; `npm run test:clients` runs them'],
  ['applications', 'grpcurl', 'needs grpcurl'],
  ['troubleshoot', 'before-recovery', "replaces the log of the machine's own server"],
  ['datacenters', 'connect envoy', 'needs Envoy'],
];
for (const [page, text] of NOT_RUN) blocks.claim(page, text);

const without = (script: string, lines: RegExp): string =>
  script.replace(new RegExp(`^.*(${lines.source}).*$`, 'gm'), '');

const agents: AgentProcess[] = [];
async function start(name: string, configuration: object, ...flags: string[]): Promise<AgentProcess> {
  const server = { server: true, bootstrap: true, connect: { enabled: true }, encrypt: KEY };
  const agent = await AgentProcess.create(name, { ...server, ...configuration });
  agents.push(agent);
  await agent.start(...flags).ready();
  await agent.http.until<{ Roots: [] }>('/v1/connect/ca/roots', ({ Roots }) => Roots.length > 0);
  return agent;
}
afterAll(() => Promise.all(agents.map((agent) => agent.dispose())));

async function startWithService(): Promise<AgentProcess> {
  const agent = await start('web-3', { service: { name: 'web', port: 80 } });
  await agent.http.until<object[]>('/v1/health/service/web', ({ length }) => length === 1);
  return agent;
}

describe('the commands of the manual, on an agent without ACLs', () => {
  let web: AgentProcess;
  beforeAll(async () => {
    web = await startWithService();
    await eventually('a healthy server', () => web.http.json('/v1/operator/autopilot/health'));
  });

  const tutorial = blocks.claim('tutorial');
  test('the tutorial', () => {
    const output = paste(web, tutorial);
    const results = [
      /^web-3 .* alive +server/m,
      /"Port": 8080/,
      ...(isInstalled('dig') ? [/^1 1 8080 web-3\.node/m] : []),
      /^\[\]/m,
      /critical: no database/,
      /the new brand/,
      /^blue$/m,
      /green/,
      /(first|second)\ndone\n(first|second)\ndone\n/,
    ];
    for (const result of results) expect(output).toMatch(result);
  });

  test.each([
    ['monitoring', blocks.claim('monitor'), /"Healthy":true.*tribune_raft_core_healthy/s],
    ['the agent answers DNS', blocks.claim('dns-forwarding'), isInstalled('dig') ? /^127\./m : ''],
    ['what has changed', blocks.claim('troubleshoot', 'tribune events'), /service\/web|web-3/],
    ['a watch', blocks.claim('watches'), /"Value": "Ymx1ZQ=="/],
    ['prepared queries', blocks.claim('prepared-queries'), /"Port": 5432.*"Name": "geo-".*"Service": "db"/s],
    ['many services', blocks.claim('applications', '/v1/health/services'), /"Name": "web".*\]\n\[/s],
    ['a lease', blocks.claim('applications', 'lease register'), /web-1/],
    ['a new gossip key', blocks.claim('tls', 'keyring -install'), KEY],
    ['the first gossip key', blocks.claim('tls', 'for `encrypt`'), /^\S{44}$/m],
    ['a query that fails over to a peer', blocks.claim('migrate', 'name_prefix_match'), /"ID":"/],
    ['the settings of the CA', blocks.claim('certificate-authority', 'get-config'), /Configuration updated/],
    ['rate limits', blocks.claim('rate-limiting'), /request-limit\/clients.*service-defaults\/api/s],
    [
      'intentions by path',
      `cat > api-intentions.hcl <<'EOF'\n${/```hcl\n(.*?)```/s.exec(MESH_GUIDE)[1]}EOF\n${without(blocks.claim('mesh', 'api-intentions.hcl'), /curl/)}`,
      /service-intentions\/api/,
    ],
    ['intentions for a port', blocks.claim('mesh', 'api:admin'), /service-defaults\/api:admin/],
    [
      'an API gateway',
      without(blocks.claim('mesh', '"api-gateway"'), /connect envoy|admin-bind|curl/),
      /http-route\/api/,
    ],
    [
      'a canary',
      `tribune kv put shop/config/db 1\n${without(blocks.claim('keys', '-first='), /kv withdraw/)}tribune kv get shop/config/db`,
      /^\{"pool": 80\}$/m,
    ],
    [
      // cli/test/encrypted-snapshot.slow.int.test.ts runs the lines that need keys, and the host lab the rebuild.
      'a backup and its restore',
      without(blocks.claim('backup'), /-recipient|-identity|tribune cluster/)
        .replace(/ \/backups/g, ' backups')
        .replace('tribune snapshot list', 'tribune snapshot agent -interval=0 -local-path=backups\n$&'),
      /Saved and verified.*Restored.*Restored/s,
    ],
  ])('%s', (_, script, expected) => {
    expect(paste(web, script)).toMatch(expected);
  });

  const [expectation, report] = ['demo.hcl', 'mailer-alive'].map((text) => blocks.claim('health-checks', text));
  test('a check names the expectation that failed', async () => {
    paste(web, expectation!);
    const [{ Output: output }] = await web.http.until<[{ Output: string }]>('/v1/health/checks/demo', ([check]) =>
      Boolean(check?.Output),
    );
    expect(output).toContain('/v1/status/leader: 200 OK (expected the body to match `ready`) Output: ');
  });

  test('the files of the health checks are valid, and a TTL check takes a report', () => {
    const guide = readFileSync(join(ROOT, 'docs/guides/health-checks.md'), 'utf8');
    mkdirSync(join(web.folder, 'examples'));
    writeFileSync(join(web.folder, 'examples/agent.hcl'), 'data_dir = "data"\nbind_addr = "127.0.0.1"\n');
    for (const [, file, name] of guide.matchAll(/```hcl\n(# \/etc\/tribune.d\/(\S+).*?)```/gs))
      writeFileSync(join(web.folder, 'examples', name!), file!);
    // These examples send no requests.
    const register = 'tribune services register examples/cache.hcl examples/mailer.hcl';
    expect(paste(web, `tribune validate examples\n${register}\n${report}`)).toMatch(/is valid.*cache.*mailer/s);
  });

  const external = blocks.claim('health-checks', 'billing-db');
  test('a server checks an external node', async () => {
    const server = await start('external', { external_checks: { enabled: true, allowed_networks: ['127.0.0.1/32'] } });
    const own = external.replace('10.20.0.15:5432', '127.0.0.1:8500').replace('10.20.0.15', '127.0.0.1');
    paste(server, own.replace('"5s"', '"1s"'));
    await server.http.until<object[]>('/v1/health/service/billing-db?passing', ({ length }) => length === 1);
  });

  test('DNS orders addresses by weight', async () => {
    const guide = readFileSync(join(ROOT, 'docs/guides/maintenance.md'), 'utf8');
    const agent = await start('weights', {}, '-hcl', /```hcl\n(dns_config.*?)```/s.exec(guide)![1]!);
    const register = (Address: string, Passing: number) =>
      agent.http.put('/v1/catalog/register', {
        Node: Address,
        Address,
        Service: { Service: 'db', Weights: { Passing } },
      });
    await Promise.all([register('10.0.0.1', 1), register('10.0.0.2', 65_535)]);
    // Without weights, 30 in a row would take a billion attempts.
    let inRow = 0;
    await eventually('the heavy address keeps coming first', async () => {
      while (inRow < 30 && (await agent.dns.resolve4('db.service.consul')).join() === '10.0.0.2,10.0.0.1') inRow++;
      return inRow === 30 || void (inRow = 0);
    });
  });

  const stream = blocks.claim('applications', '/v1/watch');
  test('an event stream, until curl reaches its time limit', () => {
    expect(paste(web, stream, 28)).toMatch(/^event: snapshot$/m);
  });

  const schema = blocks.claim('keys', 'key-rules');
  test('a schema rejects a value', async () => {
    expect(paste(web, schema, 1)).toMatch(/key-rules\/shop.*\/pool must be integer/s);
    // Another test writes the same key.
    expect((await web.http.send('DELETE', '/v1/config/key-rules/shop')).status).toBe(200);
  });

  const undo = blocks.claim('keys', 'kv history');
  test('the history of a key, and undo', async () => {
    const write = async (value: string): Promise<string> => {
      await web.http.send('PUT', '/v1/kv/app/color', value);
      return String((await web.http.json<{ ModifyIndex: number }[]>('/v1/kv/app/color'))[0]!.ModifyIndex);
    };
    const [blue] = [await write('blue'), await write('red')];
    await web.http.send('PUT', '/v1/kv/app/size', 'large');
    const [{ ModifyIndex: size }] = await web.http.json<[{ ModifyIndex: number }]>('/v1/kv/app/size');
    paste(web, undo.replaceAll('1042', blue).replace('1077', String(size)).replace(' 2h', ` ${blue}`));
    expect(paste(web, 'tribune kv get -recurse app/')).toBe('app/color:blue\n');
  });

  const rotation = blocks.claim('certificate-authority', 'openssl');
  (isInstalled('jq') && isInstalled('openssl') ? test : test.skip)('a root rotation', async () => {
    paste(web, `tribune connect ca get-config > ca.json\n${rotation}`);
    expect((await web.http.json<{ Roots: unknown[] }>('/v1/connect/ca/roots')).Roots).toHaveLength(2);
  });

  const [offer, accept] = [blocks.claim('datacenters', 'generate-token'), blocks.claim('datacenters', '-name=east')];
  test('peering', async () => {
    const west = await start('west-1', { datacenter: 'west' });
    paste(web, offer);
    expect(paste(west, accept.replace('@west.token', `@${web.folder}/west.token`))).toMatch(/^east /m);
    await west.http.until<object[]>('/v1/health/service/web?peer=east', ({ length }) => length > 0);
  });

  const maintenance = blocks.claim('maintenance');
  test('drain, weight, removal and protection', async () => {
    expect(paste(await startWithService(), maintenance)).toMatch(/written: service-defaults\/web/);
  });

  const sidecars = without(blocks.claim('mesh', 'services register'), /connect envoy|curl|intention/);
  test('the services of the mesh register with their sidecars', async () => {
    const files = MESH_GUIDE.matchAll(/```json\n(.*?)```/gs);
    for (const name of ['api', 'web']) writeFileSync(join(web.folder, `${name}.json`), files.next().value![1]!);
    paste(web, sidecars);
    expect(await web.http.json('/v1/agent/services')).toHaveProperty(
      'web-sidecar-proxy.Proxy.Upstreams.0.LocalBindPort',
      9191,
    );
  });

  const [create, run] = blocks.claim('tls', '-grpc-tls-port=8503').split(/(?=^tribune agent)/m);
  const [ask, forCluster] = [
    blocks.claim('tls', 'curl --cacert consul-agent-ca.pem'),
    blocks.claim('tls', 'for server in'),
  ];
  test('certificates, and an agent that uses them', async () => {
    paste(web, create!);
    const files = /-hcl '(.*)'/s.exec(run!)![1]!.replaceAll('= "', `= "${web.folder}/`);
    const { http: https, grpc } = await AgentProcess.choosePorts();
    const secure = await start('tls', {}, `-https-port=${https}`, `-grpc-tls-port=${grpc}`, '-hcl', files);
    expect(paste(web, ask.replaceAll('8501', String(https)))).toMatch(/^tls +/m);
    expect(paste(secure, forCluster)).toContain('dc1-server-consul-2.pem');
  });
});

describe('the commands of the manual, on an agent with ACLs', () => {
  const MANAGER = 'export CONSUL_HTTP_TOKEN_FILE=management.token\n';
  let server: AgentProcess;
  let bootstrapped: string;
  beforeAll(async () => {
    server = await start('acl', { acl: { enabled: true, default_policy: 'deny' } });
    await server.accepts('anonymous');
    // All other blocks need the management token that this one creates.
    bootstrapped = paste(server, bootstrap, 2);
  });

  const bootstrap = blocks
    .claim('access-control', 'works only once')
    .replace('<accessor>', '"$accessor"')
    .replace(/^tribune acl token create.*$/m, (line) => `accessor=$(${line} | awk '/^AccessorID/ { print $2 }')`);
  test('the bootstrap token, a policy, and why it denies a write', () => {
    expect(bootstrapped).toMatch(/web\/color/);
  });

  test.each([
    ["an agent's tokens", blocks.claim('access-control', 'set-agent-token'), /"agent" set.*"dns" set/s],
    ['the ACL mode', blocks.claim('access-control', 'tribune acl mode'), /is "deny".*is "allow"/s],
    ["Nomad's token", blocks.claim('nomad'), /SecretID.* - nomad$/ms],
    ["Vault's token", blocks.claim('vault'), /SecretID.* - vault$/ms],
    [
      'an auth method for AWS',
      without(blocks.claim('access-control', 'aws-iam'), /tribune login|sink-file/),
      /BindName: +\$\{entity_name\}/,
    ],
  ])('%s', (_, script, expected) => {
    expect(paste(server, MANAGER + script)).toMatch(expected);
  });

  const recovery = blocks.claim('access-control', 'acl-bootstrap-reset');
  test('a lost management token is replaced', () => {
    const script = recovery.replaceAll('/var/lib/tribune', server.dataFolder);
    const output = paste(server, `${script}tribune acl token list -token-file=recovered.token`);
    expect(output.match(/Description: +Bootstrap Token/g)!.length).toBeGreaterThan(1);
  });

  const approval = without(blocks.claim('keys', 'kv approve'), /kv withdraw/);
  test('a second token approves a change', async () => {
    const [propose, approve] = approval.split(/(?=^tribune kv approve)/m);
    const rule = `echo '{"Kind": "key-rules", "Name": "shop", "Keys": "shop/config/", "NeedsApproval": true}' | tribune config write -\n`;
    const id = /\bID\D+(\d+)/.exec(paste(server, MANAGER + rule + propose))![1]!;
    const second = `tribune acl token create -policy-name global-management | awk '/^SecretID/ { print $2 }' > second.token\n`;
    const script = `${MANAGER}${second}export CONSUL_HTTP_TOKEN_FILE=second.token\n${approve!.replace('42', id)}`;
    expect(paste(server, `${script}\ntribune kv get shop/config/db`)).toContain('{"pool": 50}');
  });

  const tenancy = blocks.claim('namespaces');
  test('a namespace with a quota, its deletion and undo, and a partition', () => {
    const output = paste(server, `${MANAGER}${tenancy}tribune kv get -namespace shop app/color`);
    expect(output).toMatch(/^shop .*\b1\b.*10,?000.*^blue$/ms);
    expect(paste(server, `${MANAGER}tribune kv get app/color`, 1)).toContain('No key exists');
  });
});

test('every block of the tutorial and the guides is run above, or listed with the reason why not', () => {
  expect(blocks.unclaimed).toEqual([]);
});
