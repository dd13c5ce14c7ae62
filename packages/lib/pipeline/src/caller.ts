import {
  AccessError,
  enforce,
  enforceAll,
  type AccessControl,
  type Grant,
  type Permission,
  type Requirement,
  type Resource,
} from '@tribune/acl';
import type { Account } from '@tribune/client-limits';
import type { Origin } from '@tribune/protocol';
import type { Requester } from '@tribune/replica';
import { DEFAULT_TENANT, isDefaultTenant, type Tenant } from '@tribune/tenancy';
import { chain } from './chain';

/** Who asks: the token of a request, what it may do, and where the request comes from. */
export class Caller implements Requester {
  hasWritten = false;
  /** The cost of the request is charged to this. The stage `fairness` sets it. */
  account: Account | undefined;
  private isTenantAssumed = false;
  private granted: Grant | Promise<Grant> | undefined;
  private found: Pick<Grant, 'tenant' | 'isTenantUnknown'> | { readonly error: unknown } | undefined;

  constructor(
    /** The secret; '' for the anonymous token. */
    readonly token: string,
    private readonly access: AccessControl,
    readonly origin: Origin,
  ) {}

  /** Throws an `AccessError` for an unknown token. A promise on client agents, and on a server that is catching up. */
  grant(): Grant | Promise<Grant> {
    const { granted } = this;
    // The token may have been resolved before a read fence, which has since brought a change of it.
    return granted && (granted instanceof Promise || granted.isCurrent) ? granted : (this.granted = this.resolved());
  }

  /** Returns the anonymous token's grant instead of throwing for an unknown token. */
  async grantOrAnonymous(): Promise<Grant> {
    try {
      return await this.grant();
    } catch (error) {
      if (error instanceof AccessError) return this.access.resolve('');
      throw error;
    }
  }

  /** Whether the request has a token that does not exist here. */
  isUnknown(): boolean {
    try {
      if (this.token !== '') void this.grant();
      return false;
    } catch (error) {
      return error instanceof AccessError && error.code === 'UNKNOWN_TOKEN';
    }
  }

  /** Returns a promise while a server that is catching up has no trace of the token. It rejects if that takes too long. */
  untilCaughtUp(): Promise<void> | undefined {
    if (this.token === '' || this.access.isRemote || this.access.knows?.(this.token)) return undefined;
    try {
      const grant = this.grant();
      return grant instanceof Promise ? grant.then(() => undefined, ignoreAccessError) : undefined;
    } catch {
      return undefined;
    }
  }

  /** Resolves the token for {@link tenant}, after `fence`. Never throws, because a request that names its tenant may need no token. */
  findTenant(fence?: Promise<void>): void | Promise<void> {
    if (this.isTenantAssumed) return;
    const found = (grant: Grant): void => void (this.found = grant);
    const failed = (error: unknown): void => void (this.found = { error });
    if (fence) return fence.then(() => this.findTenant(), failed);
    try {
      const grant = this.grant();
      return grant instanceof Promise ? grant.then(found, failed) : found(grant);
    } catch (error) {
      return failed(error);
    }
  }

  /** The token's tenant is known in another way, unless it is undefined. */
  assumeTenant(tenant: Tenant | undefined): void {
    this.isTenantAssumed = tenant !== undefined;
    if (tenant) this.found = { tenant };
  }

  /** Whether {@link tenant} is only a guess, because no server has described the token. */
  get isTenantUnknown(): boolean {
    const { found } = this;
    return found !== undefined && !('error' in found) && found.isTenantUnknown === true;
  }

  /** Whether {@link findTenant} has found another tenant than the default one, or could not rule that out. */
  get mayHaveTenant(): boolean {
    const { found } = this;
    if (found === undefined || 'error' in found) return false;
    return found.isTenantUnknown === true || !isDefaultTenant(found.tenant ?? DEFAULT_TENANT);
  }

  /** The tenant of the token, after {@link findTenant}. Throws if the token could not be resolved. */
  get tenant(): Tenant {
    const { found } = this;
    if (found && 'error' in found) throw found.error;
    return found?.tenant ?? DEFAULT_TENANT;
  }

  private resolved(): Grant | Promise<Grant> {
    const grant = this.access.resolve(this.token);
    if (grant instanceof Promise) this.settle(grant);
    else if (this.origin.node !== '' || this.origin.address !== '') grant.usedFrom?.(this.origin);
    return grant;
  }

  /**
   * Replaces a promise with its result, because a fence can still bring the token's creation, change or deletion. A promise stays
   * only where resolving again would mean waiting again: on a client agent, and on a server without a leader.
   */
  private settle(pending: Promise<Grant>): void {
    const replace = (grant?: Grant): void => {
      if (this.granted === pending && !this.access.isRemote) this.granted = grant;
    };
    pending.then(replace, (error: unknown) => {
      if (error instanceof AccessError) replace();
    });
  }

  /** The same request with another token. */
  as(token: string): Caller {
    return new Caller(token, this.access, this.origin);
  }

  /** The token has been resolved in another way. */
  assume(grant: Grant): void {
    this.granted = grant;
  }

  /** Resolves the token anew, because it has changed during a request. */
  renew(): void {
    this.granted = undefined;
  }

  /** Throws an `AccessError` unless the token has this permission for every possible name of the tenant. */
  async requireAll(resource: Resource, permission: Permission, tenant = DEFAULT_TENANT): Promise<void> {
    enforceAll(await this.grant(), resource, permission, tenant);
  }

  /** Throws an `AccessError` unless the token has this permission. */
  require(requirement: Requirement): void | Promise<void> {
    return chain(this.grant(), (grant) => enforce(grant, requirement));
  }
}

function ignoreAccessError(error: unknown): void {
  if (!(error instanceof AccessError)) throw error;
}
