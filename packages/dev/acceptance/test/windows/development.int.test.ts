import { X509Certificate } from 'node:crypto';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { eventually } from '@tribune/testkit';
import {
  ask,
  CONSUL,
  installArchive,
  installFromConda,
  installNode,
  NODE,
  windowsPackage,
} from '../../src/lab/windows-programs';
import { Wine } from '../../src/lab/wine';

let wine: Wine;
const consul = (line, ...more) => wine.run(CONSUL, ...line.split(' '), ...more);
const read = (path) => readFileSync(wine.path(path), 'utf8');
/** The grandchild is detached, so nothing but a job object ends it. */
const SLEEPER = `require('child_process').spawn(process.execPath, ['-e', 'setInterval(Date, 1000)', 'below-' + process.argv[2]], { detached: true });`;

beforeAll(async () => {
  wine = await Wine.start();
  installArchive(wine);
  await Promise.all([installNode(wine), installFromConda(wine, 'powershell=7.5', 'C:\\pwsh')]);
  wine.write('C:\\sleeper.js', SLEEPER);
});
afterAll(() => wine.sandbox.dispose());

/** Adds a certificate to the root store of the machine, as a group policy does. The registry has it behind the header of a property. */
async function trust(pem) {
  const { raw, fingerprint } = new X509Certificate(pem);
  const property = (id, bytes) =>
    Buffer.concat([Buffer.from(Uint32Array.of(id, 1, bytes.length).buffer), bytes]).toString('hex');
  const name = fingerprint.replaceAll(':', '');
  const key = `HKLM\\Software\\Policies\\Microsoft\\SystemCertificates\\Root\\Certificates\\${name}`;
  await wine.run(
    'reg',
    'add',
    key,
    '/v',
    'Blob',
    '/t',
    'REG_BINARY',
    '/d',
    property(3, Buffer.from(name, 'hex')) + property(32, raw),
  );
}

describe('a development agent', () => {
  let agent;
  let checks = 0;
  const tls = { cert_file: 'C:\\dc1-server-consul-0.pem', key_file: 'C:\\dc1-server-consul-0-key.pem' };
  const resultOf = async (definition) => {
    const Name = `check-${++checks}`;
    await ask(wine, 'PUT /v1/agent/check/register', { Name, Interval: '2s', ...definition });
    const { Status, Output } = await eventually(Name, async () => {
      const check = JSON.parse(await ask(wine, 'GET /v1/agent/checks'))[Name];
      return check.Output !== '' && check;
    });
    await ask(wine, `PUT /v1/agent/check/deregister/${Name}`);
    return `${Status}: ${Output.trim()}`;
  };

  beforeAll(async () => {
    await consul('tls ca create');
    await consul('tls cert create -server');
    await trust(read('C:\\consul-agent-ca.pem'));
    const watches = [{ type: 'key', key: 'color', handler: 'echo "a b"> "C:\\my logs\\watched"' }];
    const settings = {
      watches,
      ports: { https: 8501 },
      tls: { https: tls },
      disable_remote_exec: false,
      disable_host_node_id: false,
    };
    wine.write('C:\\my config\\agent.json', `\uFEFF${JSON.stringify(settings, null, 2).replaceAll('\n', '\r\n')}`);
    wine.write('C:\\my logs\\other', '');
    const logging = ['-log-file=C:\\my logs\\', '-log-rotate-bytes=2000'];
    agent = wine.start(CONSUL, 'agent', '-dev', '-enable-script-checks', '-config-dir=C:\\my config', ...logging);
    await agent.prints('Synced node info');
  });

  test('serves keys, the web UI and DNS', async () => {
    await consul('kv put color', `@${wine.write('C:\\my values\\grün.txt', 'grün')}`);
    expect(await consul('kv get color')).toBe('grün\n');
    expect(await ask(wine, 'GET /ui/')).toContain('<html');
    expect(await ask(wine, 'GET /ui/..%5Cbuild.json')).toContain('<html');
    const lookUp = `dns.setServers(['127.0.0.1:8600']); dns.resolve4('consul.service.consul', console.log)`;
    expect(await wine.run(NODE, '-e', lookUp)).toContain('127.0.0.1');
  });

  test.each([
    ['members', 'alive'],
    ['info', 'os = windows'],
    ['services register -name=web -port=80', 'web'],
    ['reload', 'reload'],
    ['snapshot save C:\\backup.snap', 'Saved'],
    ['snapshot inspect C:\\backup.snap', 'Index'],
    ['snapshot restore C:\\backup.snap', 'Restored'],
    ['export C:\\exported', 'exported'],
    ['plan C:\\exported', /\bplan\b|change/i],
    ['exec echo %OS%', 'Windows_NT'],
    ['lock jobs echo "%OS% & co"', '"Windows_NT & co"'],
    ['debug -duration=10s -interval=5s -output=C:\\debug', 'debug.tar.gz'],
  ])('%s', async (line, expected) => expect(await consul(line)).toMatch(expected));

  test('serves proxies through a named pipe, and through a worker once there are many', async () => {
    await ask(wine, 'PUT /v1/agent/service/register', { Name: 'meshed', Port: 80, Connect: { SidecarService: {} } });
    expect(await consul('connect envoy -sidecar-for=meshed -bootstrap')).toContain('meshed-sidecar-proxy');
    const call =
      'head -c5 /dev/zero | curl -si --noproxy "*" --http2-prior-knowledge -H content-type:application/grpc --data-binary @- "$1"';
    const url = 'http://127.0.0.1:8502/hashicorp.consul.dataplane.DataplaneService/GetSupportedDataplaneFeatures';
    expect(await wine.sandbox.run(call, url)).toContain('grpc-status: 0');
    const proxy = { kind: 'connect-proxy', port: 80, proxy: { destination_service_name: 'many' } };
    wine.write(
      'C:\\my config\\many.json',
      JSON.stringify({ services: Array.from({ length: 401 }, (_, at) => ({ ...proxy, name: `many-${at}` })) }),
    );
    await consul('reload');
    await agent.prints('xds started');
    expect(await wine.sandbox.run(call, url)).toContain('grpc-status: 0');
  });

  test('runs batch files, and passes their arguments as text', async () => {
    const script = wine.write('C:\\my checks\\disk.bat', '@echo %1\r\n@exit 1\r\n');
    expect(await resultOf({ Args: [script, 'a & b'] })).toBe('warning: "a & b"');
    expect(await resultOf({ Args: ['cmd', '/C', 'echo well'] })).toBe('passing: well');
    expect(await resultOf({ Args: ['no-such-program'] })).toMatch(/^critical: .*no-such-program/s);
  });

  test('runs PowerShell scripts', async () => {
    const script = wine.write('C:\\my checks\\disk.ps1', 'Write-Output "free: $($args[0])"\r\nexit 1\r\n');
    const Args = ['C:\\pwsh\\powershell\\pwsh.exe', '-NoProfile', '-NonInteractive', '-File', script, '5 %'];
    expect(await resultOf({ Args })).toBe('warning: free: 5 %');
  });

  test.each([
    ['EventLog', 'passing: Service "EventLog" is healthy'],
    ['Spooler', 'critical: service status: Stopped - OS Service unhealthy'],
    ['typo', /^warning: error accessing service: .*(exist|1060)/],
  ])('checks the service %s', async (OSService, expected) => expect(await resultOf({ OSService })).toMatch(expected));

  test("trusts Windows' certificate store", async () => {
    expect(await resultOf({ HTTP: 'https://127.0.0.1:8501/v1/status/leader' })).toMatch(/^passing/);
    expect(await consul('members -http-addr=https://127.0.0.1:8501')).toContain('alive');
  });

  test('a check that times out ends its whole process tree', async () => {
    const result = resultOf({ Args: ['cmd', '/C', 'node C:\\sleeper.js check'], Timeout: '8s' });
    await eventually('the grandchild', () => wine.isRunning('below-check'));
    expect(await result).toMatch(/^critical: Timed out/);
    await eventually('its end', async () => !(await wine.isRunning('below-check')));
  });

  test('a lost lock ends the whole process tree', async () => {
    const lock = wine.start(CONSUL, 'lock', 'held', 'node C:\\sleeper.js lock');
    await eventually('the grandchild', () => wine.isRunning('below-lock'));
    await ask(wine, `PUT /v1/session/destroy/${JSON.parse(await ask(wine, 'GET /v1/kv/held/.lock'))[0].Session}`);
    await lock.ended;
    await eventually('its end', async () => !(await wine.isRunning('below-lock')));
  });

  test('runs watches through cmd, and rotates its log', async () => {
    expect(read('C:\\my logs\\watched')).toContain('"a b"');
    expect(readdirSync(wine.path('C:\\my logs')).join()).toMatch(/consul-\d+\.log/);
    const watch = wine.start(CONSUL, 'watch', '-type=key', '-key=color', 'findstr color');
    await watch.prints('"Key":"color"');
    expect(await watch.pressCtrlC()).toBe(0);
  });

  test('stops at Ctrl-C, and has the same node ID after a new start', async () => {
    expect(await agent.pressCtrlC()).toBe(0);
    expect(agent.output()).not.toMatch(/\[ERROR]|production data|other users/);
    expect(await wine.isRunning('xds.js')).toBe(false);
    const next = wine.start(CONSUL, 'agent', '-dev', '-disable-host-node-id=false');
    await next.prints('Synced node info');
    await next.pressCtrlC();
    expect(next.output()).toContain(/Node ID: .*/.exec(agent.output())[0]);
  });
});

test.each([
  ['-syslog', 'syslog is'],
  ['-hcl=pieces { catalog-api { instances = 2 } }', 'several workers are'],
  ['-hcl=layout = "processes"', 'several processes are'],
  ['-hcl=addresses { http = "unix://C:/socket" }', 'Unix sockets are'],
])('%s is refused by name', async (flag, what) => {
  await expect(consul('agent -dev', flag)).rejects.toThrow(`${what} not supported on windows`);
});

test('a server warns, and keeps its data across a restart', async () => {
  for (const command of ['kv put kept kept', 'kv get kept']) {
    const server = wine.start(CONSUL, 'agent', '-server', '-bootstrap', '-bind=127.0.0.1', '-data-dir=C:\\my server');
    await server.prints('cluster leadership acquired');
    await server.prints('agent running');
    expect(await consul(command)).toContain('kept');
    expect(server.output()).toContain('Windows is not supported for production data');
    expect(await server.pressCtrlC()).toBe(0);
  }
});

test('the npm package installs, and runs an agent', async () => {
  const archive = wine.write('C:\\tribune.tgz', readFileSync(windowsPackage(/^tribune-\d.*\.tgz$/)));
  await wine.run('cmd', '/C', `npm install --offline --global --prefix C:\\npm ${archive}`);
  expect(existsSync(wine.path('C:\\npm\\tribune.ps1'))).toBe(true);
  const agent = wine.start('cmd', '/C', 'C:\\npm\\tribune agent -dev');
  await agent.prints('Synced node info');
  await consul('leave');
  expect(await agent.ended).toBe(0);
});
