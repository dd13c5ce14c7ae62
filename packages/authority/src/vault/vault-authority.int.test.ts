import { createServer, type IncomingMessage, type Server } from 'node:http';
import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { readLimited } from '@tribune/platform';
import { newPrivateKey, selfSign } from '@tribune/platform/x509';
import { checkVault, renewVaultToken, vaultAuthority } from './vault-authority';
import { loginRequest } from './vault-login';

const names = { commonName: 'mesh', uri: 'spiffe://x.consul' };
type Answer = readonly [status: number, body?: object, headers?: Record<string, string>];

/** Answers as the API documentation of Vault says. Requests for which there is no answer get 404. */
describe('a Vault', () => {
  const servers: Server[] = [];
  const seen: string[] = [];
  let answers: Record<string, Answer[]>;
  beforeEach(() => {
    seen.length = 0;
    answers = { 'GET auth/token/lookup-self': [[200, { data: { renewable: true, ttl: 20 } }]] };
  });
  afterEach(() => {
    for (const server of servers.splice(0)) server.close();
  });

  async function start(): Promise<string> {
    const server = createServer(async (request, response) => {
      await readLimited(request, 100_000);
      const asked = `${request.method} ${request.url!.replace('/v1/', '')}`;
      seen.push([asked, told(request, 'token'), told(request, 'namespace')].join(' ').trim());
      const list = answers[asked] ?? [];
      const [status, body = {}, headers] = (list.length > 1 ? list.shift() : list[0]) ?? [404];
      response.writeHead(status, headers).end(JSON.stringify(body));
    }).listen(0, '127.0.0.1');
    servers.push(server);
    await once(server, 'listening');
    return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  }
  const told = ({ headers }: IncomingMessage, what: string): string => String(headers[`x-vault-${what}`] ?? '');

  it('does not repeat a private key that is given as the name of its file', async () => {
    const KeyFile = newPrivateKey();
    const settings = { Address: await start(), Token: 't', RootPKIPath: 'pki', KeyFile };
    const error = await checkVault(settings).catch((thrown: Error) => thrown);
    expect(String(error)).toContain('open <private key>');
    expect(String(error)).not.toContain(KeyFile.split('\n')[1]);
  });

  it.each(['jwt', 'approle'])('gets no file that a parameter of the login %s names (CVE-2026-19017)', async (type) => {
    const params = { path: __filename, role_id_file_path: __filename, secret_id_file_path: __filename };
    expect((await loginRequest({ type, mountPath: type, params: { ...params } })).body).toEqual(params);
  });

  it('has its auth methods in one namespace and the secrets engine in another', async () => {
    answers['POST auth/approle/login'] = [[200, { auth: { client_token: 't' } }]];
    const AuthMethod = { Type: 'approle', Params: { role_id: 'r' } };
    const places = { Namespace: 'team', RootPKINamespace: 'security' };
    await checkVault({ Address: await start(), AuthMethod, RootPKIPath: 'pki', ...places });
    expect(seen.slice(0, 2)).toEqual(['POST auth/approle/login  team', 'GET pki/cert/ca_chain t security']);
  });

  it('may be a standby that names the active server, or is a moment behind', async () => {
    const active = await start();
    const standby = createServer((request, response) => {
      response.writeHead(307, { Location: `${active}${request.url}` }).end();
    }).listen(0, '127.0.0.1');
    servers.push(standby);
    await once(standby, 'listening');
    answers['POST auth/token/renew-self'] = [[412], [503], [200, { auth: { lease_duration: 30 } }]];
    const Address = `http://127.0.0.1:${(standby.address() as AddressInfo).port}`;
    expect(await renewVaultToken({ Address, Token: 't', RootPKIPath: 'pki' })).toBe(30);
    expect(seen.filter((line) => line === 'POST auth/token/renew-self t')).toHaveLength(3);
  });

  it('that redirects in a circle is an error', async () => {
    const Address = await start();
    answers['GET auth/token/lookup-self'] = [[307, {}, { Location: '/v1/auth/token/lookup-self' }]];
    await expect(checkVault({ Address, Token: 't', RootPKIPath: 'pki' })).rejects.toThrow('307');
    expect(seen).toHaveLength(6);
  });

  it('of an earlier version has an empty chain for its own root, and the engine may exist already', async () => {
    const validity = { serialNumber: '01', notBefore: new Date(0), notAfter: new Date(1e12) };
    const root = await selfSign({ commonName: 'root', isAuthority: true, ...validity }, newPrivateKey());
    answers['GET pki/cert/ca_chain'] = [[200, { data: { certificate: '' } }]];
    answers['GET pki/cert/ca'] = [[200, { data: { certificate: root } }]];
    answers['POST pki/root/sign-intermediate'] = [[200, { data: { certificate: root } }]];
    const config = { Address: await start(), Token: 't', RootPKIPath: 'pki' };
    expect((await vaultAuthority(config, names)).root).toBe(root);
    answers['GET pki/cert/ca'] = [[400]];
    answers['POST sys/mounts/pki'] = [[400, { errors: ['path is already in use at pki/'] }]];
    answers['POST pki/root/generate/internal'] = [[200, { data: { certificate: root } }]];
    expect((await vaultAuthority(config, names)).root).toBe(root);
  });
});
