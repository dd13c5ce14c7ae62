import { readFileSync } from 'node:fs';
import { TestAuthority } from '@tribune/formats/testing';
import { TestMesh } from '@tribune/mesh/testing';
import { ResourceEncoder } from '../../codec/resource-encoder';
import type { Message } from '../message';
import type { Resources } from '../resources';
import { testResources } from '../testing/test-resources';

let authority: TestAuthority;

beforeAll(async () => {
  authority = await TestAuthority.create();
  await authority.write('one', { dnsNames: ['one.example', 'both.example'], ipAddresses: [] });
  await authority.write('two', { dnsNames: ['two.example', 'both.example'], ipAddresses: [] });
});
afterAll(() => authority.remove());

const certificate = (Name: string): Record<string, string> => ({
  Kind: 'inline-certificate',
  Name,
  Certificate: readFileSync(authority.certFile(Name), 'utf8'),
  PrivateKey: readFileSync(authority.keyFile(Name), 'utf8'),
});

/** The configuration of a gateway with these entries. Its listener has all of the certificates. */
function gateway(...entries: readonly Readonly<Record<string, unknown>>[]): Resources {
  const certificates = entries.filter(({ Kind }) => String(Kind).endsWith('-certificate'));
  const TLS = { Certificates: certificates.map(({ Kind, Name }) => ({ Kind, Name })) };
  const mesh = new TestMesh().entry({ Kind: 'service-defaults', Name: 'api', Protocol: 'http' });
  for (const one of entries) mesh.entry(one);
  mesh
    .entry({ Kind: 'api-gateway', Name: 'door', Listeners: [{ Name: 'main', Port: 443, Protocol: 'http', TLS }] })
    .entry({ Kind: 'http-route', Name: 'r', Parents: [{ Name: 'door' }], Rules: [{ Services: [{ Name: 'api' }] }] })
    .register({ service: 'door', kind: 'api-gateway', port: 8888 })
    .bindRoutes();
  return testResources(mesh, 'door');
}

const chainsOf = ({ listeners }: Resources): readonly Message[] =>
  listeners.get('http:0.0.0.0:443')!.filterChains as readonly Message[];

const hostsOf = (chains: readonly Message[]): readonly unknown[] =>
  chains.map(({ filterChainMatch }) => (filterChainMatch as Message | undefined)?.serverNames);

test('a single certificate is used for all hosts', () => {
  expect(hostsOf(chainsOf(gateway(certificate('one'))))).toEqual([undefined]);
});

test('of several certificates, each is used for the hosts that only it has, and that of the gateway for others', () => {
  expect(hostsOf(chainsOf(gateway(certificate('one'), certificate('two'))))).toEqual([
    ['one', 'one.example'],
    ['two', 'two.example'],
    undefined,
  ]);
});

test('a host for which a service has a certificate has no other one', () => {
  const SDS = { ClusterName: 'secrets', CertResource: 'shop' };
  const shop = {
    ...{ Kind: 'http-route', Name: 'shop', Parents: [{ Name: 'door' }], Hostnames: ['one.example'] },
    Rules: [{ Services: [{ Name: 'api', TLS: { SDS } }] }],
  };
  expect(hostsOf(chainsOf(gateway(shop)))).toEqual([['one.example']]);
  expect(hostsOf(chainsOf(gateway(shop, certificate('one'))))).toEqual([['one.example'], undefined]);
  expect(hostsOf(chainsOf(gateway(shop, certificate('one'), certificate('two'))))).toEqual([
    ['one.example'],
    ['one'],
    ['two', 'two.example'],
    undefined,
  ]);
});

test('certificates in files are named apart, so that Envoy reads them again when they change', () => {
  const files = {
    Kind: 'file-system-certificate',
    Name: 'own',
    Certificate: '/tls/own.pem',
    PrivateKey: '/tls/own.key',
  };
  const resources = gateway(files);
  expect(resources.secrets.get('own')).toEqual({
    name: 'own',
    tlsCertificate: { certificateChain: { filename: '/tls/own.pem' }, privateKey: { filename: '/tls/own.key' } },
  });
  expect(chainsOf(resources)).toMatchObject([
    { transportSocket: { typedConfig: { commonTlsContext: { tlsCertificateSdsSecretConfigs: [{ name: 'own' }] } } } },
  ]);
  expect(new ResourceEncoder().encode(resources).problems).toEqual([]);
});
