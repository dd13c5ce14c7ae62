import { DEFAULT_TENANT, isDefaultTenant, type Tenant } from '@tribune/tenancy';
import { createAuthorizer, type AuthorizerOptions } from '../decisions/create-authorizer';
import type { Authorizer } from '../authorizer';
import { policiesIn } from '../decisions/layers';
import type { Policy as ParsedPolicy } from '../decisions/rule-table';
import { tablesOf } from '../decisions/rule-tables';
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

/** Throws a `RulesError` for rules that cannot be read. */
export function parsedPolicy(policy: PolicyText, hasTenants = false): ParsedPolicy {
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
  const rules = policiesIn(DEFAULT_TENANT, [parsedPolicy(text)]).flatMap((one) => one.rules);
  const named = rules.filter(({ resource }) => resource !== 'namespace' && !UNNAMED.has(resource));
  // A policy can set each of the other resources only once.
  const tables = tablesOf([{ id: text.ID, name: text.Name, rules }]);
  const unnamed = [...UNNAMED].flatMap((resource) => tables[resource].find('')?.rule ?? []);
  return [...new Set([...unnamed, ...named].map(unscopedText))].join('\n');
}
