import { generateKeyPairSync, sign } from 'node:crypto';
import { freePort } from '@tribune/testkit';
import { Mesh } from '../../src/mesh/mesh';
import { Requests } from '../../src/mesh/requests';

const { publicKey, privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
const KEYS = Buffer.from(JSON.stringify({ keys: [publicKey.export({ format: 'jwk' })] })).toString('base64');

/** A JSON web token for a member of a team. */
function tokenOf(team: string): string {
  const parts = [{ alg: 'ES256' }, { iss: 'login', team, exp: Math.floor(Date.now() / 1000) + 600 }];
  const text = parts.map((part) => Buffer.from(JSON.stringify(part)).toString('base64url')).join('.');
  const signature = sign('sha256', Buffer.from(text), { key: privateKey, dsaEncoding: 'ieee-p1363' });
  return `${text}.${signature.toString('base64url')}`;
}

/** `api` is in the mesh, `legacy` is not, and `web` calls it. */
describe('gateways into and out of the mesh', () => {
  let mesh: Mesh;
  const clients: Requests[] = [];
  const at = (port: number, host?: string): Requests => {
    const client = new Requests(port, host);
    clients.push(client);
    return client;
  };

  beforeAll(async () => {
    mesh = await Mesh.start();
    await mesh.entry({ Kind: 'proxy-defaults', Name: 'global', Config: { protocol: 'http' } });
    await mesh.add({ name: 'api' });
  });
  afterAll(async () => {
    for (const client of clients) client.close();
    await mesh.stop();
  });

  it('an ingress gateway lets clients without a proxy in, by the name of the host', async () => {
    const port = await freePort();
    const services = [{ Name: 'api', Hosts: ['api.example.com'] }];
    await mesh.entry({
      Kind: 'ingress-gateway',
      Name: 'front',
      Listeners: [{ Port: port, Protocol: 'http', Services: services }],
    });
    await mesh.addGateway('ingress', 'front', await freePort());
    await mesh.answers(at(port, 'api.example.com'), 'api');
    expect(await at(port, 'other.example.com').one()).toBe('404 ');
  });

  it('an API gateway sends requests where its routes say', async () => {
    const port = await freePort();
    await mesh.entry({
      Kind: 'api-gateway',
      Name: 'door',
      Listeners: [{ Name: 'main', Port: port, Protocol: 'http' }],
    });
    const rule = { Matches: [{ Path: { Match: 'prefix', Value: '/api' } }], Services: [{ Name: 'api' }] };
    const parent = { Kind: 'api-gateway', Name: 'door', SectionName: 'main' };
    await mesh.entry({ Kind: 'http-route', Name: 'paths', Parents: [parent], Rules: [rule] });
    await mesh.addGateway('api', 'door', await freePort());
    const client = at(port);
    await mesh.answers(client, 'api', '/api/users');
    expect(await client.one('/other')).toBe('404 ');

    await mesh.entry({
      Kind: 'jwt-provider',
      Name: 'login',
      Issuer: 'login',
      JSONWebKeySet: { Local: { JWKS: KEYS } },
    });
    const JWT = { Providers: [{ Name: 'login', VerifyClaims: [{ Path: ['team'], Value: 'shop' }] }] };
    await mesh.entry({ Kind: 'http-route', Name: 'paths', Parents: [parent], Rules: [{ ...rule, Filters: { JWT } }] });
    await mesh.answers(client, '401 Jwt is missing', '/api/users');
    expect(await client.one(`/api/users?access_token=${tokenOf('shop')}`)).toBe('api');
    expect(await client.one(`/api/users?access_token=${tokenOf('other')}`)).toBe('403 RBAC: access denied');
  });

  it('a terminating gateway leads to a service outside of the mesh, for those who may call it', async () => {
    const port = await freePort();
    await mesh.addWithoutSidecar('legacy');
    await mesh.entry({ Kind: 'terminating-gateway', Name: 'exit', Services: [{ Name: 'legacy' }] });
    await mesh.addGateway('terminating', 'exit', await freePort());
    await mesh.add({ name: 'web', upstreams: { legacy: port } });
    const client = at(port);
    await mesh.answers(client, 'legacy');
    await mesh.entry({ Kind: 'service-intentions', Name: 'legacy', Sources: [{ Name: 'web', Action: 'deny' }] });
    await mesh.answers(client, '403 RBAC: access denied');
  });
});
