import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { AgentProcess, eventually, ROOT, TRIBUNE } from '@tribune/testkit';
import { run } from '../src/run';
import type { Outcome } from './cli-agent';
import { FakeTerminal } from './fake-terminal';

const COMMAND = ['troubleshoot', 'dns-gateway'];
const PATIENTLY = '-timeout=2m';
const ALL_PASS = /^Part .*\n(\w+ +pass .*\n){8}/;

describe('in a cluster that it starts', () => {
  const check = (...argv: readonly string[]): Promise<Outcome> =>
    new Promise((resolve) =>
      execFile(process.execPath, [TRIBUNE, ...COMMAND, ...argv], (error, stdout, stderr) =>
        resolve({ code: Number(error?.code ?? 0), stdout, stderr }),
      ),
    );

  test("Tribune's gateway passes every part with the public API only", async () => {
    const outcome = await check(PATIENTLY, '-require=all', process.execPath, join(ROOT, 'dist/dns-gateway.js'));
    expect(outcome).toEqual({ code: 0, stdout: expect.stringMatching(ALL_PASS), stderr: '' });
  });

  test('a gateway that denies what it cannot know, and is always ready, fails', async () => {
    const denier = `const at = (name) => process.env[name].split(':').reverse();
      const socket = dgram.createSocket('udp4', (query, from) => socket.send(query.fill(0x83, 3, 4).fill(0x84, 2, 3), from.port, from.address));
      http.createServer((_, response) => response.end()).listen(...at('TRIBUNE_ADMIN_ADDRESS'), () => socket.bind(...at('TRIBUNE_DNS_ADDRESS')));`;
    const { code, stdout } = await check('-timeout=1s', process.execPath, '-e', denier);
    expect(stdout).toMatch(/FAIL +start without a catalog.*expected SERVFAIL, got NXDOMAIN/);
    expect(stdout).toMatch(/FAIL +not ready without a catalog/);
    expect(code).toBe(2);
  });
});

describe('in a running cluster', () => {
  const MANAGER = { 'X-Consul-Token': 'root' };
  const DNS_TOKEN = '11111111-1111-4111-8111-111111111111';
  const rules = (policy: string, ...kinds: string[]): string =>
    kinds.map((kind) => `${kind}_prefix "dnscheck-" { policy = "${policy}" }`).join('\n');
  let server: AgentProcess;
  let gateway: AgentProcess;
  let before: unknown;

  async function tokenWith(Name: string, Rules: string, SecretID?: string): Promise<string> {
    await server.http.put('/v1/acl/policy', { Name, Rules }, MANAGER);
    return JSON.parse(await server.http.put('/v1/acl/token', { SecretID, Policies: [{ Name }] }, MANAGER)).SecretID;
  }

  async function names(): Promise<unknown> {
    const lists = ['catalog/nodes', 'query', 'namespaces'].map((path) =>
      server.http.json<Record<string, string>[]>(`/v1/${path}`, MANAGER),
    );
    return (await Promise.all(lists)).flat().flatMap(({ Node, Name, DeletedAt }) => (DeletedAt ? [] : [Node ?? Name]));
  }

  async function check(token: string, flags: readonly string[] = [], terminal = new FakeTerminal()): Promise<Outcome> {
    const target = flags[0]?.startsWith('-clean-up') ? [] : [`-dns-addr=127.0.0.1:${gateway.ports.dns}`];
    const cluster = [`-http-addr=127.0.0.1:${server.ports.http}`, `-token=${token}`, '-domain=example.test'];
    const code = await run([...COMMAND, PATIENTLY, ...cluster, ...target, ...flags], terminal);
    return { code, stdout: terminal.stdout, stderr: terminal.stderr };
  }

  beforeAll(async () => {
    const common = { server: true, datacenter: 'east', domain: 'example.test' };
    const acl = { enabled: true, default_policy: 'deny', tokens: { initial_management: 'root' } };
    server = await AgentProcess.create('server', { ...common, bootstrap: true, acl });
    await server.start().accepts('root');
    await tokenWith('dns', rules('read', 'node', 'service', 'query'), DNS_TOKEN);
    // This is the configuration of the Helm chart.
    const pieces = { 'catalog-api': { address: `127.0.0.1:${server.ports.grpc}` } };
    const dns_config = { only_passing: true, a_record_limit: 2, service_ttl: { '*': '5s' } };
    gateway = await AgentProcess.create('gateway', {
      ...common,
      pieces,
      dns_config,
      acl: { tokens: { dns: DNS_TOKEN } },
    });
    gateway.start('-pieces=dns-gateway');
    await server.http.until<object[]>('/v1/catalog/nodes', ({ length }) => length > 0, MANAGER);
    await server.http.put('/v1/catalog/register', { Node: 'dnscheck-other', Address: '192.0.2.200' }, MANAGER);
    await eventually('the gateway', () => gateway.dns.resolve4('dnscheck-other.node.example.test'));
    await eventually('tenants', () => server.http.put('/v1/operator/tenancy', { Enabled: true }, MANAGER));
    const { ID, Rules } = await server.http.json<Record<string, string>>('/v1/acl/policy/name/dns', MANAGER);
    await server.http.put(
      `/v1/acl/policy/${ID}`,
      { Name: 'dns', Rules: `${Rules} namespace_prefix "" { ${rules('read', 'service')} }` },
      MANAGER,
    );
    await server.http.put('/v1/namespace', { Name: 'shop' }, MANAGER);
    const Service = { Service: 'dnscheck-cart', Namespace: 'shop' };
    await server.http.put('/v1/catalog/register', { Node: 'dnscheck-other', Address: '192.0.2.200', Service }, MANAGER);
    await eventually('a namespace', () => gateway.dns.resolve4('dnscheck-cart.service.shop.ns.example.test'));
    before = await names();
  });
  afterEach(async () => expect(await names()).toEqual(before));
  afterAll(() => Promise.all([gateway?.dispose(), server.dispose()]));

  test('a gateway with other settings passes every part', async () => {
    const tenants = `operator = "write" namespace_prefix "dnscheck-" { ${rules('write', 'service')} }`;
    const token = await tokenWith('all', `${rules('write', 'node', 'service', 'query')} ${tenants}`);
    expect(await check(token, ['-require=all'])).toEqual({
      code: 0,
      stdout: expect.stringMatching(ALL_PASS),
      stderr: expect.stringContaining('-clean-up=dnscheck-'),
    });
  });

  test('it names the rules that its token lacks', async () => {
    const denied = await check(await tokenWith('nodes', rules('write', 'node')));
    expect(denied).toMatchObject({ code: 1, stderr: expect.stringContaining(rules('write', 'service')) });
    const partial = await check(await tokenWith('core', rules('write', 'node', 'service')));
    expect(partial).toMatchObject({ code: 0, stdout: expect.stringMatching(/queries +skipped .*query_prefix/) });
    expect((await check('unknown')).stderr).toMatch(/^Error reading the catalog.*ACL not found/);
  });

  test('an interrupt removes the test data', async () => {
    const terminal = new FakeTerminal();
    // The gateway does not serve this domain, so the check waits.
    const ended = check('root', ['-domain=other', '-require=all'], terminal);
    await eventually('the test data', async () => String(await names()).includes('changing'));
    terminal.pressCtrlC();
    expect(await ended).toMatchObject({ code: 1, stderr: expect.stringContaining('Interrupted') });
  });

  test('-clean-up removes what one run has left, and accepts no other prefix', async () => {
    await server.http.put('/v1/catalog/register', { Node: 'dnscheck-0123abcd-foo', Address: '192.0.2.1' }, MANAGER);
    expect((await check('root', ['-clean-up=dnscheck'])).code).toBe(1);
    expect((await check('root', ['-clean-up=dnscheck-0123abcd'])).code).toBe(0);
  });
});
