import type { StoredName, Tenant } from '@tribune/tenancy';

/** What a rule is about, as in Consul's rule language and error texts. */
export const RESOURCES = [
  'acl',
  'agent',
  'event',
  'intention',
  'key',
  'keyring',
  'mesh',
  'namespace',
  'node',
  'operator',
  'peering',
  'query',
  'service',
  'session',
] as const;
export type Resource = (typeof RESOURCES)[number];

/** `list` exists only for keys: `write` includes it, `read` does not. */
export type Permission = 'read' | 'list' | 'write';

declare const BUILT: unique symbol;

/** What a request needs. Only `toRead`, `toWrite` and `toList` build one, so that each object is guarded alike on all paths. */
export interface Requirement {
  readonly [BUILT]: true;
  readonly resource: Resource;
  readonly permission: Permission;
  /** Its local part is '' for resources such as `acl` that have no names. */
  readonly name: StoredName;
}

/** Why a request is allowed or refused. */
export interface Explanation {
  readonly isAllowed: boolean;
  /** The rule that decides; undefined if the default policy does. */
  readonly rule?: {
    readonly policy: string;
    readonly policyId: string;
    /** As in the policy: `key_prefix "app/" { policy = "write" }`. */
    readonly text: string;
  };
}

/** The decisions of a set of policies, with the default policy behind them. Immutable. */
export interface Authorizer {
  /** Identifies the rules: answers are shared only among requests whose authorizers have the same id. */
  readonly id: string;
  /** Every request is allowed in every tenant, so that nothing needs to be filtered. */
  readonly isUnlimited: boolean;
  /** `service:write` is enough to put code and configuration into Envoy. @default false */
  readonly servicesConfigureEnvoy?: boolean | undefined;
  allows(resource: Resource, permission: Permission, name?: StoredName): boolean;
  /** Whether every possible name of the tenant is allowed. Without a tenant, the question is about all tenants. */
  allowsAll(resource: Resource, permission: Permission, tenant?: Tenant): boolean;
  /** Whether at least one name of the tenant is allowed. Without a tenant, the question is about the default partition. */
  allowsAny(resource: Resource, permission: Permission, tenant?: Tenant): boolean;
  /** Whether a permission holds for all keys below a prefix: `write`, the default, for recursive deletes. */
  allowsKeyTree(prefix: StoredName, permission?: Permission): boolean;
  explain(requirement: Requirement): Explanation;
}

/** Without access control, and for the servers' own requests. */
export const UNLIMITED: Authorizer = {
  id: 'all',
  isUnlimited: true,
  allows: () => true,
  allowsAll: () => true,
  allowsAny: () => true,
  allowsKeyTree: () => true,
  explain: () => ({ isAllowed: true }),
};
