import { BoundedMap, declareSize } from '@tribune/platform';
import {
  ANY_NAMESPACE,
  DEFAULT_NAME,
  DEFAULT_TENANT,
  isQualified,
  localName,
  NO_NAME,
  tenantOf,
  type StoredName,
  type Tenant,
} from '@tribune/tenancy';
import {
  UNLIMITED,
  type Authorizer,
  type Explanation,
  type Permission,
  type Requirement,
  type Resource,
} from '../authorizer';
import { LEVELS } from '../rules/reach';
import type { Scope, Selector } from '../rules/rule';
import { layersIn, sectionsInOrder } from './layers';
import { digest, PolicyAuthorizer, type AuthorizerOptions } from './policy-authorizer';
import type { Policy } from './rule-table';

/** An authorizer remembers the rules of this many tenants. */
const REMEMBERED_MAX = declareSize({ name: 'acl.rememberedTenants', default: 256, min: 2 });
/** No label contains this, so a prefix that ends with it stands for the names that only this prefix selects. */
const OTHER = '?';
const DEFAULT_PARTITION: Tenant = { partition: DEFAULT_NAME, namespace: ANY_NAMESPACE };

/** Decides about qualified names, with the rules that hold for the tenant of each. */
export class TenantAuthorizer implements Authorizer {
  readonly isUnlimited: boolean;
  private readonly byTenant = new BoundedMap<string, PolicyAuthorizer>({ sizeMax: REMEMBERED_MAX });
  /** Tenants for which the same layers hold share their rule tables. */
  private readonly byLayers = new BoundedMap<string, PolicyAuthorizer>({ sizeMax: REMEMBERED_MAX });
  private readonly inDefault: PolicyAuthorizer;
  private readonly knownSamples: Partial<Record<keyof Scope, readonly string[]>> = {};
  private knownId: string | undefined;

  constructor(
    private readonly policies: readonly Policy[],
    private readonly options: AuthorizerOptions,
  ) {
    this.inDefault = this.rulesOf(DEFAULT_TENANT);
    const resources = Object.keys(LEVELS) as Resource[];
    this.isUnlimited = this.inDefault.isUnlimited && resources.every((resource) => this.allowsAll(resource, 'write'));
  }

  get servicesConfigureEnvoy(): boolean | undefined {
    return this.options.servicesConfigureEnvoy;
  }

  get id(): string {
    this.knownId ??= this.isUnlimited ? UNLIMITED.id : digest(this.policies, this.options);
    return this.knownId;
  }

  allows(resource: Resource, permission: Permission, name: StoredName = NO_NAME): boolean {
    if (!hasTenant(resource, name)) return this.inDefault.allows(resource, permission, name);
    return this.deciding(resource, permission, name).allows(resource, permission, localName(name));
  }

  allowsAll(resource: Resource, permission: Permission, tenant?: Tenant): boolean {
    const scopes = tenant
      ? [tenant]
      : this.samples('partition').map((partition) => ({ partition, namespace: ANY_NAMESPACE }));
    return scopes.every((scope) =>
      this.within(resource, scope).every((rules) => rules.allowsAll(resource, permission)),
    );
  }

  allowsAny(resource: Resource, permission: Permission, tenant = DEFAULT_PARTITION): boolean {
    return this.within(resource, tenant).some((rules) => rules.allowsAny(resource, permission));
  }

  allowsKeyTree(prefix: StoredName, permission: Permission = 'write'): boolean {
    return this.within('key', tenantOf(prefix)).every((rules) => rules.allowsKeyTree(localName(prefix), permission));
  }

  explain({ resource, permission, name }: Requirement): Explanation {
    const local = hasTenant(resource, name) ? localName(name) : name;
    return this.deciding(resource, permission, name).explain({ resource, permission, name: local });
  }

  /** A name in all namespaces needs the permission in each, except that one is enough to read the intentions for all. */
  private deciding(resource: Resource, permission: Permission, name: StoredName): Decisions {
    const candidates = this.within(resource, tenantOf(name));
    if (candidates.length === 1) return candidates[0]!;
    const decisive = resource === 'intention' && permission === 'read';
    return (
      candidates.find((rules) => rules.allows(resource, permission, localName(name)) === decisive) ?? candidates[0]!
    );
  }

  /** Returns the rules for a resource in each tenant of a scope. */
  private within(resource: Resource, { partition, namespace }: Tenant): readonly Decisions[] {
    const level = LEVELS[resource];
    if (level === 'cluster') return [this.inDefault];
    if (level === 'partition') return [this.rulesOf({ partition, namespace: DEFAULT_NAME })];
    return (namespace === ANY_NAMESPACE ? this.samples('namespace') : [namespace]).map((one) => {
      const rules = this.rulesOf({ partition, namespace: one });
      return resource === 'namespace' && !rules.hasRules(resource) ? asOperator(this.inDefault) : rules;
    });
  }

  /** Returns one name for each combination of blocks that can hold for a partition or a namespace. */
  private samples(level: keyof Scope): readonly string[] {
    const sampleOf = ({ name, isPrefix }: Selector): string => (isPrefix ? name + OTHER : name);
    return (this.knownSamples[level] ??= [
      ...new Set([OTHER, DEFAULT_NAME, ...sectionsInOrder(this.policies).map((one) => sampleOf(one[level]))]),
    ]);
  }

  private rulesOf(tenant: Tenant): PolicyAuthorizer {
    return remembered(this.byTenant, `${tenant.partition}/${tenant.namespace}`, () => {
      const layers = layersIn(tenant, this.policies);
      const key = layers.flatMap((sections) => sections.map(({ id }) => id)).join();
      return remembered(this.byLayers, key, () => new PolicyAuthorizer(this.policies, layers, this.options));
    });
  }
}

/** Events and prepared queries belong to no tenant, so their names count whole, whatever they begin with. */
const hasTenant = (resource: Resource, name: StoredName): boolean =>
  isQualified(name) && LEVELS[resource] !== 'cluster';

type Decisions = Pick<PolicyAuthorizer, 'allows' | 'allowsAll' | 'allowsAny' | 'allowsKeyTree' | 'explain'>;

/** Without a rule of its own, a namespace follows the rule for the operator. */
const asOperator = (rules: PolicyAuthorizer): Decisions => ({
  allows: (_, permission) => rules.allows('operator', permission),
  allowsAll: (_, permission) => rules.allows('operator', permission),
  allowsAny: (_, permission) => rules.allows('operator', permission),
  allowsKeyTree: () => false,
  explain: (requirement) => rules.explain({ ...requirement, resource: 'operator' }),
});

function remembered<T>(known: BoundedMap<string, T>, key: string, make: () => T): T {
  let value = known.get(key);
  if (value !== undefined) return value;
  known.set(key, (value = make()));
  return value;
}
