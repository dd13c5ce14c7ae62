import { newPrivateKey, requestFor } from '@tribune/formats/x509';
import { qualify, tenant } from '@tribune/tenancy';
import { requestedIdentity } from './requested-identity';

const key = newPrivateKey();
const uriOf = (path: string) => `spiffe://1.consul${path}`;

async function identity(path: string) {
  const request = await requestFor(key, { uris: [uriOf(path)], dnsNames: [], ipAddresses: [] });
  return requestedIdentity(request, { datacenter: 'dc1', trustDomain: '1.consul', hasTenants: true });
}

test.each([
  ['/ns/a/dc/dc1/svc/web', 'service', qualify(tenant('', 'a'), 'web')],
  ['/ap/eu/ns/a/dc/dc1/svc/web', 'service', qualify(tenant('eu', 'a'), 'web')],
  ['/ap/eu/gateway/mesh/dc/dc1', 'mesh', qualify(tenant('eu'), '')],
  ['/ap/eu/agent/client/dc/dc1/id/n1', 'node', qualify(tenant('eu'), 'n1')],
])('%s needs write access in its own tenant', async (path, resource, name) => {
  expect(await identity(path)).toMatchObject({
    uri: uriOf(path),
    requirement: { resource, permission: 'write', name },
  });
});

test.each(['/ns/*/dc/dc1/svc/web', '/ns/a%2Fb/dc/dc1/svc/web', '/ns/default/dc/dc1/svc/%1Fdefault%1Fa%1Fweb'])(
  '%s is refused',
  async (path) => {
    await expect(identity(path)).rejects.toThrow('invalid partition, namespace or name');
  },
);
