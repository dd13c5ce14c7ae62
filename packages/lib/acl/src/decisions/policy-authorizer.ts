import { createHash, hash } from 'node:crypto';
import { namedPort } from '@tribune/model';
import { unscoped } from '@tribune/tenancy';
import {
  RESOURCES,
  UNLIMITED,
  type Authorizer,
  type Explanation,
  type Permission,
  type Requirement,
  type Resource,
} from '../authorizer';
import { ruleText } from '../rules/rule';
import type { CombinedRules } from './combined-rules';
import type { Layer } from './layers';
import { grants, type Decider, type Policy } from './rule-table';
import { rulesFor } from './rule-tables';

export interface AuthorizerOptions {
  /** What applies where no rule does. `allow` does not include the management of access control. */
  readonly defaultPolicy: 'allow' | 'deny';
  /** Whether listing keys needs the permission `list`. Otherwise everyone may list, and sees the keys that they may read. */
  readonly enableKeyListPolicy: boolean;
  /** Whether code and configuration for Envoy need no `mesh:write`. @default false */
  readonly servicesConfigureEnvoy?: boolean;
  /** Whether names can be qualified by a tenant. @default false */
  readonly hasTenants?: boolean | undefined;
}

export type LocalRequirement = Pick<Requirement, 'resource' | 'permission'> & { readonly name: string };

/** The decisions of rules that all hold for one tenant. Names are local. */
export class PolicyAuthorizer implements Authorizer {
  readonly isUnlimited: boolean;
  private readonly rules: Partial<Record<Resource, CombinedRules>> = {};
  private knownId: string | undefined;

  constructor(
    private readonly policies: readonly Policy[],
    private readonly layers: readonly Layer[],
    private readonly options: AuthorizerOptions,
  ) {
    this.isUnlimited = RESOURCES.every((resource) => this.allowsAll(resource, 'write'));
  }

  get servicesConfigureEnvoy(): boolean | undefined {
    return this.options.servicesConfigureEnvoy;
  }

  get id(): string {
    this.knownId ??= this.isUnlimited ? UNLIMITED.id : digest(this.policies, this.options);
    return this.knownId;
  }

  hasRules(resource: Resource): boolean {
    return !this.rulesFor(resource).isEmpty;
  }

  allows(resource: Resource, permission: Permission, name = ''): boolean {
    return this.decides(resource, permission, this.find(resource, permission, name));
  }

  allowsAll(resource: Resource, permission: Permission): boolean {
    return this.decides(resource, permission, this.rulesFor(resource).forAll(permission));
  }

  allowsAny(resource: Resource, permission: Permission): boolean {
    return this.decides(resource, permission, this.rulesFor(resource).forAny(permission));
  }

  allowsKeyTree(prefix: string, permission: Permission = 'write'): boolean {
    return this.decides('key', permission, this.rulesFor('key').forTree(prefix, permission));
  }

  explain({ resource, permission, name }: LocalRequirement): Explanation {
    const decider = this.find(resource, permission, name);
    const isAllowed = this.decides(resource, permission, decider);
    if (!decider || this.isFree(resource, permission)) return { isAllowed };
    const { rule, policy } = decider;
    return { isAllowed, rule: { policy: policy.name, policyId: policy.id, text: ruleText(rule) } };
  }

  private rulesFor(resource: Resource): CombinedRules {
    return (this.rules[resource] ??= rulesFor(resource, this.layers));
  }

  /** An intention for `*` is seen by those who may read any intention, and changed by those who may change all. */
  private find(resource: Resource, permission: Permission, name: string): Decider | undefined {
    const table = this.rulesFor(resource);
    if (resource === 'intention' && name === '*')
      return permission === 'read' ? table.forAny(permission) : table.forAll(permission);
    const found = table.find(name);
    const isOfService = resource === 'service' || resource === 'intention';
    return isOfService && name.includes(':') ? deciderOfPort(name, table, found) : found;
  }

  private decides(resource: Resource, permission: Permission, decider: Decider | undefined): boolean {
    if (this.isFree(resource, permission)) return true;
    if (decider) return grants(decider.access, permission);
    return this.options.defaultPolicy === 'allow' && resource !== 'acl';
  }

  private isFree(resource: Resource, permission: Permission): boolean {
    return permission === 'list' && resource === 'key' && !this.options.enableKeyListPolicy;
  }
}

/** A named port (`api:admin`) belongs to its service, unless a rule is for exactly this name. */
function deciderOfPort(name: string, table: CombinedRules, found: Decider | undefined): Decider | undefined {
  const port = namedPort(unscoped(name));
  if (!port || (found && !found.rule.isPrefix)) return found;
  const ofService = table.find(port.service);
  return ofService && !ofService.rule.isPrefix ? ofService : found;
}

/** Depends on everything that decisions and explanations depend on. */
export function digest(policies: readonly Policy[], options: AuthorizerOptions): string {
  const { defaultPolicy, enableKeyListPolicy, hasTenants } = options;
  const parts = policies
    .map((one) => (hasTenants ? JSON.stringify([contentOf(one), one.tenant, one.isDefault]) : contentOf(one)))
    .sort();
  const all = createHash('sha256').update(`${defaultPolicy} ${enableKeyListPolicy}${hasTenants ? ' tenants' : ''}`);
  for (const part of parts) all.update('\n').update(part);
  return all.digest('base64url').slice(0, 27);
}

const contents = new WeakMap<Policy, string>();

function contentOf(policy: Policy): string {
  let known = contents.get(policy);
  if (!known) contents.set(policy, (known = hash('sha256', JSON.stringify([policy.id, policy.name, policy.rules]))));
  return known;
}
