import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { freePort } from '@tribune/testkit';
import { EXPLANATIONS } from '../src/commands/migrate/rehearsal/explanations';
import { CliAgent, type Outcome } from './cli-agent';

const MANAGEMENT = '5b3d2a52-8a1c-4d59-9e0a-0d1f6f2b7c11';
const APPLICATION = {
  AccessorID: '6a1253d2-0000-4000-8000-000000000001',
  SecretID: '7c1e5f0e-3a52-4c0b-8d6e-2f4b9a1c6d22',
};

let agent: CliAgent;
beforeAll(async () => {
  const acl = `acl { enabled = true default_policy = "deny" tokens { initial_management = "${MANAGEMENT}" dns = "${APPLICATION.SecretID}" } }`;
  const dns = 'domain = "example" dns_config { service_ttl { "*" = "5s" } }';
  agent = await CliAgent.start(`${acl}\n${dns}`, MANAGEMENT, 0, await freePort());
  const Rules = 'node_prefix "" { policy = "read" } service "web" { policy = "read" }';
  const Service = { Service: 'web', Tags: ['v1'], Port: 80 };
  await agent.put('/v1/acl/policy', JSON.stringify({ Name: 'application', Rules }));
  await agent.put('/v1/acl/token', JSON.stringify({ ...APPLICATION, Policies: [{ Name: 'application' }] }));
  await agent.put('/v1/catalog/register', JSON.stringify({ Node: 'n1', Address: '192.0.2.1', Service }));
  await agent.put('/v1/kv/app/db/password', 'secret');
  await agent.put('/v1/kv/app/counter', '0');
});
afterAll(() => agent.stop());

type Change = (url: string, response: { status: number; body: string }) => void | Promise<void>;

/** Rehearses against the agent through a proxy, which stands for a Consul that responds differently. */
async function rehearse(
  change: Change,
  ...flags: string[]
): Promise<Outcome & { readonly requests: readonly string[] }> {
  const requests: string[] = [];
  const forward = async (url: string, token: string): Promise<{ status: number; body: string }> => {
    const original = await fetch(`http://${agent.address}${url}`, { headers: { 'X-Consul-Token': token } });
    const response = { status: original.status, body: Buffer.from(await original.arrayBuffer()).toString('latin1') };
    await change(url, response);
    return response;
  };
  const proxy = createServer(({ method, url, headers }, response) => {
    requests.push(`${method} ${url}`);
    void forward(url!, String(headers['x-consul-token'] ?? '')).then(({ status, body }) =>
      response.writeHead(status).end(body, 'latin1'),
    );
  });
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  try {
    const address = `-http-addr=127.0.0.1:${(proxy.address() as AddressInfo).port}`;
    return { ...(await agent.run('migrate', 'rehearse', address, '-rate=5000', ...flags)), requests };
  } finally {
    proxy.close().closeAllConnections();
  }
}

const unchanged: Change = () => undefined;
const DNS_TOKEN = '-dns-as=6a12';
const linesOf = ({ stdout }: Outcome): readonly string[] => stdout.split('\n').filter((line) => line.startsWith('  '));

test('only reads, asks about every subject, and finds no difference between equal programs', async () => {
  const { code, stdout, stderr, requests } = await rehearse(unchanged, '-as=6a12', DNS_TOKEN);
  expect([code, stderr, stdout]).toEqual([
    0,
    '',
    expect.stringMatching(/Asked \d\d+ questions .*: no unexplained differences\n$/),
  ]);
  expect(requests.filter((request) => !request.startsWith('GET '))).toEqual([]);
  const paths = ['kv/app/db/?keys=&separator=%2F', 'kv/app/?recurse=', 'health/node/n1', 'discovery-chain/web'];
  expect(requests).toEqual(expect.arrayContaining(paths.map((path) => `GET /v1/${path}`)));
});

test('names what differs, what the compatibility page explains, and shows values only on request', async () => {
  const change: Change = (url, response) => {
    if (url.startsWith('/v1/kv/app/?recurse')) response.body = response.body.replace(btoa('secret'), btoa('other'));
    if (url.startsWith('/v1/health/service/web')) response.body = response.body.replace(/"Port": 80/, '"Port": 81');
    if (url.startsWith('/v1/health/connect/web')) response.status = 403;
  };
  const outcome = await rehearse(change, '-as=6a12', DNS_TOKEN);
  expect([outcome.code, ...linesOf(outcome).slice(0, 4)]).toEqual([
    2,
    '  GET /v1/health/service/web as 6a12: n1/web differs in Service.Port',
    '  GET /v1/health/service/web as management: n1/web differs in Service.Port',
    '  GET /v1/kv/app/?recurse as management: app/db/password differs in Value',
    expect.stringMatching(/^ {2}Service mesh, .*: GET \/v1\/health\/connect\/web as 6a12 and 2 more$/),
  ]);
  const shown = await rehearse(change, '-values', '-ignore-prefix=app/', DNS_TOKEN);
  expect(linesOf(shown)[0]).toContain('Service.Port (Consul: 81, Tribune: 80)');
  expect(shown.stdout).not.toContain('app/');
});

test('compares DNS, and says so if the token may be the cause', async () => {
  const { code, stdout } = await rehearse(unchanged);
  expect(code).toBe(2);
  expect(stdout).toContain('  DNS v1.web.service.example SRV: Consul responds with NOERROR, Tribune with NXDOMAIN\n');
  expect(stdout).toContain('name that token with -dns-as');
});

test('writes after the snapshot are no differences', async () => {
  let snapshots = 0;
  const write: Change = async (url) => {
    if (!url.startsWith('/v1/snapshot?pending')) return;
    await agent.put('/v1/kv/app/counter', String(++snapshots));
    await agent.put(`/v1/kv/app/new-${snapshots}`, 'x');
  };
  const outcome = await rehearse(write, '-dns-addr=none');
  expect([outcome.code, snapshots, ...linesOf(outcome)]).toEqual([
    0,
    2,
    expect.stringMatching(/written again and again: \d+, in GET \/v1\/kv\/app\/\?recurse as management/),
    '  DNS: -dns-addr names where the server serves it',
  ]);
});

test.each([
  ['-as=ffff', '-as=ffff: no tokens of this datacenter have such an accessor ID'],
  [`-as=${APPLICATION.SecretID}`, '-as takes the accessor ID of a token, not its secret'],
  ['-dns-addr=8600', '-dns-addr: "8600" is neither host:port nor "none"'],
  ['-datacenter=dc2', 'here is no server of dc2'],
  ['-rate=0', '-rate must be at least 1'],
])('%s is an error', async (flag, message) => {
  expect(await agent.run('migrate', 'rehearse', flag)).toMatchObject({
    code: 1,
    stderr: expect.stringContaining(message),
  });
});

test('a DNS address without a server is an error', async () => {
  const { code, stderr } = await agent.run('migrate', 'rehearse', `-dns-addr=127.0.0.1:${await freePort()}`);
  expect([code, stderr]).toEqual([1, expect.stringMatching(/^Error asking Consul's DNS .*ECONNREFUSED/)]);
});

test.each(EXPLANATIONS)('the compatibility page has a row about $words', ({ section, words }) => {
  const page = readFileSync(join(__dirname, '../../../docs/reference/compatibility.md'), 'utf8');
  expect(page.split('\n## ').find((part) => part.startsWith(`${section}\n`))).toContain(`\n| ${words} |`);
});
