import type { Tenant } from '@tribune/tenancy';
import { UNLIMITED, type Authorizer, type Requirement } from './authorizer';
import { denied } from './access-error';
import type { Lack } from './denials/lack';

/** From where a token is used: the agent that was asked, and the address of its client. */
export interface Place {
  readonly node: string;
  readonly address: string;
}

/** A resolved token. */
export interface Grant {
  /** The public id of the token. */
  readonly accessor: string;
  /** The text that people have given it. */
  readonly description?: string;
  readonly authorizer: Authorizer;
  /**
   * False once the token, or one of its policies or roles, has changed or expired: resolve it again. Who asks for this uses the
   * token, also in a stream that was opened long ago.
   */
  readonly isCurrent: boolean;
  /** The revision at which the token, or one of its policies or roles, was last changed. @default 0 */
  readonly changedAt?: number;
  /** The token's partition and namespace, which are the defaults of its requests. Only grants without a stored token, such as a peer's, lack it. */
  readonly tenant?: Tenant | undefined;
  /** No server could be asked about the token, so it may belong to any tenant. @default false */
  readonly isTenantUnknown?: boolean;
  /** The position of the switch where the token was resolved, by which denials are printed. @default false */
  readonly hasTenants?: boolean | undefined;
  /** The token is valid in this datacenter only. */
  readonly isLocal?: boolean;
  /** The permissions, for `decodeTerms` on a client agent. Undefined for the tokens of servers. */
  terms?(): string | undefined;
  /** Remembers the place for {@link LocalAccessControl.takeUses}. */
  usedFrom?(place: Place): void;
  /** Nobody has told the place since the uses were taken. */
  readonly lacksPlace?: boolean;
  /** Remembers permissions that the token did not have, for `tribune acl denials`. */
  noteLacks?(lacks: readonly Lack[]): void;
}

export interface TokenUse {
  readonly accessor: string;
  readonly place: Place | undefined;
}

/** Resolves the tokens of requests. */
export interface AccessControl {
  /** If not, every request has all permissions and tokens are ignored. */
  readonly isEnabled: boolean;
  /** What applies where no rule does; shown in the headers of all answers. */
  readonly defaultPolicy: 'allow' | 'deny';
  /** Resolving a token can take a request to a server, as on a client agent. @default false */
  readonly isRemote?: boolean | undefined;
  /**
   * '' is the anonymous token. Throws an `AccessError` for an unknown token. It returns a promise on client agents, and on a server
   * that is catching up.
   *
   * @param isUse whether the token is used, or only asked about
   */
  resolve(secret: string, isUse?: boolean): Grant | Promise<Grant>;
  /** Whether the token is known to exist. It neither asks nor waits, and so grants nothing. @default no token is */
  knows?(secret: string): boolean;
  /**
   * The same as {@link resolve}, except that a restarted server which finds no leader judges the token by its own tables. The token
   * may have been deleted since, so this is only for reading those tables, which it could do while it was valid, and for a reload.
   */
  resolveInOutage?(secret: string, isUse?: boolean): Grant | Promise<Grant>;
}

/** The error of a restarted server for all other requests with a token. */
export const CATCHING_UP = 'No cluster leader: this server checks no token until it has caught up with a leader';

/** Returns the access control for DNS, stale snapshots and reloads, which must outlast a power cut. */
export const forOutages = (access: AccessControl): AccessControl =>
  access.resolveInOutage
    ? {
        isEnabled: access.isEnabled,
        defaultPolicy: access.defaultPolicy,
        knows: (secret) => access.knows?.(secret) ?? false,
        resolve: (secret, isUse) => access.resolveInOutage!(secret, isUse),
      }
    : access;

/** With all tables in this process, as on servers. */
export interface LocalAccessControl extends AccessControl {
  resolve(secret: string, isUse?: boolean): Grant;
  resolveInOutage?(secret: string, isUse?: boolean): Grant;
  /** The tokens that were used since the last call. */
  takeUses?(): readonly TokenUse[];
}

export const UNLIMITED_GRANT: Grant = { accessor: '', authorizer: UNLIMITED, isCurrent: true };

/** `acl.enabled = false`. */
export const NO_ACCESS_CONTROL: LocalAccessControl = {
  isEnabled: false,
  defaultPolicy: 'allow',
  resolve: () => UNLIMITED_GRANT,
};

/** Returns the same grant for a question about what would be allowed, whose refusal is no denial. */
export const onTrial = (grant: Grant): Grant => Object.create(grant, { noteLacks: { value: undefined } }) as Grant;

/** Throws an `AccessError` unless the token may do this. */
export function enforce(grant: Grant, requirement: Requirement): void {
  const { resource, permission, name } = requirement;
  if (!grant.authorizer.allows(resource, permission, name)) throw denied(grant, requirement);
}
