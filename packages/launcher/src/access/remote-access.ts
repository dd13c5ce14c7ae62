import {
  AccessError,
  authorizerOf,
  parsedPolicy,
  unknownToken,
  UNLIMITED_GRANT,
  type AccessControl,
  type Authorizer,
  type Grant,
  type Lack,
  type PolicyText,
} from '@tribune/acl';
import type { AccessControlConfig } from '@tribune/config';
import { BoundedMap, messageOf, type Clock, type Logger } from '@tribune/platform';
import { isDefaultTenant, type Tenant } from '@tribune/tenancy';

/** A token with everything that gives it rights, as a server knows it. */
export interface KnownToken {
  readonly accessor: string;
  /** Wall clock, milliseconds; Infinity if it does not expire. */
  readonly expiresMs: number;
  readonly tenant: Tenant;
  readonly hasTenants: boolean;
  readonly policies: readonly PolicyText[];
}

/** A token that is current until a server reports its change. */
type FollowedToken = Pick<Grant, 'isCurrent'> & { readonly decoded: KnownToken };

/** The servers have no access control (yet): every token may do everything. */
export const NOT_CONTROLLED = 'not controlled';

export interface RemoteAccessCollaborators {
  /** Asks a server. Rejects with an `AccessError` for an unknown token, and with anything else if no server answers. */
  readonly ask: (secret: string) => Promise<KnownToken | typeof NOT_CONTROLLED>;
  /** Returns whether the link expects no server to respond. @default never */
  readonly isCutOff?: () => boolean;
  /** Returns whether the agent's server has had no leader for some seconds. @default never */
  readonly lacksLeader?: () => boolean;
  /** Subscribes to the token: the result is current until it changes, or undefined if no server reports that. @default none does */
  readonly follow?: (secret: string) => Promise<FollowedToken | undefined>;
  /** Returns the permissions of a token that the agent already follows, such as a proxy's. @default none */
  readonly followed?: (secret: string) => Grant | undefined;
  /** Returns the stored permissions of a token, which are forgotten when a server reports a change. @default none */
  readonly stored?: (secret: string) => Grant | undefined;
  /** Returns when a leader could last have reported a change, on the monotonic clock. @default never */
  readonly heardMs?: () => number;
  /** Brings the agent's replica up to date, or gives up after a short time. Never rejects. @default nothing */
  readonly catchUp?: () => Promise<unknown>;
  /** Is told of the permissions that a token did not have for a request. */
  readonly noteLacks?: (secret: string, lacks: readonly Lack[]) => void;
  readonly clock: Clock;
  readonly logger: Logger;
}

interface KnownGrant extends Grant {
  isReplaced: boolean;
  readonly hasExpired: boolean;
  /** The agent has been subscribed to the token ever since, and no server has reported a change. */
  readonly isUnchanged: boolean;
  /** No server reports its changes, and it was asked for so shortly before this time that it counts as in use then. */
  wasTrustedAt(monotonicMs: number): boolean;
}

/** After `token_ttl`, a token that is not followed counts as in use for this long. */
const IDLE_MS = 60_000;

/** Tokens that are remembered. */
const TOKENS_MAX = 4_096;
/** The texts of their policies may have this length. Tokens that are not used again keep former versions of them. */
const POLICY_BYTES_MAX = 16 << 20;

/**
 * The permissions of tokens on a client agent, which has no tokens of its own. It asks a server once, and then follows the token on
 * its feed. Permissions count for `token_ttl` after the answer, or after the feed has last heard from a leader.
 */
export class RemoteAccess implements AccessControl {
  readonly isEnabled = true;
  readonly isRemote = true;
  readonly defaultPolicy: AccessControl['defaultPolicy'];
  private readonly known = new BoundedMap<string, KnownGrant>({ sizeMax: TOKENS_MAX, weightMax: POLICY_BYTES_MAX });
  /** Tokens share a parsed policy, so it counts only for one of them. */
  private readonly payers = new WeakMap<object, string>();
  private readonly asking = new Map<string, Promise<Grant>>();

  constructor(
    private readonly config: AccessControlConfig,
    private readonly collaborators: RemoteAccessCollaborators,
  ) {
    this.defaultPolicy = config.defaultPolicy;
  }

  resolve(secret: string): Grant | Promise<Grant> {
    const known = this.known.get(secret);
    if (known?.isCurrent) return known;
    const former = known && !known.hasExpired ? this.withoutWait(secret, known) : undefined;
    const asked = this.ask(secret);
    if (!former) return asked;
    // The next request gets the new answer, or the refusal.
    asked.catch(() => undefined);
    return former;
  }

  knows(secret: string): boolean {
    return this.known.has(secret);
  }

  /**
   * During an outage, `extend-cache` would give the same result after a wait of several seconds. An election can end within that
   * wait, so a token that may have been revoked still waits for it.
   */
  private withoutWait(secret: string, known: KnownGrant): Grant | undefined {
    const { downPolicy } = this.config;
    if (downPolicy === 'allow' || downPolicy === 'deny') return undefined;
    const { isCutOff, lacksLeader } = this.collaborators;
    const isAsync = downPolicy === 'async-cache';
    if (isCutOff?.()) return this.lastPermissions(secret, known);
    if (!lacksLeader?.()) return isAsync ? known : undefined;
    // This also subscribes to a changed token again, so a server without a leader can tell its permissions during the wait.
    const last = this.lastPermissions(secret, known);
    return isAsync || known.isUnchanged ? last : undefined;
  }

  /** Returns nothing for a token that was revoked before the outage, or could have been without this agent's knowledge. */
  private lastPermissions(secret: string, known: KnownGrant): Grant | undefined {
    const { followed, stored, heardMs } = this.collaborators;
    if (known.isUnchanged || known.wasTrustedAt(heardMs?.() ?? -Infinity)) return known;
    return followed?.(secret) ?? stored?.(secret);
  }

  /** One question for all requests with the same token. */
  private ask(secret: string): Promise<Grant> {
    const running = this.asking.get(secret);
    if (running) return running;
    const asked = this.askOnce(secret).finally(() => this.asking.delete(secret));
    this.asking.set(secret, asked);
    return asked;
  }

  private async askOnce(secret: string): Promise<Grant> {
    try {
      const token = await this.collaborators.ask(secret);
      if (token === NOT_CONTROLLED) return UNLIMITED_GRANT;
      // A new token can belong to a tenant that has replaced the one that the replica still shows.
      if (!isDefaultTenant(token.tenant) && !this.known.has(secret)) await this.collaborators.catchUp?.();
      return this.follow(secret, this.keep(secret, token));
    } catch (error) {
      if (error instanceof AccessError) {
        this.known.delete(secret);
        throw error;
      }
      const { downPolicy } = this.config;
      this.collaborators.logger.warn('no server tells about a token', { reason: messageOf(error), downPolicy });
      return this.withoutServers(secret);
    }
  }

  private keep(secret: string, token: KnownToken, followed?: FollowedToken): KnownGrant {
    const grant = this.grantOf(secret, token, followed);
    this.known.set(secret, grant, this.chargeFor(secret, token));
    return grant;
  }

  /** The request does not wait for this. The feed's own permissions replace the answer, because they can have changed in between. */
  private follow(secret: string, asked: KnownGrant): KnownGrant {
    const adopt = (followed: FollowedToken | undefined): void => {
      if (!followed || this.known.get(secret) !== asked) return;
      asked.isReplaced = true;
      this.keep(secret, followed.decoded, followed);
    };
    this.collaborators.follow?.(secret).then(adopt, () => undefined);
    return asked;
  }

  private chargeFor(secret: string, { policies }: KnownToken): number {
    let bytes = 0;
    for (const policy of policies) {
      const parsed = parsedPolicy(policy, true);
      const payer = this.payers.get(parsed);
      if (payer !== undefined && payer !== secret && this.known.has(payer)) continue;
      this.payers.set(parsed, secret);
      bytes += policy.Rules.length;
    }
    return Math.min(bytes, POLICY_BYTES_MAX);
  }

  private withoutServers(secret: string): Grant {
    const { downPolicy, defaultPolicy } = this.config;
    if (downPolicy === 'allow' || downPolicy === 'deny') return this.unconfirmed(secret, downPolicy);
    const known = this.known.get(secret);
    if (known?.hasExpired) throw unknownToken();
    const last = known ? this.lastPermissions(secret, known) : this.collaborators.followed?.(secret);
    return last ?? this.unconfirmed(secret, defaultPolicy);
  }

  /** A token never moves, so its tenant stays known when its permissions do not. */
  private unconfirmed(secret: string, policy: 'allow' | 'deny'): Grant {
    const { tenant } = this.known.get(secret) ?? {};
    const isTenantUnknown = !tenant && secret !== '';
    return { accessor: '', authorizer: this.authorizer([], policy), isCurrent: false, tenant, isTenantUnknown };
  }

  private grantOf(secret: string, token: KnownToken, followed: FollowedToken | undefined): KnownGrant {
    const { accessor, expiresMs, tenant, hasTenants, policies } = token;
    const { clock, heardMs, noteLacks } = this.collaborators;
    const { tokenTtlMs } = this.config;
    const untilMs = clock.monotonicMs() + tokenTtlMs;
    const isConfirmed = (nowMs: number): boolean =>
      followed
        ? followed.isCurrent && (nowMs < untilMs || nowMs < (heardMs?.() ?? -Infinity) + tokenTtlMs)
        : nowMs < untilMs;
    return {
      isReplaced: false,
      accessor,
      tenant,
      hasTenants,
      authorizer: this.authorizer(policies, this.defaultPolicy),
      noteLacks: (lacks) => noteLacks?.(secret, lacks),
      get isCurrent() {
        return !this.isReplaced && isConfirmed(clock.monotonicMs()) && !this.hasExpired;
      },
      get isUnchanged() {
        return followed?.isCurrent === true;
      },
      wasTrustedAt: (monotonicMs) => followed === undefined && monotonicMs < untilMs + IDLE_MS,
      get hasExpired() {
        return clock.wallMs() >= expiresMs;
      },
    };
  }

  private authorizer(policies: KnownToken['policies'], defaultPolicy: 'allow' | 'deny'): Authorizer {
    const { enableKeyListPolicy, servicesConfigureEnvoy } = this.config;
    // A cached token can outlive the moment at which tenants are turned on, and must not get their names then.
    return authorizerOf(policies, { defaultPolicy, enableKeyListPolicy, servicesConfigureEnvoy, hasTenants: true });
  }
}
