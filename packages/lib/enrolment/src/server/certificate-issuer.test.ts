import { NO_ACCESS_CONTROL, UNLIMITED, type LocalAccessControl } from '@tribune/acl';
import { loadConfig, parseFlags, type AgentConfig } from '@tribune/config';
import type { CertificateRequest } from '@tribune/protocol';
import type { View } from '@tribune/state-store';
import { CertificateIssuer } from './certificate-issuer';

const machine = { hostName: () => 'host-1', interfaces: () => [] };
const configOf = (hcl: string): AgentConfig =>
  loadConfig(parseFlags(['-data-dir=/d', '-bind=127.0.0.1', '-server', '-hcl', hcl]), machine);

const request: CertificateRequest = {
  ...{ datacenter: 'dc1', node: 'c1', dnsNames: ['c1.example'], ipAddresses: ['10.0.0.1'] },
  publicKey: '',
};
const denying: LocalAccessControl = {
  ...NO_ACCESS_CONTROL,
  isEnabled: true,
  resolve: () => ({
    accessor: 'a',
    isCurrent: true,
    authorizer: { ...UNLIMITED, isUnlimited: false, allows: () => false },
  }),
};

describe('certificates for client agents', () => {
  const authority = { signAgent: async ({ node }: CertificateRequest) => `certificate of ${node}` };
  const entries = { ofKind: () => [{ value: JSON.stringify({ certificate: 'root' }) }] };
  const view = { tables: { entries } } as unknown as View;
  const issuer = (access = NO_ACCESS_CONTROL, hcl = 'auto_encrypt { allow_tls = true }') =>
    new CertificateIssuer(configOf(hcl), {
      view,
      access,
      authority,
      security: 'plain',
      whenCurrent: async () => undefined,
    });

  test('come with the roots', async () => {
    expect(await issuer().sign(request, '')).toMatchObject({ certificate: 'certificate of c1', roots: ['root'] });
  });

  test.each([
    ['server.dc1.consul', /cannot be valid for server\.dc1\.consul/],
    ['n.Server.dc1.consul', /cannot be valid for n\.Server\.dc1\.consul/],
    ['*.dc1.consul', /cannot be valid for \*/],
    ['s*.dc1.consul', /cannot be valid for s\*/],
    ['server.dc1.consul.', /cannot be valid for server\.dc1\.consul\./],
    ['server.dc2.consul', /cannot be valid for server\.dc2\.consul/],
    ['server.dc1.peering.id.consul', /cannot be valid for server\.dc1\.peering/],
  ])('are not issued for the name %s, because others would take the agent for a server', async (name, message) => {
    await expect(issuer().sign({ ...request, dnsNames: [name] }, '')).rejects.toThrow(message);
  });

  test('need write access to the node', async () => {
    await expect(async () => issuer(denying).sign(request, 't')).rejects.toThrow(
      /lacks permission 'node:write' on "c1"/,
    );
  });

  test('are issued for this datacenter only, and to agents without one where the configuration allows it', async () => {
    await expect(issuer().sign({ ...request, datacenter: 'dc2' }, '')).rejects.toThrow(/mismatched datacenter/);
    await expect(async () => issuer(NO_ACCESS_CONTROL, '').signFirst(request, '')).rejects.toThrow(
      /allow_tls must be enabled/,
    );
  });
});
