import { readFile } from 'node:fs/promises';
import { isDeepStrictEqual } from 'node:util';
import { BoundedMap, fileErrorText, messageOf, sleep, systemClock } from '@tribune/platform';
import { RemoteError, RemoteJson, type RemoteRequest } from '@tribune/platform/remote-json';
import type { VaultSettings } from '@tribune/model';
import { authoritiesIn } from './vault-files';
import type { LoginRequest } from './vault-login';

type Members = Readonly<Record<string, unknown>>;

/** A standby names the active server, which may have changed meanwhile. */
const REDIRECTS_MAX = 5;
/** Not yet: a standby is a moment behind (412), there are too many requests (429), or no server is active. */
const PASSING: readonly number[] = [412, 429, 502, 503];
/** Before each further attempt. Milliseconds. */
const PAUSES_MS: readonly number[] = [100, 400, 1000];

interface Session {
  /** The request that has logged in. Its files can change while the settings stay the same. */
  readonly request: LoginRequest;
  readonly token: string;
  isRenewable: boolean;
}

/** A secret may allow only one login, so a process keeps the tokens of its last ones. */
const sessions = new BoundedMap<string, Session>({ sizeMax: 16 });

/** A token is reused only for the same server and the same credentials. */
const keyOf = ({ address, namespace, tls, serverName, skipsVerification, login }: VaultSettings): string =>
  JSON.stringify([address, namespace, tls, serverName, skipsVerification, login]);

const isDenial = (thrown: unknown): boolean => thrown instanceof RemoteError && thrown.status === 403;

/** The HTTP API of a HashiCorp Vault or an OpenBao, with a token. */
export class VaultClient {
  private constructor(
    private readonly settings: VaultSettings,
    private readonly remote: RemoteJson,
    private token: string,
    /** It is sent once if Vault denies the token of an earlier login. */
    private nextLogin?: LoginRequest,
  ) {}

  /** Rejects if the token is not valid. Without a token and a login, the client can read only what is public. */
  static async connect(settings: VaultSettings, login?: LoginRequest): Promise<VaultClient> {
    const remote = new RemoteJson(await tlsOptions(settings));
    const session = sessions.use(keyOf(settings));
    if (session && isDeepStrictEqual(session.request, login))
      return new VaultClient(settings, remote, session.token, login);
    const client = new VaultClient(settings, remote, settings.token);
    if (login) await client.logIn(login);
    else if (settings.token !== '') await client.read('auth/token/lookup-self');
    return client;
  }

  /** Renews the token of an earlier login like `renewToken`. It never logs in, and returns 0 without such a token. */
  static async renewSession(settings: VaultSettings): Promise<number> {
    const session = sessions.use(keyOf(settings));
    if (!session?.isRenewable) return 0;
    try {
      return await new VaultClient(settings, new RemoteJson(await tlsOptions(settings)), session.token).renewToken();
    } catch (thrown) {
      if (!isDenial(thrown)) throw thrown;
      session.isRenewable = false;
      return 0;
    }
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

  private async logIn(request: LoginRequest): Promise<void> {
    const { auth } = await new VaultClient(this.settings, this.remote, '').send(request.path, request.body);
    const { client_token: token = '', renewable } = (auth ?? {}) as { client_token?: string; renewable?: boolean };
    this.token = token;
    sessions.set(keyOf(this.settings), { request, token, isRenewable: renewable === true });
  }

  private async ask(path: string, body?: object): Promise<Members> {
    try {
      return await this.send(path, body);
    } catch (denial) {
      const login = this.nextLogin;
      if (!login || !isDenial(denial)) throw denial;
      this.nextLogin = undefined;
      await this.logIn(login).catch((error: unknown) => {
        throw new RemoteError(403, `${messageOf(denial).trim()}; a new login has failed: ${messageOf(error)}`);
      });
      return this.send(path, body);
    }
  }

  private async send(path: string, body?: object): Promise<Members> {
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
