import { WeakCache } from '@tribune/platform';
import { DEFAULT_TENANT, isDefaultTenant, type Tenant } from '@tribune/tenancy';
import { createAuthorizer, type AuthorizerOptions } from '../decisions/create-authorizer';
import type { Authorizer } from '../authorizer';
import { layersIn, rulesIn } from '../decisions/layers';
import type { Policy as ParsedPolicy } from '../decisions/rule-table';
import { rulesFor } from '../decisions/rule-tables';
import { builtinPolicy, rulesWithAllTenants } from '../objects/builtin-policies';
import type { Policy } from '../objects/objects';
import { ownerOf } from '../objects/ownership';
import { parseRules } from '../rules/parse-rules';
import { UNNAMED, unscopedText } from '../rules/rule';

/** A policy as servers and client agents make an authorizer of it. */
export interface PolicyText extends Pick<Policy, 'ID' | 'Name' | 'Rules'> {
  /** The tenant of the policy. Without it, the policy belongs to the default tenant, and its blocks are ignored. */
  readonly tenant?: Tenant | undefined;
  /** It is a default of the token's namespace. */
  readonly isDefault?: boolean | undefined;
}

/** Returns the tenant with which the rules of a stored policy are read. */
export const tenantOfRules = (policy: Policy): Tenant | undefined =>
  policy.HasBlocks || !isDefaultTenant(ownerOf(policy)) ? ownerOf(policy) : undefined;

export function policyText(policy: Policy): PolicyText {
  const { ID, Name, Rules } = policy;
  return { ID, Name, Rules, tenant: tenantOfRules(policy) };
}

const parsedPolicies = new WeakCache<ParsedPolicy>();

/** All authorizers with this policy share the result. Throws a `RulesError` for rules that cannot be read. */
export function parsedPolicy(policy: PolicyText, hasTenants = false): ParsedPolicy {
  const { ID, Name, Rules, tenant, isDefault } = policy;
  const key = JSON.stringify([ID, Name, tenant, isDefault, hasTenants]) + Rules;
  return parsedPolicies.obtain(key, () => parse(policy, hasTenants));
}

function parse(policy: PolicyText, hasTenants: boolean): ParsedPolicy {
  const { ID: id, Name: name, isDefault } = policy;
  const builtin = hasTenants && isDefaultTenant(policy.tenant ?? DEFAULT_TENANT) ? builtinPolicy(id) : undefined;
  const text = builtin ? rulesWithAllTenants(policy) : policy.Rules;
  const tenant = builtin ? DEFAULT_TENANT : policy.tenant;
  return { id, name, tenant, isDefault, rules: parseRules(text, { allowsRepeated: true, tenant }) };
}

/** Throws a `RulesError` for rules that cannot be read. */
export const authorizerOf = (policies: readonly PolicyText[], options: AuthorizerOptions): Authorizer =>
  createAuthorizer(
    policies.map((policy) => parsedPolicy(policy, options.hasTenants)),
    options,
  );

/** Returns the rules that a policy has for the default tenant, without blocks. */
export function flatRules(policy: Policy): string {
  const text = policyText(policy);
  if (!text.tenant) return text.Rules;
  const parsed = parsedPolicy(text);
  const layers = layersIn(DEFAULT_TENANT, [parsed]);
  const named = rulesIn(DEFAULT_TENANT, parsed).filter(
    ({ resource }) => resource !== 'namespace' && !UNNAMED.has(resource),
  );
  // A policy can set each of the other resources only once.
  const unnamed = [...UNNAMED].flatMap((resource) => rulesFor(resource, layers).find('')?.rule ?? []);
  return [...new Set([...unnamed, ...named].map(unscopedText))].join('\n');
}
