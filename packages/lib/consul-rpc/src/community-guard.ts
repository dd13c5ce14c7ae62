import { AccessError, tenantOfEntry, tokenWithSecret } from '@tribune/acl';
import { communityEntry, hasMarkedName, namesOtherTenant } from '@tribune/consul-data/forms';
import type { PackedMap, PackedValue } from '@tribune/formats/msgpack';
import { hasTenants, type View } from '@tribune/state-store';
import { isDefaultTenant } from '@tribune/tenancy';

const ONLY_DEFAULT = 'Consul agents support only the default namespace and partition';

/** Keeps Consul's agents in the default tenant. They do not know tenants, and would take the objects of another one for their own. */
export class CommunityGuard {
  constructor(private readonly view: Pick<View, 'tables'>) {}

  get isActive(): boolean {
    return hasTenants(this.view.tables);
  }

  /** Throws for a request with a forged name, or with the token of another tenant. */
  checkRequest(request: PackedValue): void {
    if (!this.isActive) return;
    if (hasMarkedName(request)) throw markedName();
    const token = request instanceof Map ? (request as PackedMap).get('Token') : undefined;
    if (Buffer.isBuffer(token)) this.checkToken(token.toString());
  }

  /** Agents recognize the words "ACL not found", and deny the token. After any other error, their down policy would decide. */
  checkToken(secret: string): void {
    const row = secret !== '' && this.isActive ? tokenWithSecret(this.view.tables, secret) : undefined;
    if (row && !isDefaultTenant(tenantOfEntry(row)))
      throw new AccessError(
        { code: 'UNKNOWN_TOKEN' },
        `ACL not found: the token belongs to another tenant, and ${ONLY_DEFAULT}`,
      );
  }

  /** Returns the items of a list that refer to no other tenant. */
  kept<T>(items: readonly T[] | null | undefined): readonly T[] | null | undefined {
    return this.isActive && items ? items.filter((item) => !namesOtherTenant(item)) : items;
  }

  /** The same for configuration entries, of which intentions lose only their sources in other tenants. */
  entries<T extends object>(all: readonly T[] | null): readonly T[] {
    return this.isActive ? (all ?? []).flatMap((entry) => communityEntry(entry) ?? []) : (all ?? []);
  }

  /** Returns a response that refers to no other tenant, and throws for any other. */
  checked<T>(json: T, what: string): T {
    if (this.isActive && namesOtherTenant(json)) throw refersToOthers(what);
    return json;
  }
}

export const markedName = (): Error => new Error('A name must not begin with the control character U+001F');

const refersToOthers = (what: string): Error =>
  new Error(`${what} refers to another namespace or partition, and ${ONLY_DEFAULT}`);
