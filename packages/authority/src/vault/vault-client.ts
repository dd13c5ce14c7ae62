import { readFile } from 'node:fs/promises';
import { fileErrorText, sleep, systemClock } from '@tribune/platform';
import { RemoteError, RemoteJson, type RemoteRequest } from '@tribune/platform/remote-json';
import type { VaultSettings } from '@tribune/model';
import { authoritiesIn } from './vault-files';
import { loginRequest } from './vault-login';

type Members = Readonly<Record<string, unknown>>;

/** A standby names the active server, which may have changed meanwhile. */
const REDIRECTS_MAX = 5;
/** Not yet: a standby is a moment behind (412), there are too many requests (429), or no server is active. */
const PASSING: readonly number[] = [412, 429, 502, 503];
/** Before each further attempt. Milliseconds. */
const PAUSES_MS: readonly number[] = [100, 400, 1000];

/** The HTTP API of a HashiCorp Vault or an OpenBao, with a token. */
export class VaultClient {
  private constructor(
    private readonly settings: VaultSettings,
    private readonly remote: RemoteJson,
    private readonly token: string,
  ) {}

  /** Rejects if the token is not valid. `ownFiles` are the credentials that the server's own configuration names. */
  static async connect(settings: VaultSettings, ownFiles: readonly string[] = []): Promise<VaultClient> {
    const remote = new RemoteJson(await tlsOptions(settings));
    const { login, token } = settings;
    if (!login) {
      const client = new VaultClient(settings, remote, token);
      await client.read('auth/token/lookup-self');
      return client;
    }
    const { path, body } = await loginRequest(login, ownFiles);
    const { auth } = await new VaultClient(settings, remote, '').ask(path, body);
    return new VaultClient(settings, remote, String((auth as Members | null)?.['client_token'] ?? ''));
  }

  /** Undefined if there is nothing at this path. */
  async read(path: string): Promise<Members | undefined> {
    try {
      return (await this.ask(path))['data'] as Members;
    } catch (thrown) {
      // 400: there is an engine for certificates, but it has none.
      if (thrown instanceof RemoteError && (thrown.status === 404 || thrown.status === 400)) return undefined;
      throw thrown;
    }
  }

  async write(path: string, body: object): Promise<Members> {
    return ((await this.ask(path, body))['data'] ?? {}) as Members;
  }

  /** Renews the token, if that is possible. Returns how many seconds it is valid then; 0: without end. */
  async renewToken(): Promise<number> {
    const token = await this.read('auth/token/lookup-self');
    if (token?.['renewable'] !== true) return Number(token?.['ttl'] ?? 0);
    const { auth } = await this.ask('auth/token/renew-self', {});
    return Number((auth as Members | null)?.['lease_duration'] ?? 0);
  }

  private async ask(path: string, body?: object): Promise<Members> {
    const { address, namespace, rootNamespace } = this.settings;
    // Auth methods and tokens can be in another namespace than the secrets engine.
    const within = path.startsWith('auth/') ? namespace : rootNamespace;
    const headers = {
      ...(this.token === '' ? {} : { 'X-Vault-Token': this.token }),
      ...(within === '' ? {} : { 'X-Vault-Namespace': within }),
    };
    const request = body ? ({ method: 'POST', headers, body: JSON.stringify(body) } as const) : { headers };
    for (const pauseMs of PAUSES_MS) {
      try {
        return await this.follow(`${address}/v1/${path}`, request);
      } catch (thrown) {
        if (!(thrown instanceof RemoteError) || !PASSING.includes(thrown.status)) throw thrown;
        await sleep(systemClock, pauseMs);
      }
    }
    return this.follow(`${address}/v1/${path}`, request);
  }

  /** The same request, token included, to the server that a standby names. */
  private async follow(url: string, request: RemoteRequest, redirects = 0): Promise<Members> {
    try {
      return await this.remote.ask(url, request);
    } catch (thrown) {
      if (!(thrown instanceof RemoteError) || thrown.status !== 307 || redirects === REDIRECTS_MAX) throw thrown;
      const next = new URL(thrown.location, url);
      if (url.startsWith('https:') && next.protocol !== 'https:')
        throw new Error(`${url}: redirects to ${next.origin}, which is not encrypted`, { cause: thrown });
      return this.follow(next.href, request, redirects + 1);
    }
  }
}

/** The error of Node would repeat a private key that was given in place of its file's name. */
const readPem = (path: string): Promise<string> =>
  readFile(path, 'utf8').catch((error: unknown) => Promise.reject(new Error(fileErrorText('open', path, error))));

async function tlsOptions({ tls, serverName, skipsVerification }: VaultSettings) {
  const [ca, cert, key] = await Promise.all(
    [tls.caFile, tls.certFile, tls.keyFile].map(async (path) => (path === '' ? '' : readPem(path))),
  );
  return {
    ca: tls.caFile === '' && tls.caPath !== '' ? await authoritiesIn(tls.caPath) : ca,
    ...(cert ? { cert, key } : {}),
    ...(serverName === '' ? {} : { servername: serverName }),
    ...(skipsVerification ? { rejectUnauthorized: false } : {}),
  };
}
