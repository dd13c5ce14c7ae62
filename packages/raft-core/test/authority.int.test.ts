import { createPrivateKey, X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { connect, createServer } from 'node:tls';
import { ACL_KINDS } from '@tribune/acl';
import { newPrivateKey, publicKeyOf, requestFor } from '@tribune/formats/x509';
import { systemClock } from '@tribune/platform';
import { AUTHORITY_CONFIGURATION, CERTIFICATE_ROOT, SIGNING_AUTHORITY, type CertificateRoot } from '@tribune/model';
import { connectAuthority, type AuthorityApi } from '@tribune/protocol';
import { entries } from '@tribune/state-store';
import { eventually } from '@tribune/testkit';
import { FakePool } from '../src/testing/fake-membership';
import { TestServer } from '../src/testing/test-server';

const TOKEN = '5f0c6d0c-0000-4000-8000-000000000001';
const privateKey = newPrivateKey();
const publicKey = publicKeyOf(privateKey);
const web = { service: 'web', publicKey, dnsNames: [] };

/** Whether a client that trusts only this root accepts a server with the certificate. */
async function isAccepted(cert: string, root: string): Promise<boolean> {
  const tlsServer = createServer({ cert, key: privateKey }).listen(0, '127.0.0.1');
  await once(tlsServer, 'listening');
  const { port } = tlsServer.address() as AddressInfo;
  const socket = connect({ port, host: '127.0.0.1', ca: root, checkServerIdentity: () => undefined });
  try {
    await once(socket, 'secureConnect');
    return socket.authorized;
  } finally {
    socket.destroy();
    tlsServer.close();
  }
}

describe('authority.v1', () => {
  let server: TestServer;
  let remote: AuthorityApi & { close(): void };
  const roots = (): readonly CertificateRoot[] =>
    entries(server.running.view.tables, CERTIFICATE_ROOT).value.map(({ value }) => JSON.parse(value));

  async function start(): Promise<void> {
    const settings = { bootstrap: true, certificateAuthority: {}, initialManagementToken: TOKEN };
    server = await TestServer.create('one', new FakePool(), settings);
    await server.start();
    remote = connectAuthority({ servers: () => [server.address], security: 'plain', clock: systemClock });
    const tokens = () => entries(server.running.view.tables, ACL_KINDS.token).value;
    await eventually(() => roots().length === 1 && tokens().some(({ value }) => value.includes(TOKEN)));
    for (const { kind, name } of [SIGNING_AUTHORITY, AUTHORITY_CONFIGURATION])
      await eventually(() => server.running.view.tables.entries.get(kind, name) !== undefined);
  }
  async function stop(): Promise<void> {
    remote.close();
    await server.remove();
  }
  beforeAll(start);
  afterAll(stop);

  it('issues certificates for services, in the server and over gRPC', async () => {
    const [{ certificate, id, clusterId }] = roots() as [CertificateRoot];
    for (const api of [server.running.authority, remote]) {
      const issued = await api.signLeaf(web, TOKEN);
      expect(issued).toMatchObject({ rootId: id, revision: expect.any(Number) });
      const leaf = new X509Certificate(issued.certificate);
      expect(leaf.verify(new X509Certificate(certificate).publicKey)).toBe(true);
      expect(leaf.subject ?? '').toBe('');
      expect(leaf.subjectAltName).toBe(`URI:spiffe://${clusterId}.consul/ns/default/dc/dc1/svc/web`);
      expect(leaf.keyUsage).toEqual(['1.3.6.1.5.5.7.3.2', '1.3.6.1.5.5.7.3.1']);
      expect(Date.parse(leaf.validTo) - Date.parse(leaf.validFrom)).toBe(72 * 3_600_000);
    }
  });

  it('issues certificates for agents, which are valid for three days', async () => {
    const request = { datacenter: 'dc1', node: 'c1', publicKey, dnsNames: ['c1.example'], ipAddresses: ['10.0.0.1'] };
    const agent = new X509Certificate(await server.running.authority.signAgent(request));
    const [{ certificate, clusterId }] = roots() as [CertificateRoot];
    expect(agent.verify(new X509Certificate(certificate).publicKey)).toBe(true);
    expect(agent.subjectAltName).toBe(
      `DNS:localhost, DNS:c1.example, IP Address:127.0.0.1, IP Address:0:0:0:0:0:0:0:1, IP Address:10.0.0.1, URI:spiffe://${clusterId}.consul/agent/client/dc/dc1/id/c1`,
    );
    expect(Date.parse(agent.validTo) - Date.parse(agent.validFrom)).toBe(72 * 3_600_000);
  });

  it('names the partition in the certificate of an agent', async () => {
    const request = { datacenter: 'dc1', node: 'c1', partition: 'eu', publicKey, dnsNames: [], ipAddresses: [] };
    const agent = new X509Certificate(await server.running.authority.signAgent(request));
    expect(agent.subjectAltName).toMatch(/\.consul\/ap\/eu\/agent\/client\/dc\/dc1\/id\/c1$/);
  });

  it('gives all mesh gateways of a datacenter one identity', async () => {
    const issued = await remote.signLeaf({ ...web, service: '', dnsNames: ['server.example'] }, TOKEN);
    expect(new X509Certificate(issued.certificate).subjectAltName).toMatch(
      /^DNS:server\.example, URI:spiffe:\/\/[^/]+\/gateway\/mesh\/dc\/dc1$/,
    );
  });

  describe('for a request in the standard form', () => {
    const sign = async (path: string, token = TOKEN, dnsNames: readonly string[] = []): Promise<string> => {
      const uri = path.startsWith('spiffe') ? path : `spiffe://${roots()[0]!.clusterId}.consul${path}`;
      return remote.signRequest(
        await requestFor(privateKey, { uris: [uri], dnsNames, ipAddresses: ['10.0.0.1'] }),
        token,
      );
    };

    it.each([
      ['/ns/default/dc/dc1/svc/web', '\'service:write\' on "web"'],
      ['/agent/client/dc/dc1/id/n1', '\'node:write\' on "n1"'],
      ['/gateway/mesh/dc/dc1', "'mesh:write'"],
      ['/agent/server/dc/dc1', "'acl:write'"],
    ])('certifies %s for who may write it', async (path, permission) => {
      const leaf = new X509Certificate(await sign(path, TOKEN, ['a.example']));
      expect(leaf.verify(new X509Certificate(roots()[0]!.certificate).publicKey)).toBe(true);
      const uri = `spiffe://${roots()[0]!.clusterId}.consul${path}`;
      expect(leaf.subjectAltName).toBe(`DNS:a.example, IP Address:10.0.0.1, URI:${uri}`);
      expect(leaf.checkPrivateKey(createPrivateKey(privateKey))).toBe(true);
      await expect(sign(path, '')).rejects.toThrow(`lacks permission ${permission}`);
    });

    it.each([
      ['/ns/default/dc/dc2/svc/web', 'SPIFFE ID in CSR from a different datacenter: dc2, we are dc1'],
      ['/ns/other/dc/dc1/svc/web', 'Non default partition or namespace'],
      ['spiffe://x.consul/ns/default/dc/dc1/svc/web', 'SPIFFE ID in CSR from a different trust domain: x.consul'],
      ['/some/thing', 'SPIFFE ID is not in the expected format'],
      ['', 'SPIFFE ID in CSR must be a service, mesh-gateway, or agent ID'],
    ])('refuses the identity %s', async (path, reason) => {
      await expect(sign(path)).rejects.toMatchObject({
        code: 'INVALID_ARGUMENT',
        message: expect.stringContaining(reason),
      });
    });

    it('refuses names of servers, and what is no request', async () => {
      await expect(sign('/ns/default/dc/dc1/svc/web', TOKEN, ['server.dc1.consul'])).rejects.toThrow(
        'is the name of a server',
      );
      await expect(remote.signRequest('', TOKEN)).rejects.toThrow('CSR is required');
      await expect(remote.signRequest(await requestFor(privateKey), TOKEN)).rejects.toThrow('number of URIs: 0');
    });
  });

  it('asks for write access to the service, or to the mesh', async () => {
    const code = 'PERMISSION_DENIED';
    const denied = /lacks permission 'service:write' on "web"/;
    await expect(remote.signLeaf(web, '')).rejects.toMatchObject({ code, message: expect.stringMatching(denied) });
    await expect(remote.signLeaf({ ...web, service: '' }, '')).rejects.toThrow(/'mesh:write'/);
    await expect(remote.signLeaf(web, 'unknown')).rejects.toThrow('ACL not found');
  });

  it('names the field that is wrong', async () => {
    const refusal = (request: object) => remote.signLeaf({ ...web, ...request }, TOKEN).catch((error) => error);
    expect(await refusal({ publicKey: 'x' })).toMatchObject({ detail: { field: 'public_key' } });
    for (const name of ['server.dc1.consul', '*.dc2.consul', 'server.dc1.peering.1.consul.'])
      expect(await refusal({ dnsNames: [name] })).toMatchObject({ detail: { field: 'dns_names' } });
    await expect(
      remote.signLeaf({ ...web, dnsNames: ['*.ingress.consul', '*.api-gateway.consul'] }, TOKEN),
    ).resolves.toBeDefined();
  });

  describe('with another configuration', () => {
    afterEach(() => stop().then(start));

    it('shows its configuration without the key, and takes it back', async () => {
      await expect(remote.configuration('')).rejects.toThrow(/lacks permission 'operator:write'/);
      const given = await remote.configuration(TOKEN);
      expect(given).toMatchObject({
        provider: 'consul',
        config: { LeafCertTTL: '72h', IntermediateCertTTL: '8760h', RootCertTTL: '87600h' },
      });
      const PrivateKey = newPrivateKey();
      await remote.configure({ ...given, config: { ...given.config, PrivateKey } }, TOKEN);
      const own = roots().find(({ isActive }) => isActive)!;
      expect(new X509Certificate(own.certificate).checkPrivateKey(createPrivateKey(PrivateKey))).toBe(true);
      const shown = await remote.configuration(TOKEN);
      expect(shown.config['PrivateKey']).toBe('<hidden>');
      await expect(remote.configure(given, TOKEN)).rejects.toThrow('ModifyIndex did not match existing');
      await remote.configure({ ...shown, config: { ...shown.config, LeafCertTTL: '2h' } }, TOKEN);
      expect(roots().find(({ isActive }) => isActive)).toEqual(own);
      const leaf = new X509Certificate((await remote.signLeaf(web, TOKEN)).certificate);
      expect(Date.parse(leaf.validTo) - Date.parse(leaf.validFrom)).toBe(2 * 3_600_000);
    });

    it('replaces the root, and its certificates are trusted by who knows only the one before', async () => {
      const old = roots().find(({ isActive }) => isActive)!;
      const config = { PrivateKeyType: 'rsa', PrivateKeyBits: 2048 };
      await remote.configure({ provider: 'consul', config, forceWithoutCrossSigning: false, modifyIndex: 0 }, TOKEN);
      const issued = await remote.signLeaf(web, TOKEN);
      expect(issued.rootId).not.toBe(old.id);
      const next = roots().find(({ isActive }) => isActive)!;
      for (const { certificate } of [old, next]) expect(await isAccepted(issued.certificate, certificate)).toBe(true);
    });
  });

  it.each([
    ['consul', { LeafCertTTL: '1m' }, 'error configuring provider: leaf cert TTL must be greater or equal than 1h0m0s'],
    ['consul', { RootCert: 'x' }, 'error configuring provider: must provide a private key when providing a root cert'],
    ['consul', { PrivateKey: 'x' }, /^error configuring provider: PrivateKey and RootCert must be PEM/],
    ['consul', { PrivateKey: newPrivateKey(), RootCert: 'x' }, /^error configuring provider: PrivateKey and RootCert/],
    ['moon', {}, 'could not initialize provider: unknown CA provider "moon"'],
  ])('refuses the configuration %s %j', async (provider, config, message) => {
    const given = { provider, config, forceWithoutCrossSigning: false, modifyIndex: 0 };
    await expect(remote.configure(given, TOKEN)).rejects.toThrow(message);
  });
});
