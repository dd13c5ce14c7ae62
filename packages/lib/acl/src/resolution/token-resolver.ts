import { NAMESPACE, TENANCY } from '@tribune/model';
import { BoundedMap } from '@tribune/platform';
import { hasTenants, namespaceOf, type Delta, type EntryRow, type ReadTables, type View } from '@tribune/state-store';
import { DEFAULT_TENANT, type Tenant } from '@tribune/tenancy';
import { unknownToken } from '../access-error';
import { UNLIMITED, type Authorizer } from '../authorizer';
import { requireTrusted } from '../copies/distrust';
import type { AuthorizerOptions } from '../decisions/create-authorizer';
import type { Lack } from '../denials/lack';
import type { AccessControl, Grant, Place, TokenUse } from '../grant';
import {
  ACL_KINDS,
  ANONYMOUS_ACCESSOR,
  ANONYMOUS_SECRET,
  BOOTSTRAP_SETTING,
  isDistrust,
  SERVER_TOKEN_SETTING,
} from '../kinds';
import { TokenIndex } from '../objects/token-index';
import { authMethodNamed, methodOfToken } from '../objects/auth-methods';
import { secretName } from '../objects/hash';
import { expiryMs, tokenOf, type Token } from '../objects/objects';
import { ownerOf } from '../objects/ownership';
import { serverSecret } from '../objects/server-token';
import { encodeTerms } from './grant-terms';
import { entryKey } from './policy-set';
import { SharedRules, type Rules } from './shared-rules';

export interface ResolverOptions extends AuthorizerOptions {
  /** Policies and identities can be limited to datacenters. */
  readonly datacenter: string;
  /** Of the services that run in processes of their own; it gives all permissions. @default none */
  readonly serviceSecret?: string;
  /** Global tokens come from another datacenter, with the auth methods that created them. @default false */
  readonly isSecondary?: boolean;
  /** Is told of each secret for which there is no token. */
  readonly unknown?: (secret: string) => void;
  /** Is told of the permissions that a token did not have for a request. */
  readonly noteLacks?: (accessor: string, lacks: readonly Lack[]) => void;
  /** Throws while the view may be too old to tell what a token may do. */
  readonly requireCurrent?: (acceptsOutage: boolean) => void;
  /** Tokens that are remembered. @default 16384 */
  readonly tokensMax?: number;
}

/** Characters of a secret. Longer texts are not worth the time to hash them. */
const SECRET_LENGTH_MAX = 1_024;

/** The accessor of the token that servers use among themselves. */
const SERVER_ACCESSOR = 'server-management-token';
const SERVER_RULES: Rules = {
  authorizer: UNLIMITED,
  isCurrent: true,
  dependsOn: new Set(),
  changedAt: 0,
  release: () => undefined,
};

interface TokenFacts {
  readonly accessor: string;
  readonly description: string;
  readonly secret: string;
  /** Of its entry. */
  readonly name: string;
  /** @default never */
  readonly expiresMs?: number;
  readonly isLocal?: boolean;
  readonly tenant: Tenant;
  readonly hasTenants: boolean;
  /** @default 0 */
  readonly changedAt?: number;
}

class TokenGrant implements Grant {
  readonly accessor: string;
  readonly description: string;
  readonly secret: string;
  readonly name: string;
  readonly isLocal: boolean;
  readonly tenant: Tenant;
  readonly hasTenants: boolean;
  readonly changedAt: number;
  private readonly expiresMs: number;
  private hasEnded = false;
  private isUsed = false;
  private place: Place | undefined;

  constructor(
    facts: TokenFacts,
    private readonly rules: Rules,
    private readonly nowMs: () => number,
    private readonly onLacks?: ResolverOptions['noteLacks'],
  ) {
    const { accessor, description, secret, name, tenant, expiresMs = Infinity, isLocal = false, changedAt = 0 } = facts;
    this.accessor = accessor;
    this.description = description;
    this.secret = secret;
    this.name = name;
    this.expiresMs = expiresMs;
    this.isLocal = isLocal;
    this.tenant = tenant;
    this.hasTenants = facts.hasTenants;
    this.changedAt = changedAt;
  }

  get authorizer(): Authorizer {
    return this.rules.authorizer;
  }

  get isCurrent(): boolean {
    this.use();
    return this.isValid;
  }

  /** {@link isCurrent}, without using the token. */
  get isValid(): boolean {
    if (this.hasEnded || !this.rules.isCurrent) return false;
    return this.expiresMs === Infinity || this.nowMs() <= this.expiresMs;
  }

  use(): void {
    this.isUsed = true;
  }

  terms(): string | undefined {
    const { source } = this.rules;
    return (
      source && encodeTerms({ ...source, accessor: this.accessor, expiresMs: this.expiresMs, tenant: this.tenant })
    );
  }

  get lacksPlace(): boolean {
    return this.place === undefined;
  }

  usedFrom(place: Place): void {
    this.place = place;
  }

  noteLacks(lacks: readonly Lack[]): void {
    this.onLacks?.(this.accessor, lacks);
  }

  /** Whether it was used since the last call, and from where. */
  takeUse(): TokenUse | undefined {
    if (!this.isUsed) return undefined;
    const { accessor, place } = this;
    this.isUsed = false;
    this.place = undefined;
    return { accessor, place };
  }

  get hasCurrentRules(): boolean {
    return this.rules.isCurrent;
  }

  end(): void {
    this.hasEnded = true;
    this.rules.release();
  }
}

/** Resolved tokens, by secret and by entry. */
class Grants {
  private readonly bySecret = new Map<string, TokenGrant>();
  private readonly byName: BoundedMap<string, TokenGrant>;
  /** Of grants that have ended. */
  private uses: TokenUse[] = [];

  constructor(private readonly sizeMax = 16_384) {
    this.byName = new BoundedMap({ sizeMax, onEvict: (grant) => this.retire(grant) });
  }

  get(secret: string): TokenGrant | undefined {
    return this.bySecret.get(secret);
  }

  add(grant: TokenGrant): void {
    this.end(grant.name);
    this.bySecret.set(grant.secret, grant);
    this.byName.set(grant.name, grant);
  }

  /** Whoever has the grant must resolve the token again: from now on nobody would tell them of changes. */
  end(name: string): void {
    const grant = this.byName.get(name);
    this.byName.delete(name);
    if (grant) this.retire(grant);
  }

  private retire(grant: TokenGrant): void {
    grant.end();
    const use = grant.takeUse();
    if (use && this.uses.length < this.sizeMax) this.uses.push(use);
    this.bySecret.delete(grant.secret);
  }

  endAll(): void {
    for (const name of [...this.byName.keys()]) this.end(name);
  }

  /** A token that is not used again would keep the former rules of its policies in memory. */
  endOutdated(): void {
    for (const [name, grant] of this.byName) if (!grant.hasCurrentRules) this.end(name);
  }

  takeUses(): readonly TokenUse[] {
    const { uses } = this;
    this.uses = [];
    for (const grant of this.byName.values()) {
      const use = grant.takeUse();
      if (use) uses.push(use);
    }
    return uses;
  }
}

/**
 * Resolves tokens from a view with all rows. A token that has not changed costs one map lookup. When a token, policy or role
 * changes, exactly the grants that depend on it end, before any blocking query wakes.
 */
export class TokenResolver implements AccessControl {
  readonly isEnabled = true;
  readonly defaultPolicy: AccessControl['defaultPolicy'];
  private readonly grants: Grants;
  private readonly rules: SharedRules;
  private readonly unfollow: () => void;
  /** Tokens whose rights were not known. */
  protected searches = 0;

  constructor(
    private readonly view: View,
    private readonly options: ResolverOptions,
    /** Wall clock, for the expiry of tokens. */
    private readonly nowMs: () => number,
  ) {
    this.defaultPolicy = options.defaultPolicy;
    this.grants = new Grants(options.tokensMax);
    this.rules = new SharedRules(options.datacenter, options);
    const accessors = new TokenIndex(view);
    this.unfollow = view.follow(
      (_revision, deltas) => {
        accessors.apply(deltas);
        this.forget(deltas);
      },
      ['entries', 'settings'],
    );
  }

  resolve(secret: string, isUse = true): Grant {
    this.options.requireCurrent?.(false);
    return this.lookUp(secret, isUse);
  }

  resolveInOutage(secret: string, isUse = true): Grant {
    this.options.requireCurrent?.(true);
    return this.lookUp(secret, isUse);
  }

  knows(secret: string): boolean {
    if (this.grants.get(secret)) return true;
    if (secret.length > SECRET_LENGTH_MAX) return false;
    return this.view.tables.entries.get(ACL_KINDS.token, secretName(secret)) !== undefined;
  }

  takeUses(): readonly TokenUse[] {
    return this.grants.takeUses();
  }

  /** Ends the subscription to the view. */
  close(): void {
    this.unfollow();
  }

  private lookUp(secret: string, isUse: boolean): Grant {
    const given = secret === '' ? ANONYMOUS_SECRET : secret;
    const known = this.grants.get(given);
    const grant = known?.isValid ? known : this.find(given);
    if (isUse) grant.use();
    return grant;
  }

  private find(secret: string): TokenGrant {
    this.searches++;
    if (secret.length > SECRET_LENGTH_MAX) throw unknownToken();
    const { tables } = this.view;
    const name = secretName(secret);
    const row = tables.entries.get(ACL_KINDS.token, name);
    const grant = row ? this.grantOf(tables, row) : this.withoutEntry(tables, secret, name);
    this.grants.add(grant);
    return grant;
  }

  private grantOf(tables: ReadTables, row: EntryRow): TokenGrant {
    const token = tokenOf(row);
    const expiresMs = expiryMs(token);
    const hasMethodHere = token.Local || !this.options.isSecondary;
    if (this.nowMs() > expiresMs || (hasMethodHere && hasLostMethod(tables, token))) throw unknownToken();
    const tenant = ownerOf(token);
    // A secondary datacenter can have copied the token from its primary without having its tenant.
    if (!namespaceOf(tables, tenant)) throw unknownToken();
    const rules = this.rules.of(tables, token);
    try {
      if (this.options.isSecondary) requireTrusted(tables, row, rules);
    } catch (error) {
      rules.release();
      throw error;
    }
    const changedAt = Math.max(row.modifyIndex, rules.changedAt);
    const { AccessorID: accessor, SecretID: secret, Description: description, Local: isLocal } = token;
    const facts = { accessor, description, secret, name: row.name, tenant, expiresMs, isLocal, changedAt };
    return new TokenGrant({ ...facts, hasTenants: hasTenants(tables) }, rules, this.nowMs, this.options.noteLacks);
  }

  private withoutEntry(tables: ReadTables, secret: string, name: string): TokenGrant {
    const facts = { description: '', secret, name, tenant: DEFAULT_TENANT, hasTenants: hasTenants(tables) };
    const own = [serverSecret(tables), this.options.serviceSecret].filter((one) => one !== undefined && one !== '');
    if (own.some((one) => secretName(one!) === name))
      return new TokenGrant({ ...facts, accessor: SERVER_ACCESSOR }, SERVER_RULES, this.nowMs);
    // Until the first leader has created it.
    if (secret === ANONYMOUS_SECRET)
      return new TokenGrant(
        { ...facts, accessor: ANONYMOUS_ACCESSOR },
        this.rules.of(tables, {}),
        this.nowMs,
        this.options.noteLacks,
      );
    this.options.unknown?.(secret);
    // The first leader's setting can overtake its first tokens. Agents try again soon only while the cluster is not bootstrapped.
    const hasTokens = tables.entries.get(ACL_KINDS.token, secretName(ANONYMOUS_SECRET)) !== undefined;
    throw unknownToken(this.options.isSecondary || (hasTokens && tables.settings.get(BOOTSTRAP_SETTING) !== undefined));
  }

  private forget(deltas: readonly Delta[]): void {
    for (const delta of deltas) {
      if (delta.table === 'entries') this.forgetEntry(delta);
      else if (delta.table === 'settings' && delta.row.name === SERVER_TOKEN_SETTING) this.grants.endAll();
    }
  }

  private forgetEntry(delta: Delta & { readonly table: 'entries' }): void {
    const { kind, name, value } = delta.row;
    // After a reconnection the view repeats rows that have not changed.
    if (delta.op === 'put' && delta.before?.value === value) return;
    if (kind === ACL_KINDS.token) this.grants.end(name);
    // Its tokens end with it.
    else if (kind === ACL_KINDS.authMethod && delta.op === 'delete') this.grants.endAll();
    else if (kind === ACL_KINDS.policy || kind === ACL_KINDS.role || kind === NAMESPACE) {
      if (this.rules.changed(entryKey(kind, name))) this.grants.endOutdated();
    } else if (isDistrust(delta.row)) this.grants.endAll();
    else if (kind === TENANCY.kind) {
      this.grants.endAll();
      this.rules.endAll();
    }
  }
}

/** The tokens of an auth method are worthless as soon as it is deleted. */
const hasLostMethod = (tables: ReadTables, token: Token): boolean =>
  !!token.AuthMethod && authMethodNamed(tables, methodOfToken(token)) === undefined;
