import { ask } from '@tribune/dns-gateway/testing';
import { askJson } from '@tribune/pipeline/forwarding';
import { silentLogger, systemClock, systemRandom, TransportSecurity, type Security } from '@tribune/platform';
import { TestAuthority } from '@tribune/platform/testing';
import { connectCatalog, connectKv, connectMembership, connectTunnel, TunnelAgent } from '@tribune/protocol';
import { eventually, freePort } from '@tribune/testkit';
import { TestPrograms } from '../../testing/test-programs';

const ID = '6b6dd1a4-5a4e-4c0f-9a3e-2f0f6c1d7b10';
const ROOT = '5e2f1c1e-7a53-4f0b-8c55-0d2f6f6f1a01';
const ANY = '127.0.0.1:0';
const at = (port: number): string => `127.0.0.1:${port}`;

const programs = new TestPrograms();
const opened: { close(): void }[] = [];
const closedLater = <T extends { close(): void }>(client: T): T => (opened.push(client), client);
afterEach(async () => {
  for (const client of opened.splice(0)) client.close();
  await programs.stop();
});

type Variables = Readonly<Record<string, string>>;

/** A server of five programs. */
async function server(common: Variables, ofFrontEnd: Variables = {}) {
  const [rpc, agents, nobody] = [await freePort(), await freePort(), await freePort()];
  const node = { ...common, node: 'n1', 'node-id': ID, 'grpc-address': ANY };
  const tags = `role=consul,dc=dc1,segment=,id=${ID},port=${rpc},bootstrap=1,vsn=2,raft_vsn=3,build=1.22.7:tribune`;
  const gossip = await programs.start('gossip', {
    ...{ ...node, name: 'n1', bind: '127.0.0.1', 'lan-port': '0', tags, 'leave-on-stop': 'false' },
  });
  const known = { ...node, 'membership-address': at(gossip.pieces), 'state-address': `${at(nobody)}, ${at(rpc)}` };
  await programs.start('raft-core', {
    ...{ ...known, id: ID, 'rpc-address': at(rpc), bootstrap: 'true', 'front-end-address': at(agents) },
  });
  const health = await programs.start('health-runner', { ...known, address: '10.0.0.1' });
  const frontEnd = { ...known, 'agent-address': at(health.pieces), 'http-address': ANY };
  const api = await programs.start('catalog-api', {
    ...{ ...frontEnd, server: 'true', 'agents-address': at(agents), ...ofFrontEnd },
  });
  const dns = await programs.start('dns-gateway', { ...node, 'catalog-address': at(api.grpc), 'dns-address': ANY });
  for (const { admin } of [gossip, health, api, dns])
    await eventually('a program is ready', async () => (await fetch(`http://${at(admin)}/readyz`)).ok);
  return { rpc, gossip, api, dns, frontEnd };
}

async function send(port: number, method: string, path: string, body?: unknown, token = '') {
  const content = typeof body === 'string' ? body : JSON.stringify(body);
  const answer = await fetch(`http://${at(port)}/v1/${path}`, {
    ...{ method, body: content, headers: { 'x-consul-token': token, connection: 'close' } },
  });
  return `${answer.status} ${await answer.text()}`;
}

const resolved = (port: number, name: string): Promise<unknown> =>
  eventually(`${name} has an address`, async () => (await ask(port, { name, type: 'A' })).answer.length > 0);

test('five programs are a server: HTTP, gRPC, DNS, and answers for other agents and peers', async () => {
  const { rpc, api, dns, frontEnd } = await server({}, { options: JSON.stringify({ segment: 'alpha' }) });
  expect(await send(api.http, 'PUT', 'kv/a', 'hello')).toBe('200 true');
  expect(await send(api.http, 'PUT', 'agent/service/register', { Name: 'alpha', Port: 7 })).toBe('200 ');
  await resolved(dns.dns, 'alpha.service.consul');

  const toServer = { security: 'plain', address: at(rpc) } as const;
  const { value } = await closedLater(connectKv(toServer)).get('a');
  expect(Buffer.from(value!.value).toString()).toBe('hello');

  const toFrontEnd = { security: 'plain', address: at(api.grpc) } as const;
  const template = { Name: '', Template: { Type: 'name_prefix_match' }, Service: { Service: '${agent.segment}' } };
  await send(api.http, 'POST', 'query', template);
  expect((await closedLater(connectCatalog(toFrontEnd)).executeQuery({ query: 'any' })).value?.service).toBe('alpha');
  await expect(closedLater(connectMembership(toFrontEnd)).members('lan')).rejects.toThrow();

  const ports = { clock: systemClock, random: systemRandom, logger: silentLogger };
  const peer = new TunnelAgent(
    closedLater(connectTunnel({ ...ports, security: 'plain', servers: () => [at(api.grpc)] })),
  );
  opened.push({ close: () => peer.destroy() });
  const question = { method: 'GET', path: '/v1/internal/peering/exports', token: '' } as const;
  expect(await askJson(peer, question)).toEqual({ status: 403, body: 'this cluster is not peered with yours' });

  const partial = await programs.start('catalog-api', { ...frontEnd, view: 'on-demand' });
  expect(await send(partial.http, 'GET', 'kv/a?raw')).toBe('200 hello');
  expect(await send(partial.http, 'PUT', 'agent/reload')).toMatch(/^500 .*restart it with other flags/);
});

test('with access control and TLS, also on loopback', async () => {
  const authority = await TestAuthority.create();
  opened.push({ close: () => authority.remove() });
  const tls = await authority.settings('server.dc1.consul');
  const { api, dns, gossip } = await server({
    ...{ 'tls-ca-file': tls.caFile, 'tls-cert-file': tls.certFile, 'tls-key-file': tls.keyFile },
    ...{ 'tls-verify-incoming': 'true', 'tls-verify-server-hostname': 'true' },
    ...{ 'acl-default-policy': 'deny', 'service-token': 'long and random', 'initial-management-token': ROOT },
    ...{ 'agent-token': ROOT, 'dns-token': ROOT },
  });
  await eventually('the first token exists', async () =>
    (await send(api.http, 'GET', 'acl/token/self', undefined, ROOT)).startsWith('200'),
  );
  expect(await send(api.http, 'PUT', 'kv/a', 'x', ROOT)).toBe('200 true');
  expect(await send(api.http, 'PUT', 'kv/a', 'y')).toMatch(/^403 Permission denied/);
  expect(await send(api.http, 'PUT', 'agent/service/register', { Name: 'web' }, ROOT)).toBe('200 ');
  await resolved(dns.dns, 'web.service.consul');

  const members = (security: Security) =>
    closedLater(connectMembership({ security, address: at(gossip.pieces) })).members('lan');
  expect(await members(new TransportSecurity('internal_rpc', { ...tls, verifyOutgoing: true }))).toHaveLength(1);
  await expect(members('plain')).rejects.toThrow();
});
