import { ANY_NAMESPACE, localName, qualifyLike, tenantOf, type Tenant } from '@tribune/tenancy';
import type { Authorizer, Requirement } from '../authorizer';
import { requirementOf } from '../enforcement/requirement';
import { LEVELS } from '../rules/reach';
import { ruleText, type Rule, type Scope } from '../rules/rule';

/** A permission that a token did not have for a request. */
export interface Lack extends Pick<Requirement, 'resource' | 'permission' | 'name'> {
  /** It was needed for all names that begin with `name`. */
  readonly isPrefix: boolean;
  /** The request succeeded without some rows, and was not refused. */
  readonly isFiltered: boolean;
}

export const NO_LACKS: readonly Lack[] = [];

export const lackOf = (
  { resource, permission, name }: Pick<Requirement, 'resource' | 'permission' | 'name'>,
  { isPrefix = false, isFiltered = false } = {},
): Lack => ({
  resource,
  permission,
  name,
  isPrefix: isPrefix || permission === 'list' || localName(name) === '',
  isFiltered,
});

/** Returns whether the rules give the permission. */
export function isMet(authorizer: Authorizer, { resource, permission, name, isPrefix, isFiltered }: Lack): boolean {
  if (!isPrefix || permission === 'list') return authorizer.allows(resource, permission, name);
  if (resource === 'key') return authorizer.allowsKeyTree(name, permission);
  if (localName(name) !== '') return authorizer.allows(resource, permission, name);
  // A list was empty because the token could read nothing at all. Whatever it lacks now is noted by name.
  return authorizer[isFiltered ? 'allowsAny' : 'allowsAll'](resource, permission, tenantOf(name));
}

/** Returns the name of the policy whose `deny` rule decides, if one does. */
export function denierOf(authorizer: Authorizer, { resource, permission, name }: Lack): string | undefined {
  const { rule } = authorizer.explain(requirementOf(resource, permission, name));
  return rule?.text.includes('= "deny"') ? rule.policy : undefined;
}

/** Returns whether `reader` may learn what a token of the tenant `owner` has asked for, or has missed. */
export function mayKnowOf(reader: Authorizer, lack: Lack, owner: Tenant): boolean {
  const { resource, name, isPrefix } = lack;
  const local = localName(name);
  if (local === '') return !hasBlocks(scopeOf(lack, owner)) || reader.allowsAny(resource, 'read', tenantOf(name));
  if (!isPrefix) return reader.allows(resource, 'read', name);
  return resource === 'key' ? reader.allowsKeyTree(name, 'read') : reader.allowsAll(resource, 'read', tenantOf(name));
}

/** Returns the narrowest rule that gives the permission, for a policy of the tenant `owner`. */
export function ruleFor(lack: Lack, owner: Tenant, authorizer: Authorizer): string {
  const { resource, permission, isPrefix } = lack;
  const [scope, name] = [scopeOf(lack, owner), localName(lack.name)];
  if (resource !== 'intention') return ruleText({ ...scope, resource, isPrefix, name, access: permission });
  const isAny = isPrefix || name === '*';
  const selected = { isPrefix: isAny, name: name === '*' ? '' : name };
  // The rule also decides about the service itself, and must not take that permission away.
  const writes = authorizer.allows('service', 'write', qualifyLike(lack.name, selected.name));
  const access: Rule['access'] = writes ? 'write' : 'read';
  return ruleText({ ...scope, ...selected, resource: 'service', access, intentions: permission });
}

function scopeOf({ resource, name }: Lack, owner: Tenant): Scope {
  const level = LEVELS[resource];
  const { partition, namespace } = tenantOf(name);
  const isElsewhere = level !== 'cluster' && partition !== owner.partition;
  const isAny = namespace === ANY_NAMESPACE;
  const needsNamespace = level === 'namespace' && (isElsewhere || namespace !== owner.namespace);
  return {
    ...(isElsewhere && { partition: { name: partition, isPrefix: false } }),
    ...(needsNamespace && { namespace: { name: isAny ? '' : namespace, isPrefix: isAny } }),
  };
}

const hasBlocks = ({ partition, namespace }: Scope): boolean => partition !== undefined || namespace !== undefined;
