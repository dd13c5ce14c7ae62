import { randomBytes } from 'node:crypto';
import { Inject, Injectable } from '@nestjs/common';
import {
  ACL_KINDS,
  AccessError,
  authMethodNamed,
  forbidden,
  isOfMethod,
  tokenOf,
  tokenWithSecret,
  unknownToken,
  type Token,
  methodOf,
  methodOfToken,
  ownerOf,
  ruleOf,
  rulesOf,
  type AuthMethod,
} from '@tribune/acl';
import { PrimaryDatacenter } from '@tribune/federation';
import { encodeJson, sortedMap } from '@tribune/http-api';
import type { Caller } from '@tribune/pipeline';
import { messageOf, type Clock, type Logger } from '@tribune/platform';
import { HttpError, serverError } from '@tribune/platform/http-error';
import { EntryWrites, Fence } from '@tribune/replica';
import type { EntryRow, ReadTables } from '@tribune/state-store';
import { localName, qualifyLike, type StoredName } from '@tribune/tenancy';
import { requiredServerSecret } from '../server-secret';
import { TokenService, type Writer } from '../token.service';
import { ACL_TOPICS } from '../topics';
import type { CatalogApiOptions } from '../../../../wiring/options';
import { CLOCK, LOGGER, OPTIONS } from '../../../../wiring/tokens';
import { isOidc, Verifiers } from './auth-methods';
import { boundTo } from './bindings';
import type { Identity, Verifier } from './identity';
import { SealedStates } from './login-state';
import { tokenName } from './token-name';
import { tokenNamespace } from './token-namespace';
import { isAllowedRedirect, type OidcVerifier } from './oidc-verifier';

const TOPICS = [{ kind: 'settings' }, ...ACL_TOPICS] as const;

/** Deletions at the same time: an auth method can have created very many tokens. */
const DELETIONS_MAX = 256;

/** Time for a login in the browser. Milliseconds. */
const BROWSER_MS = 10 * 60_000;

type Meta = Readonly<Record<string, string>>;

interface Method {
  readonly row: EntryRow;
  readonly method: AuthMethod;
  readonly verifier: Verifier;
}

export interface PageRequest {
  readonly AuthMethod: StoredName;
  readonly RedirectURI: string;
  readonly ClientNonce: string;
  readonly Meta: Meta | null;
}

export interface CallbackRequest {
  readonly AuthMethod: StoredName;
  readonly State: string;
  readonly Code: string;
  readonly ClientNonce: string;
}

/** Creates tokens for those whom another system has identified. */
@Injectable()
export class LoginService {
  constructor(
    private readonly fence: Fence,
    private readonly writes: EntryWrites,
    private readonly tokens: TokenService,
    private readonly verifiers: Verifiers,
    @Inject(CLOCK) private readonly clock: Clock,
    @Inject(LOGGER) private readonly logger: Logger,
    @Inject(OPTIONS) private readonly options: CatalogApiOptions,
    private readonly primary: PrimaryDatacenter,
  ) {}

  async login(call: Writer, methodName: StoredName, bearerToken: string, meta: Meta | null): Promise<unknown> {
    const found = await this.method(methodName);
    const identity = await proven(() => found.verifier.verify(bearerToken));
    return this.createToken(call, found, identity, meta ?? {});
  }

  /** The address of the provider's login page. */
  async page(request: PageRequest): Promise<string> {
    const { row, verifier } = await this.oidcMethod(request.AuthMethod);
    if (request.RedirectURI === '') throw serverError('missing redirect_uri');
    if (!isAllowedRedirect(request.RedirectURI, verifier.redirects))
      throw serverError(`unauthorized redirect_uri: ${request.RedirectURI}`);
    const login = {
      method: stateName(row),
      redirectUri: request.RedirectURI,
      clientNonce: request.ClientNonce,
      nonce: randomBytes(20).toString('hex'),
      codeVerifier: verifier.usesPkce ? randomBytes(32).toString('base64url') : '',
      meta: request.Meta ?? {},
      expiresMs: this.clock.wallMs() + BROWSER_MS,
    };
    return verifier.pageFor(login, (await this.states()).seal(login));
  }

  /** The second half of a login in the browser. */
  async callback(call: Writer, { AuthMethod, State, Code, ClientNonce }: CallbackRequest): Promise<unknown> {
    const found = await this.oidcMethod(AuthMethod);
    const login = (await this.states()).open(State, this.clock.wallMs());
    if (!login || login.method !== stateName(found.row) || login.clientNonce !== ClientNonce)
      throw new HttpError(403, 'Provider login failed: Expired or missing OAuth state.');
    if (Code === '') throw new HttpError(403, 'Provider login failed: OAuth code parameter not provided');
    const identity = await proven(() => found.verifier.complete(login, Code));
    return this.createToken(call, found, identity, login.meta);
  }

  /** Whether the token of the request belongs to the primary datacenter, which must end it. */
  async isElsewhere({ token }: Caller): Promise<boolean> {
    if (this.primary.isHere) return false;
    const row = await this.read((tables) => tokenWithSecret(tables, token));
    return row !== undefined && !tokenOf(row).Local;
  }

  /** Ends a token that was created by a login. */
  async logout(caller: Caller): Promise<void> {
    const server = await this.server(caller);
    const plan = (tables: ReadTables) => {
      const row = tokenWithSecret(tables, caller.token);
      if (!row) throw unknownToken();
      if (!tokenOf(row).AuthMethod) throw forbidden("token wasn't created via login");
      return { name: row.name, cas: row.modifyIndex };
    };
    await this.writes.write(ACL_KINDS.token, plan, server, []);
  }

  /**
   * Deletes the binding rules of an auth method that does not exist, and its tokens, which are worthless until there is one with the
   * same name again. False if something is left.
   *
   * @param name of the method's entry
   */
  async forgetMethod(caller: Caller, name: string): Promise<boolean> {
    const server = await this.server(caller);
    // In a secondary datacenter, global tokens come from methods of the primary.
    const endsHere = ({ Local }: Token): boolean => Local || this.primary.isHere;
    const rows = await this.read((tables) => [
      ...rulesOf(tables, name),
      ...tokensOf(tables, name).filter((row) => endsHere(tokenOf(row))),
    ]);
    let isDone = true;
    for (let first = 0; first < rows.length; first += DELETIONS_MAX) {
      const removed = await Promise.all(
        rows.slice(first, first + DELETIONS_MAX).map((row) => this.remove(row, server)),
      );
      isDone &&= removed.every(Boolean);
    }
    return isDone;
  }

  private async remove({ kind, name }: EntryRow, server: Caller): Promise<boolean> {
    try {
      await this.writes.write(kind, () => ({ name }), server, []);
      return true;
    } catch (error) {
      this.logger.warn('entry of a deleted auth method not removed', { kind, error: messageOf(error) });
      return false;
    }
  }

  row(kind: string, name: StoredName): Promise<EntryRow | undefined> {
    return this.read(({ entries }) => entries.get(kind, name));
  }

  methodRow(name: StoredName): Promise<EntryRow | undefined> {
    return this.read((tables) => authMethodNamed(tables, name));
  }

  private async createToken(
    { caller, hasTenants }: Writer,
    { row, method, verifier }: Method,
    identity: Identity,
    meta: Meta,
  ): Promise<unknown> {
    const server = await this.server(caller);
    const owner = ownerOf(method);
    const namespace = await proven(async () => tokenNamespace(method, identity, verifier));
    const tenant = { ...owner, namespace };
    const bound = await this.read((tables) => {
      const rules = rulesOf(tables, row.name).map(ruleOf);
      return boundTo(rules, identity, verifier, { tables, tenant, datacenter: this.options.datacenter });
    });
    if (!bound) throw new AccessError({ code: 'DENIED', errorCode: 'no-binding-rule' }, 'Permission denied');
    const hasMeta = Object.keys(meta).length > 0;
    const token = await this.tokens.login({ caller: server, hasTenants }, tenant, {
      ...bound,
      Name: tokenName(method, verifier.variables, identity.variables),
      Description: `token created via login${hasMeta ? `: ${encodeJson(sortedMap(meta))}` : ''}`,
      Local: method.TokenLocality !== 'global',
      AuthMethod: method.Name,
      AuthMethodNamespace: owner.namespace,
      ExpirationTTL: method.MaxTokenTTL,
    });
    return identity.logoutUrl === undefined ? token : { ...(token as object), IDPLogoutURL: identity.logoutUrl };
  }

  private async method(name: StoredName): Promise<Method> {
    const row = await this.methodRow(name);
    if (!row)
      throw new AccessError(
        { code: 'UNKNOWN_TOKEN', errorCode: 'not-found' },
        `ACL not found: auth method "${name}" not found`,
      );
    return { row, method: methodOf(row), verifier: await this.verifiers.of(row) };
  }

  private async oidcMethod(name: StoredName): Promise<Method & { readonly verifier: OidcVerifier }> {
    const found = await this.method(name);
    const { verifier } = found;
    if (!isOidc(verifier)) throw serverError(`auth method "${name}" is not of type "oidc"`);
    return { ...found, verifier };
  }

  private async states(): Promise<SealedStates> {
    return new SealedStates(await this.secret());
  }

  /** Logins need no permission: the servers act for those who have none yet. */
  private async server(caller: Caller): Promise<Caller> {
    return caller.as(await this.secret());
  }

  private secret(): Promise<string> {
    return this.read(requiredServerSecret);
  }

  private async read<T>(query: (tables: ReadTables) => T): Promise<T> {
    return (await this.fence.read(TOPICS, false, query)).value;
  }
}

/** The state of a login in the browser names its method like this. */
const stateName = (row: EntryRow): string => qualifyLike(row.name, methodOf(row).Name);

/** The tokens that a method has created. Their text is searched first: there can be very many. */
function tokensOf(tables: ReadTables, method: string): readonly EntryRow[] {
  const member = new RegExp(`"AuthMethod":"${localName(method).replaceAll(/[^\w-]/g, '.+')}"`, 'i');
  return tables.entries
    .ofKind(ACL_KINDS.token)
    .filter((row) => member.test(row.value) && isOfMethod(tables, methodOfToken(tokenOf(row)), method));
}

/** As in Consul, what the other system says against a token is an error of the server. */
async function proven<T>(identify: () => Promise<T>): Promise<T> {
  try {
    return await identify();
  } catch (error) {
    throw serverError(messageOf(error));
  }
}
