import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { newPrivateKey, selfSign } from '@tribune/formats/x509';
import { eventually, freePort } from '@tribune/testkit';
import { condaProgram, RunningClient } from './client-program';

type Members = Record<string, string>;

export const VAULT_ROOT_TOKEN = 'the-root-token';
const LONG_LIVED = { ttl: '43800h', key_type: 'ec' };

/** A development server of Vault. It also listens with TLS, and has its certificate below `caPath`. */
export class RealVault {
  readonly folder = mkdtempSync(join(tmpdir(), 'tribune-vault-'));
  readonly caPath = join(this.folder, 'trusted');
  address = '';
  tlsAddress = '';
  private program: RunningClient | undefined;

  async start(): Promise<void> {
    const environment = await condaProgram('vault', 'vault=2.0.1');
    // Vault also takes the port after each of its own, so these are at an address that no agent uses.
    const port = await freePort();
    const [plain, secure] = [`127.0.0.41:${port}`, `127.0.0.42:${port}`];
    [this.address, this.tlsAddress] = [`http://${plain}`, `https://${secure}`];
    const flags = [`-dev-listen-address=${plain}`, `-dev-root-token-id=${VAULT_ROOT_TOKEN}`, '-dev-no-store-token'];
    const config = this.file('vault.json', JSON.stringify({ listener: { tcp: await this.tlsListener(secure) } }));
    this.program = new RunningClient('vault', ['server', '-dev', `-config=${config}`, ...flags], { environment });
    await eventually('Vault', () => this.ask('sys/mounts/secret'), { details: () => this.program!.output });
    await this.ask('sys/auth/approle', { type: 'approle' });
  }

  async stop(): Promise<void> {
    await this.program?.stop();
    rmSync(this.folder, { recursive: true, force: true });
  }

  async ask(path: string, body?: object): Promise<Members> {
    const request = body && { method: 'POST', body: JSON.stringify(body) };
    const response = await fetch(`${this.address}/v1/${path}`, {
      ...request,
      headers: { 'X-Vault-Token': VAULT_ROOT_TOKEN },
    });
    const text = await response.text();
    if (!response.ok) throw new Error(`${path}: ${text}`);
    const { data, auth } = JSON.parse(text || '{}') as { data?: Members; auth?: Members };
    return { ...data, ...auth };
  }

  /** Creates an engine with a root, and returns its certificate. */
  async root(engine: string, content: object = {}): Promise<string> {
    await this.mount(engine);
    return (await this.ask(`${engine}/root/generate/internal`, { ...LONG_LIVED, common_name: engine, ...content }))
      .certificate!;
  }

  /** Creates an engine that has an intermediate of another one, and knows only these of its issuers. */
  async intermediate(engine: string, parent: string, issuers: string): Promise<void> {
    await this.mount(engine);
    const content = { ...LONG_LIVED, common_name: engine, ttl: '2400h' };
    const { csr } = await this.ask(`${engine}/intermediate/generate/internal`, content);
    const { certificate } = await this.ask(`${parent}/root/sign-intermediate`, { ...content, csr });
    await this.ask(`${engine}/intermediate/set-signed`, { certificate: `${certificate}\n${issuers}` });
  }

  /** Returns the engine's new root. */
  async rotate(engine: string): Promise<string> {
    const { issuer_id, certificate } = await this.ask(`${engine}/root/rotate/internal`, {
      ...LONG_LIVED,
      common_name: 'next',
    });
    await this.ask(`${engine}/config/issuers`, { default: issuer_id });
    return certificate!;
  }

  /** Returns the provider's settings for an engine, with a token that has only its policy. */
  async configOf(engine: string): Promise<Members> {
    const { client_token } = await this.ask('auth/token/create', { policies: [engine] });
    return { Address: this.address, Token: client_token!, RootPKIPath: engine };
  }

  /** Returns the parameters of an AppRole login for an engine. */
  async appRoleFiles(engine: string, settings: object = {}): Promise<Members> {
    const role = `auth/approle/role/${engine}`;
    await this.ask(role, { token_policies: engine, ...settings });
    return {
      role_id_file_path: this.file(`${engine}-role`, `${(await this.ask(`${role}/role-id`)).role_id}\n`),
      secret_id_file_path: this.file(`${engine}-secret`, `${(await this.ask(`${role}/secret-id`, {})).secret_id}\n`),
    };
  }

  /** The engine gets a policy of its name, with the rights that the guide lists. */
  private async mount(engine: string): Promise<void> {
    await this.ask(`sys/mounts/${engine}`, { type: 'pki', config: { max_lease_ttl: LONG_LIVED.ttl } });
    const policy = `
      path "${engine}/root/sign-intermediate" { capabilities = ["update"] }
      path "${engine}/cert/ca_chain" { capabilities = ["read"] }`;
    await this.ask(`sys/policies/acl/${engine}`, { policy });
  }

  private async tlsListener(address: string): Promise<object> {
    const key = newPrivateKey();
    const validity = { serialNumber: '01', notBefore: new Date(0), notAfter: new Date(Date.now() + 86_400_000) };
    const certificate = await selfSign({ ...validity, commonName: 'vault', ipAddresses: address.split(':', 1) }, key);
    mkdirSync(join(this.caPath, 'nested'), { recursive: true });
    return {
      address,
      tls_cert_file: this.file('trusted/nested/vault.pem', certificate),
      tls_key_file: this.file('key.pem', key),
    };
  }

  private file(name: string, text: string): string {
    const path = join(this.folder, name);
    writeFileSync(path, text);
    return path;
  }
}
