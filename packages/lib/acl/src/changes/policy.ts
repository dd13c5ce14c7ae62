import { quoteGo } from '@tribune/http-api';
import { hasTenants, type ReadTables } from '@tribune/state-store';
import { DEFAULT_TENANT, isDefaultTenant, type Tenant } from '@tribune/tenancy';
import { checkRules, hasBlocks } from '../rules/parse-rules';
import { builtinPolicy, rulesWithAllTenants } from '../objects/builtin-policies';
import { isUuid } from './ids';
import { policyNamed, policyWithId } from '../objects/lookup';
import { ObjectError } from '../objects/object-error';
import { policyOf, type Policy } from '../objects/objects';
import { ifOwnedBy, ownedBy } from '../objects/ownership';

/** A policy as clients write it. */
export interface GivenPolicy {
  /** '' for a new policy. */
  readonly ID: string;
  readonly Name: string;
  readonly Description: string;
  readonly Rules: string;
  readonly Datacenters: readonly string[] | null;
}

const LENGTH_MAX = 128;
const BUILTIN_PREFIX = 'builtin/';
const NAME = /^[A-Za-z0-9_-]+\/?[A-Za-z0-9_-]*$/;

export const isPolicyName = (name: string): boolean => name.length <= LENGTH_MAX && NAME.test(name);

/**
 * The policy to store; `newId` is for a new one. Throws an `ObjectError` for the first mistake, and a `RulesError` for rules that
 * cannot be read.
 */
export function changedPolicy(
  tables: ReadTables,
  given: GivenPolicy,
  newId: string,
  tenant = DEFAULT_TENANT,
): Omit<Policy, 'Hash'> {
  const { ID, Name, Description, Datacenters } = given;
  checkName(given);
  const named = policyNamed(tables, Name, tenant);
  const before = ID === '' ? undefined : ifOwnedBy(tenant, policyWithId(tables, ID));
  const Rules = withoutShownBlocks(given.Rules, before && policyOf(before));
  if (ID === '') {
    if (named) throw new ObjectError(`Invalid Policy: A Policy with Name ${quoteGo(Name)} already exists`);
  } else {
    if (!isUuid(ID)) throw new ObjectError('Policy ID invalid UUID');
    if (!before) throw new ObjectError(`cannot find policy ${ID}`);
    if (policyOf(before).Name !== Name && named)
      throw new ObjectError(`Invalid Policy: A policy with name ${quoteGo(Name)} already exists`);
    checkBuiltin({ ...given, Rules }, policyOf(before));
  }
  const readsBlocks = hasTenants(tables) && !keepsIgnoredBlocks(Rules, tenant, before && policyOf(before));
  checkRules(Rules, readsBlocks ? tenant : undefined);
  return {
    ID: ID || newId,
    Name,
    Description,
    Rules,
    ...(Datacenters?.length && { Datacenters }),
    ...ownedBy(tenant),
    ...(readsBlocks && isDefaultTenant(tenant) && hasBlocks(Rules) && { HasBlocks: true }),
  };
}

/** A client that renames a built-in policy sends its rules back as they were shown. */
const withoutShownBlocks = (rules: string, before: Policy | undefined): string =>
  before && builtinPolicy(before.ID) && rules === rulesWithAllTenants(before) ? before.Rules : rules;

/** Blocks that were written before tenants were enabled stay without effect until somebody edits the rules. */
const keepsIgnoredBlocks = (rules: string, tenant: Tenant, before: Policy | undefined): boolean =>
  isDefaultTenant(tenant) && before?.Rules === rules && !before.HasBlocks;

function checkName({ ID, Name }: GivenPolicy): void {
  const invalid = (rule: string): ObjectError => new ObjectError(`Invalid Policy: ${rule}`);
  if (Name === '') throw invalid('no Name is set');
  if (Name.length > LENGTH_MAX)
    throw invalid(`invalid Name. Length must be greater than 0 and less than ${LENGTH_MAX}`);
  // Consul refuses even the present name of its read-only policy, so that its description cannot be changed.
  const isOwn = builtinPolicy(ID)?.Name === Name;
  if (!isOwn && (Name.startsWith('/') || Name.startsWith(BUILTIN_PREFIX)))
    throw invalid(`invalid Name. Names cannot be prefixed with '/' or '${BUILTIN_PREFIX}'`);
  if (!isPolicyName(Name))
    throw invalid("invalid Name. Only alphanumeric characters, a single '/', '-' and '_' are allowed");
}

/** The rules of built-in policies are fixed. */
function checkBuiltin({ ID, Rules, Datacenters }: GivenPolicy, before: Policy): void {
  const builtin = builtinPolicy(ID);
  if (!builtin) return;
  if (Datacenters) throw new ObjectError(`Changing the Datacenters of the ${builtin.Name} policy is not permitted`);
  if (Rules !== before.Rules)
    throw new ObjectError(`Changing the Rules for the builtin ${builtin.Name} policy is not permitted`);
}
