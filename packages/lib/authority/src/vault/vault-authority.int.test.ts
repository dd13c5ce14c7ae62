import { createServer, type IncomingMessage, type Server } from 'node:http';
import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { newPrivateKey, selfSign } from '@tribune/formats/x509';
import { readLimited } from '@tribune/platform';
import { renewVaultToken, vaultProvider } from './vault-authority';
import { authoritiesIn, readCredential } from './vault-files';
import { loginRequest } from './vault-login';

const names = { commonName: 'mesh', uri: 'spiffe://x.consul', clusterId: 'x' };
const open = (config: Record<string, unknown>, mayCreate = false) => vaultProvider.open(config, names, { mayCreate });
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
    const error = await open(settings).catch(String);
    expect(error).toContain('open <private key>');
    expect(error).not.toContain(KeyFile.split('\n')[1]);
  });

  it('has its auth methods in one namespace and the secrets engine in another', async () => {
    answers['POST auth/approle/login'] = [[200, { auth: { client_token: 't' } }]];
    const AuthMethod = { Type: 'approle', Params: { role_id: 'r' } };
    const places = { Namespace: 'team', RootPKINamespace: 'security' };
    await expect(open({ Address: await start(), AuthMethod, RootPKIPath: 'pki', ...places })).rejects.toThrow(
      'no CA at pki',
    );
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
    await expect(open({ Address, Token: 't', RootPKIPath: 'pki' })).rejects.toThrow('307');
    expect(seen).toHaveLength(6);
  });

  it('of an earlier version has an empty chain for its own root, and the engine may exist already', async () => {
    const validity = { serialNumber: '01', notBefore: new Date(0), notAfter: new Date(1e12) };
    const root = await selfSign({ commonName: 'root', isAuthority: true, ...validity }, newPrivateKey());
    answers['GET pki/cert/ca_chain'] = [[200, { data: { certificate: '' } }]];
    answers['GET pki/cert/ca'] = [[200, { data: { certificate: root } }]];
    const config = { Address: await start(), Token: 't', RootPKIPath: 'pki' };
    expect((await open(config, true)).certificate).toBe(root);
    answers['GET pki/cert/ca'] = [[400]];
    answers['POST sys/mounts/pki'] = [[400, { errors: ['path is already in use at pki/'] }]];
    answers['POST pki/root/generate/internal'] = [[200, { data: { certificate: root } }]];
    expect((await open(config, true)).certificate).toBe(root);
  });
});

describe('a file that the configuration names (CVE-2026-19017)', () => {
  let folder: string;
  const at = (name: string): string => `${folder}/${name}`;
  beforeAll(() => {
    folder = mkdtempSync(join(tmpdir(), 'vault-files-'));
    mkdirSync(at('vault'));
    for (const name of ['vault/id', 'vault-other']) writeFileSync(at(name), `${name}\n`);
    symlinkSync(at('vault/id'), at('vault/inside'));
    symlinkSync(at('vault-other'), at('vault/outside'));
  });
  afterAll(() => rmSync(folder, { recursive: true }));

  it.each(['vault/id', 'vault/inside'])('is read in the directory for credentials: %s', async (name) => {
    expect(await readCredential(at(name), [], [at('vault')])).toBe('vault/id');
  });

  it.each(['vault-other', 'vault/../vault-other', 'vault/outside', 'missing'])('is refused elsewhere: %s', (name) =>
    expect(readCredential(at(name), [], [at('vault')])).rejects.toThrow('must be in'),
  );

  it("is sent by an AppRole login if the server's own configuration names it, and never by another login", async () => {
    const params = { path: at('vault-other'), role_id_file_path: at('vault-other'), secret_id: 's' };
    const bodyOf = async (type: string, own: string[]) =>
      (await loginRequest({ type, mountPath: type, params }, own)).body;
    expect(await bodyOf('approle', [params.path])).toEqual({ role_id: 'vault-other', secret_id: 's' });
    await expect(bodyOf('approle', [])).rejects.toThrow('must be in /run/secrets/vault');
    expect(await bodyOf('jwt', [params.path])).toEqual(params);
  });

  it('is not named by an error about CAPath', () =>
    expect(authoritiesIn(folder)).rejects.toEqual(new Error(`CAPath ${folder} has no readable certificate`)));
});
