import {
  isIdentityName,
  isPolicyName,
  isRoleName,
  policyNamed,
  roleNamed,
  templateNamed,
  variablesProblem,
  type BindingRule,
  type GivenToken,
} from '@tribune/acl';
import { parseInterpolation } from '@tribune/formats/interpolation';
import { quoteGo } from '@tribune/http-api';
import type { ReadTables } from '@tribune/state-store';
import type { Tenant } from '@tribune/tenancy';
import { compileFilter } from '../../../../core/queries/filter/filter';
import type { Identity, Verifier } from './identity';

type Bound = Pick<GivenToken, 'Policies' | 'Roles' | 'ServiceIdentities' | 'NodeIdentities' | 'TemplatedPolicies'>;
type Variables = ReadonlyMap<string, string>;
type Bind = (name: string, rule: BindingRule, variables: Variables, context: Context) => Bound;

interface Context {
  readonly tables: ReadTables;
  readonly datacenter: string;
  /** The tenant of the token, in which roles and policies are looked up. */
  readonly tenant: Tenant;
}

/** By `BindType`: which names are valid, and what they stand for. Policies and roles that do not exist give nothing. */
const TYPES: Readonly<Record<string, { readonly isValid: (name: string) => boolean; readonly bind: Bind }>> = {
  service: { isValid: isIdentityName, bind: (ServiceName) => ({ ServiceIdentities: [{ ServiceName }] }) },
  node: {
    isValid: isIdentityName,
    bind: (NodeName, _rule, _variables, { datacenter: Datacenter }) => ({ NodeIdentities: [{ NodeName, Datacenter }] }),
  },
  role: {
    isValid: isRoleName,
    bind: (Name, _rule, _variables, { tables, tenant }) =>
      roleNamed(tables, Name, tenant) ? { Roles: [{ Name }] } : {},
  },
  policy: {
    isValid: isPolicyName,
    bind: (Name, _rule, _variables, { tables, tenant }) =>
      policyNamed(tables, Name, tenant) ? { Policies: [{ Name }] } : {},
  },
  'templated-policy': {
    isValid: () => true,
    bind: (TemplateName, { BindVars }, variables) => {
      const TemplateVariables = BindVars ? { name: completed(BindVars.name ?? '', variables) } : undefined;
      return { TemplatedPolicies: [{ TemplateName, TemplateVariables }] };
    },
  },
};

/** The privileges of a new token; undefined if no rule gives any. */
export function boundTo(
  rules: readonly BindingRule[],
  identity: Identity,
  { fields }: Pick<Verifier, 'fields'>,
  context: Context,
): Bound | undefined {
  const matching = rules.filter(({ Selector }) => isSelected(Selector, identity, fields));
  const bound = matching.map((rule) => {
    const { isValid, bind } = TYPES[rule.BindType]!;
    const name = completed(rule.BindName, identity.variables);
    if (!isValid(name)) throw new Error(`invalid bind name: ${quoteGo(name)}`);
    return bind(name, rule, identity.variables, context);
  });
  const merged = {
    Policies: bound.flatMap(({ Policies }) => Policies ?? []),
    Roles: bound.flatMap(({ Roles }) => Roles ?? []),
    ServiceIdentities: bound.flatMap(({ ServiceIdentities }) => ServiceIdentities ?? []),
    NodeIdentities: bound.flatMap(({ NodeIdentities }) => NodeIdentities ?? []),
    TemplatedPolicies: bound.flatMap(({ TemplatedPolicies }) => TemplatedPolicies ?? []),
  };
  return Object.values(merged).some((list) => list.length > 0) ? merged : undefined;
}

/** Texts that selectors compare are short; longer ones do not match. Characters. */
const TEXT_MAX = 1_024;

/** As in Consul, a selector that cannot be evaluated matches nobody. */
export function isSelected(selector: string, { selectable }: Identity, fields: Verifier['fields']): boolean {
  if (selector === '') return true;
  try {
    return compileFilter(selector, fields, TEXT_MAX)(selectable);
  } catch {
    return false;
  }
}

/** Values are in lower case, because names of services and nodes must be. */
export function completed(text: string, variables: Variables): string {
  const lower = new Map([...variables].map(([name, value]) => [name, value.toLowerCase()]));
  return parseInterpolation(text)({ variables: lower, match: () => '' });
}

/** What is wrong with a rule for a method that has these variables. */
export function bindingProblem(rule: BindingRule, available: readonly string[]): string | undefined {
  const type = TYPES[rule.BindType];
  if (!type) return `invalid Binding Rule: unknown BindType ${quoteGo(rule.BindType)}`;
  const problem = nameProblem(rule, new Map(available.map((name) => [name, 'fake'])), type.isValid);
  return problem && `failed to validate bindType ${quoteGo(rule.BindType)}: ${problem}`;
}

function nameProblem(
  { BindType, BindName, BindVars }: BindingRule,
  variables: Variables,
  isValid: (name: string) => boolean,
): string | undefined {
  try {
    const name = completed(BindName, variables);
    if (!isValid(name)) return `invalid bind name: ${quoteGo(name)}`;
    if (BindType !== 'templated-policy') return undefined;
    const template = templateNamed(BindName);
    if (!template) return `Bind name for templated-policy bind type does not match existing template name: ${BindName}`;
    const given = BindVars ? { name: completed(BindVars.name ?? '', variables) } : BindVars;
    const problem = variablesProblem(template, given);
    return problem && `templated policy failed validation: ${problem}`;
  } catch (error) {
    return `error interpreting template: ${located((error as Error).message, BindName)}`;
  }
}

/** With line and column, as Consul shows it. */
function located(problem: string, text: string): string {
  const name = /^unknown variable accessed: (.*)$/.exec(problem)?.[1];
  return name === undefined ? problem : `1:${text.indexOf(name) + 1}: ${problem}`;
}
