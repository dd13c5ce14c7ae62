import { Resolver } from 'node:dns/promises';
import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { eventually, ROOT } from '@tribune/testkit';
import { run } from '../../src/client-program';
import { Application } from '../../src/containers/application';
import { ComposeProject } from '../../src/containers/compose-project';
import { Container } from '../../src/containers/container';
import { answers, underDnsLoad } from '../../src/containers/dns-load';
import { build, ENGINE, engine, IMAGES } from '../../src/containers/engine';
import { httpsRequest } from '../../src/containers/https-request';
import { expectNoFailedQuery } from '../../src/dns-load';
import { ManualBlocks } from '../../src/manual-blocks';

interface Inspection {
  readonly Config: { readonly Image: string };
  readonly HostConfig: {
    readonly ReadonlyRootfs: boolean;
    readonly PortBindings: Record<string, { HostIp: string }[]>;
  };
  readonly Mounts: readonly { readonly Type: string; readonly RW: boolean; readonly Destination: string }[];
}

const SERVERS = [1, 2, 3];
const GRACE_MS = 30_000;
const SLOWLY = { pauseMs: 1000 };
const EXAMPLE = 'tribune-test/go-gateway';
/** This built checkout has the previous release. */
const RELEASED = process.env.TRIBUNE_RELEASED_COMPONENTS!;
const blocks = new ManualBlocks();
const checkout = mkdtempSync(join(tmpdir(), 'tribune-components-'));
const FILE = join(checkout, 'deploy/compose/components.yaml');
let project: ComposeProject;
let credentials: { readonly ca: string; readonly token: string };
let client: Container | undefined;
let application: Application;

/** Takes over the Compose files of a checkout, with the modes that a umask of 077 gives them. */
async function checkOut(source: string, isPrivate = true): Promise<void> {
  cpSync(join(source, 'deploy/compose'), join(checkout, 'deploy/compose'), { recursive: true });
  if (isPrivate) await run('chmod', ['-R', 'go=', checkout]);
}

/** Runs the block of the guide that has this text. The suite has built the images, so `npm run images` only names them. */
function follow(text: string): Promise<string> {
  const prelude = `exec 2>&1 </dev/null; docker() { command ${ENGINE} "$@"; }
    npm() { for name in ${IMAGES.join(' ')}; do docker tag tribune/$name tribune-test/$name; done; }`;
  const script = `${prelude}\n${blocks.claim('components', text)}`;
  return run('sh', ['-ec', script], { cwd: checkout, environment: project.variables });
}

const cli = (...words: readonly string[]): Promise<string> =>
  project.compose('run', '--rm', '--no-TTY', 'cli', ...words);

const componentsOf = (n: number): readonly string[] =>
  IMAGES.filter((name) => name !== 'agent').map((kind) => `${kind}-${n}`);

/** A starved process rightly warns, and so do the servers and members that then miss it. */
const OF_A_BUSY_MACHINE =
  /event loop was blocked|refuting a message|stepped down|leadership (was )?lost|noLeader|no server answered in time|has ended the handshake/;

async function warnings(...options: readonly string[]): Promise<readonly string[]> {
  const lines = (await project.compose('logs', ...options)).split('\n');
  return lines.filter((line) => /WARN|ERROR|Failed/.test(line) && !OF_A_BUSY_MACHINE.test(line));
}

/** Runs a script with the command line and all secrets. */
const admin = (script: string): Promise<string> =>
  project.compose('run', '--rm', '--no-deps', '--no-TTY', '--entrypoint', 'sh', 'tokens', '-ec', script);

async function send(
  service: string,
  method: string,
  path: string,
  body?: object,
  token = credentials.token,
): Promise<string> {
  const port = await (await project.container(service)).port('8501');
  return httpsRequest({ port, ca: credentials.ca, token }, method, path, JSON.stringify(body));
}

/** Repeats a request until its response is JSON, which an error is not. */
const json = <T>(method: string, path: string, body?: object, service = 'catalog-api-1'): Promise<T> =>
  eventually(path, async () => JSON.parse(await send(service, method, path, body)) as T, SLOWLY);

const passes = (what: string, assertion: () => Promise<void>): Promise<boolean> =>
  eventually(what, () => assertion().then(() => true), SLOWLY);

const resolves = (gateway: Container, name: string, address: string): Promise<boolean> =>
  passes(name, async () => expect(await (await gateway.resolver()).resolve4(`${name}.consul`)).toEqual([address]));

const isWhole = (replicas = 2): Promise<boolean> =>
  passes('a whole cluster', async () => {
    const components = await json<object[]>('GET', '/v1/operator/components');
    expect(components).toEqual(Array(15 + replicas).fill(expect.objectContaining({ State: 'ready' })));
    expect(await json('GET', '/v1/operator/autopilot/health')).toMatchObject({ Healthy: true, FailureTolerance: 1 });
  });

async function leaderNumber(): Promise<string> {
  const { Servers } = await json<{ Servers: { Node: string; Leader: boolean }[] }>(
    'GET',
    '/v1/operator/raft/configuration',
  );
  return Servers.find(({ Leader }) => Leader)!.Node.slice(-1);
}

const newToken = async (grants: object): Promise<string> =>
  (await json<{ SecretID: string }>('PUT', '/v1/acl/token', grants)).SecretID;

async function startClient(): Promise<Container> {
  const agent = await newToken({ NodeIdentities: [{ NodeName: 'client', Datacenter: 'dc1' }] });
  const settings = `${await admin('cat gossip.hcl')}
    retry_join = ["gossip-1", "gossip-2", "gossip-3"]
    auto_encrypt { tls = true }
    tls { internal_rpc { ca_file = "/tmp/ca.pem", verify_outgoing = true, verify_server_hostname = true } }
    acl { enabled = true, default_policy = "deny", tokens { agent = "${agent}" } }`;
  return Container.run('tribune/agent', {
    command: ['sh', '-c', 'echo "$CA" >/tmp/ca.pem; exec docker-entrypoint.sh agent -client=0.0.0.0 -hcl="$SETTINGS"'],
    environment: { CA: credentials.ca, SETTINGS: settings },
    options: ['--network', project.network, '--hostname', 'client'],
    port: 8500,
  });
}

async function stopClient(): Promise<void> {
  application?.stop();
  await client?.remove();
  client = undefined;
}

async function readCredentials(): Promise<void> {
  credentials = { ca: await admin('cat consul-agent-ca.pem'), token: await admin('cat management.token') };
}

async function startCluster(): Promise<void> {
  await project.up();
  await readCredentials();
  await isWhole();
}

async function startApplication(): Promise<void> {
  client = await startClient();
  const Rules =
    'service "web" { policy = "write" } key_prefix "web" { policy = "write" } session "client" { policy = "write" }';
  await json('PUT', '/v1/acl/policy', { Name: 'web', Rules: `${Rules} node_prefix "" { policy = "read" }` });
  const [http, token] = [await client.http(), await newToken({ Policies: [{ Name: 'web' }] })];
  // The agent denies every token until it has reached a server.
  const read = () => http.send('GET', '/v1/acl/token/self', undefined, { 'X-Consul-Token': token });
  await eventually('the token at the client agent', async () => (await read()).status === 200, SLOWLY);
  application = new Application('web', http, token);
  await application.start();
}

async function removeCluster(): Promise<void> {
  await stopClient();
  await project.down();
  rmSync(join(checkout, 'deploy'), { recursive: true });
}

afterAll(() => rmSync(checkout, { recursive: true }));

describe('deploy/compose/components.yaml', () => {
  let firstWarnings: readonly string[];
  beforeAll(async () => {
    await checkOut(ROOT);
    project = new ComposeProject([FILE], { images: { 'examples/dns-gateway': EXAMPLE } });
    await startCluster();
    firstWarnings = await warnings();
    await startApplication();
  });
  afterAll(removeCluster);

  it('logs no warning at its first start', () => expect(firstWarnings).toEqual([]));

  it('logs no warning when the components of a server restart in turn', async () => {
    for (const service of componentsOf(2)) {
      const since = new Date().toISOString();
      // The stop of catalog-api ends this request, whose audit event must still reach the owner.
      void send('catalog-api-2', 'GET', '/v1/kv/web?index=1000000000&wait=1m').catch(String);
      await isWhole();
      await project.compose('restart', '--no-deps', service);
      await isWhole();
      expect(await warnings('--since', since, service)).toEqual([]);
    }
  });

  it.each([
    ['all of server 1', componentsOf(1)],
    ['the raft-core of server 1', ['raft-core-1']],
    ['all of server 3', componentsOf(3)],
  ])('serves the command line and starts new gateways without %s', async (_, services) => {
    await project.compose('stop', ...services);
    try {
      // The exit code 2 means that a component is not ready.
      expect(await cli('sh', '-c', 'tribune operator components || [ $? = 2 ]')).toMatch(
        /^server-2 +raft-core +ready/m,
      );
      expect(await cli('kv', 'put', 'color', 'blue')).toContain('Success');
      // A command that changes the first server must not reach another one instead.
      if (services.includes('catalog-api-1')) await expect(cli('reload')).rejects.toThrow(/Error reloading/);
      await project.compose('run', '--rm', '--no-TTY', 'tokens');
      await project.compose('up', '--detach', '--wait', '--force-recreate', 'dns-gateway-2', 'dns-gateway');
      for (const name of ['dns-gateway-2', 'dns-gateway'])
        await resolves(await project.container(name), 'web.service', '192.0.2.1');
      expect(await project.compose('ps', '--quiet', ...services)).toBe('');
    } finally {
      await project.compose('start', ...services);
    }
    await isWhole();
  });

  it('serves the web UI over TLS, encrypts gossip, and lets no token of its own write a key', async () => {
    expect(await send('catalog-api-1', 'GET', '/ui/')).toContain('name="settings"');
    expect(await json('GET', '/v1/agent/self')).toMatchObject({ Stats: { serf_lan: { encrypted: 'true' } } });
    for (const token of ['', ...(await admin('cat ../owner-1/agent.token ../owner-1/dns.token')).split('\n')])
      await passes('a denial', async () =>
        expect(await send('catalog-api', 'PUT', '/v1/kv/a', {}, token)).toContain('Permission denied'),
      );
  });

  it('lets only raft-core write to a disk, and publishes ports only on loopback', async () => {
    const components = [...SERVERS.flatMap(componentsOf), 'catalog-api', 'dns-gateway'];
    const ids = (await project.compose('ps', '--quiet', ...components)).split('\n');
    expect(ids).toHaveLength(17);
    for (const { Config, HostConfig, Mounts } of JSON.parse(await engine('inspect', ...ids)) as Inspection[]) {
      const writable = Mounts.filter(({ Type, RW }) => RW && Type !== 'tmpfs').map(({ Destination }) => Destination);
      expect(writable).toEqual(Config.Image.includes('raft-core') ? ['/tribune/data'] : []);
      expect(HostConfig.ReadonlyRootfs).toBe(true);
      for (const { HostIp } of Object.values(HostConfig.PortBindings).flat()) expect(HostIp).toBe('127.0.0.1');
    }
  });

  it("keeps the servers' secrets from the DNS gateways", async () => {
    const secrets = await admin(
      `cut -d'"' -f2 gossip.hcl server.hcl management.token ../owner-1/agent.token; sed -n 2p ../server/key.pem`,
    );
    const readable = await (await project.container('dns-gateway-1')).exec('grep', '-r', '', '/tribune');
    expect(readable).toContain('PRIVATE KEY');
    for (const secret of secrets.split('\n')) expect(readable).not.toContain(secret);
  });

  it('reloads and saves a snapshot, and the owners write scheduled snapshots and the audit log', async () => {
    await passes('a reload', async () => expect(await admin('tribune reload')).toContain('reload triggered'));
    await passes('a snapshot', async () =>
      expect(await admin('tribune snapshot save /tmp/a')).toContain('Saved and verified'),
    );
    const owners = await Promise.all(SERVERS.map((n) => project.container(`raft-core-${n}`)));
    const atOwners = async (...command: string[]): Promise<string> =>
      (await Promise.all(owners.map((owner) => owner.exec(...command)))).join('\n');
    await passes('a scheduled snapshot', async () =>
      expect(await atOwners('ls', 'data/saved-snapshots')).toMatch(/\.snap$/m),
    );
    for (const path of ['/v1/agent/reload', '/v1/kv/a'])
      await passes('an audit record', async () =>
        expect(await atOwners('grep', '-r', '--include=audit*', '', 'data')).toContain(path),
      );
  });

  it('swaps a DNS gateway for the example and back, fails no query, and restarts nothing else', async () => {
    await build('deploy/examples/Dockerfile', EXAMPLE, '--target', 'dns-gateway');
    const swapped = await project.container('dns-gateway');
    const others = (await project.compose('ps', '--quiet')).split('\n').filter((id) => id !== swapped.id);
    const starts = (): Promise<string> =>
      engine('inspect', '--format', '{{.State.Status}} {{.State.StartedAt}}', ...others);
    const before = await starts();
    const addresses = [await swapped.address(), await (await project.container('dns-gateway-1')).address()];
    const swap = async (...files: readonly string[]): Promise<string> => {
      await project.override('dns-gateway', ...files);
      await answers(`${addresses[0]}:8600`);
      return admin('tribune troubleshoot dns-gateway -dns-addr=dns-gateway:8600');
    };
    const report = await underDnsLoad(project.network, addresses, async () => {
      expect(await swap('deploy/compose/components-gateway.yaml')).toMatch(/^core +pass.*\naliases +unsupported/m);
      expect(await swap()).toMatch(/^core +pass.*\naliases +pass/m);
    });
    expectNoFailedQuery(report);
    expect(await starts()).toBe(before);
    await isWhole();
  });

  it.each(['dns-gateway', 'catalog-api', 'health-runner', 'gossip', 'raft-core'])(
    "loses nothing when the leader's %s is killed, and replaced at another address",
    async (kind) => {
      const n = await eventually('a leader', leaderNumber, SLOWLY);
      const [service, api] = [`${kind}-${n}`, `catalog-api-${n}`];
      const local = { Name: kind, Address: '192.0.2.2', Check: { TTL: '1h', Status: 'passing' } };
      await passes('a registration', async () =>
        expect(await send(api, 'PUT', '/v1/agent/service/register', local)).toBe(''),
      );
      const { ID } = await json<{ ID: string }>('PUT', '/v1/session/create', {}, api);
      const address = await (await project.container(service)).address();

      const killedMs = performance.now();
      await project.compose('kill', service);
      await project.move(service);
      const replacement = await project.container(service);
      await eventually('readiness', () => replacement.exec('healthcheck.js'), SLOWLY);
      const wasInTime = performance.now() - killedMs < GRACE_MS;
      expect(await replacement.address()).not.toBe(address);
      await isWhole();

      const gateway = await project.container(`dns-gateway-${n}`);
      await resolves(gateway, `${kind}.service`, '192.0.2.2');
      await resolves(gateway, `server-${n}.node`, await (await project.container(`gossip-${n}`)).address());
      await resolves(await project.container('dns-gateway'), 'web.service', '192.0.2.1');
      expect(await json('GET', '/v1/agent/services', undefined, api)).toHaveProperty(kind);
      // A busy machine can take longer than the grace period, which rightly ends the sessions of that server.
      if (wasInTime) expect(await json('GET', `/v1/session/info/${ID}`)).toHaveLength(1);
      await application.retag(kind);
      expect([...application.counts]).toEqual([1]);
      expect(await application.holdsLock()).toBe(true);
    },
  );

  it('scales catalog-api and dns-gateway', async () => {
    await project.compose('up', '--detach', '--no-recreate', '--scale', 'catalog-api=2', '--scale', 'dns-gateway=2');
    await isWhole(4);
    for (const gateway of await project.containers('dns-gateway')) await resolves(gateway, 'web.service', '192.0.2.1');
    for (const api of await project.containers('catalog-api')) {
      const target = { ...credentials, port: await api.port('8501') };
      await passes('a read', async () => expect(await httpsRequest(target, 'GET', '/v1/kv/web?raw')).toBe('{}'));
    }
  });

  it('keeps its secrets and its data across down and up, and logs no warning', async () => {
    await passes('a registration', async () => {
      const service = { Name: 'kept', Address: '192.0.2.2' };
      expect(await send('catalog-api-1', 'PUT', '/v1/agent/service/register', service)).toBe('');
    });
    const secrets = await admin('sha256sum /secrets/*/*');
    await stopClient();
    await project.compose('down');
    await project.up();
    await isWhole();
    expect(await warnings()).toEqual([]);
    expect(await admin('sha256sum /secrets/*/*')).toBe(secrets);
    expect(await json('GET', '/v1/kv/web?raw')).toEqual({});
    for (const n of SERVERS) {
      const gateway = await project.container(`dns-gateway-${n}`);
      await resolves(gateway, 'kept.service', '192.0.2.2');
      await resolves(gateway, `server-${n}.node`, await (await project.container(`gossip-${n}`)).address());
    }
  });

  it('answers DNS queries after a restore into a new cluster', async () => {
    await json('PUT', '/v1/catalog/register', { Node: 'db', Address: '192.0.2.3', Service: { Service: 'db' } });
    await follow('snapshot save');
    await stopClient();
    await project.compose('down', '--volumes', '--timeout', '0');
    expect(await follow('snapshot restore')).toContain('Restored');
    await readCredentials();
    for (const name of [...SERVERS.map((n) => `dns-gateway-${n}`), 'dns-gateway'])
      await resolves(await project.container(name), 'db.service', '192.0.2.3');
    await isWhole();
    // Another gateway would use this token.
    await passes('a valid token', async () =>
      expect(await cli('acl', 'token', 'read', '-self', '-token-file=../gateway/dns.token')).toContain('DNS gateways'),
    );
  });
});

describe('a cluster that the previous release has created', () => {
  const resolver = new Resolver({ timeout: 1000, tries: 3 });
  resolver.setServers([8600, 8610, 8620].map((port) => `127.0.0.1:${port}`));

  beforeAll(async () => {
    const options = ['--file', join(RELEASED, 'deploy/Dockerfile'), '--build-arg', 'TOOLS='];
    for (const name of IMAGES)
      await engine('build', '--quiet', ...options, '--target', name, '--tag', `tribune-test/${name}`, RELEASED);
    await checkOut(RELEASED, false);
    const images = Object.fromEntries(IMAGES.map((name) => [`tribune/${name}`, `tribune-test/${name}`]));
    project = new ComposeProject([FILE], { images, keepsPorts: true });
    await startCluster();
    await startApplication();
  });
  afterAll(removeCluster);

  async function versions(): Promise<readonly string[]> {
    const components = await json<{ Version: string }[]>('GET', '/v1/operator/components');
    return [...new Set(components.map(({ Version }) => Version))];
  }

  async function expectNoFailure(text: string): Promise<void> {
    expect(await application.failuresDuring(resolver, () => follow(text))).toEqual([]);
    expect([...application.counts]).toEqual([1]);
    await isWhole();
  }

  it('is upgraded, and gets new tokens for its components, while no request of an application fails', async () => {
    const released = await versions();
    const tokens = (): Promise<string> => admin(`cut -d'"' -f2 ../owner-3/server.hcl ../owner-3/gateway.hcl`);
    const before = await tokens();
    await checkOut(ROOT);
    await project.configure();
    await expectNoFailure('npm run images\nsh');
    expect(await versions()).toEqual([expect.not.stringMatching(`^${released[0]}$`)]);
    expect(await tokens()).toBe(before);

    await expectNoFailure('rm server.hcl');
    const after = await tokens();
    for (const token of before.split('\n')) expect(after).not.toContain(token);
    for (const n of SERVERS) {
      const write = (token?: string): Promise<string> => send(`catalog-api-${n}`, 'PUT', '/v1/kv/a', {}, token);
      expect(await write(before.split('\n')[0])).toContain('ACL not found');
      expect(await write(after.split('\n')[0])).toBe('true');
    }

    const containers = await project.compose('ps', '--quiet');
    await project.up('--wait');
    expect(await project.compose('ps', '--quiet')).toBe(containers);
  });
});
