import type { AuthMethod, NamespaceRule } from '@tribune/acl';
import { quoteGo } from '@tribune/http-api';
import type { JsonObject } from '@tribune/model';
import { messageOf } from '@tribune/platform';
import { DEFAULT_NAME, tenantNameProblem } from '@tribune/tenancy';
import { filterProblem } from '../../../../core/queries/filter/filter';
import { completed, isSelected } from './bindings';
import type { Identity, Verifier } from './identity';
import { readConfig } from './method-config';

/** These settings of a Kubernetes method are older than namespace rules. consul-k8s still writes them. */
const MAPPING = {
  MapNamespaces: false as boolean,
  ConsulNamespacePrefix: '',
  ConsulNamespaceOverrides: {} as Readonly<Record<string, string>>,
};
const MAPPING_KEYS: ReadonlySet<string> = new Set(Object.keys(MAPPING).map((key) => key.toLowerCase()));

const settingsOf = (config: JsonObject | null, isOfMapping: boolean): JsonObject =>
  Object.fromEntries(
    Object.entries(config ?? {}).filter(([key]) => MAPPING_KEYS.has(key.toLowerCase()) === isOfMapping),
  );

/** Returns the configuration of a Kubernetes method without the settings that map namespaces. */
export const withoutMapping = (config: JsonObject | null): JsonObject => settingsOf(config, false);

const mappingOf = ({ Config }: AuthMethod): typeof MAPPING => readConfig(settingsOf(Config, true), MAPPING);

/** Returns the namespace of the token that a login creates. Throws if the identity leads to a name that no namespace can have. */
export function tokenNamespace(method: AuthMethod, identity: Identity, { fields }: Verifier): string {
  const own = method.Namespace ?? DEFAULT_NAME;
  if (own !== DEFAULT_NAME) return own;
  const rule = method.NamespaceRules?.find(({ Selector }) => isSelected(Selector, identity, fields));
  const name = rule ? completed(rule.BindNamespace, identity.variables) : (mapped(method, identity) ?? own);
  const problem = tenantNameProblem(name);
  if (problem !== undefined) throw new Error(`invalid namespace ${quoteGo(name)} for this login: it ${problem}`);
  return name.toLowerCase();
}

function mapped(method: AuthMethod, { variables }: Identity): string | undefined {
  const { MapNamespaces, ConsulNamespacePrefix, ConsulNamespaceOverrides } = mappingOf(method);
  const source = variables.get('serviceaccount.namespace');
  if (!MapNamespaces || source === undefined) return undefined;
  if (!Object.hasOwn(ConsulNamespaceOverrides, source)) return ConsulNamespacePrefix + source;
  return ConsulNamespaceOverrides[source] || undefined;
}

/** Says what is wrong with the ways in which a method chooses namespaces. Throws for settings of a wrong type. */
export function namespaceProblem(method: AuthMethod, variables: readonly string[]): string | undefined {
  const rules = method.NamespaceRules ?? [];
  if ((method.Namespace ?? DEFAULT_NAME) !== DEFAULT_NAME && (mappingOf(method).MapNamespaces || rules.length > 0))
    return 'NamespaceRules and MapNamespaces can be used only in the default namespace';
  const problems = [mappingProblem(mappingOf(method)), ...rules.map((rule) => ruleProblem(rule, variables))];
  return problems.find((problem) => problem !== undefined);
}

function mappingProblem({
  ConsulNamespacePrefix: prefix,
  ConsulNamespaceOverrides,
}: typeof MAPPING): string | undefined {
  if (tenantNameProblem(`${prefix}a`) !== undefined)
    return `ConsulNamespacePrefix ${quoteGo(prefix)} cannot begin a namespace`;
  const name = Object.values(ConsulNamespaceOverrides).find(
    (one) => one !== '' && tenantNameProblem(one) !== undefined,
  );
  return name && `ConsulNamespaceOverrides: ${quoteGo(name)} ${tenantNameProblem(name)}`;
}

function ruleProblem({ Selector, BindNamespace }: NamespaceRule, variables: readonly string[]): string | undefined {
  const selector = Selector === '' ? undefined : filterProblem(Selector);
  if (selector !== undefined) return `NamespaceRules: Selector is invalid: ${selector}`;
  try {
    const problem = tenantNameProblem(completed(BindNamespace, new Map(variables.map((name) => [name, 'fake']))));
    return problem && `NamespaceRules: BindNamespace ${quoteGo(BindNamespace)} ${problem}`;
  } catch (error) {
    return `NamespaceRules: BindNamespace ${quoteGo(BindNamespace)}: ${messageOf(error)}`;
  }
}
