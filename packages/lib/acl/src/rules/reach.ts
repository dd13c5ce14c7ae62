import type { Tenant } from '@tribune/tenancy';
import type { Resource } from '../authorizer';
import type { Rule, Scope, Selector } from './rule';

const DEFAULT = 'default';

/** Says whether the objects of a resource belong to a namespace, to a whole partition, or to the cluster. */
export const LEVELS: Readonly<Record<Resource, 'namespace' | 'partition' | 'cluster'>> = {
  acl: 'namespace',
  intention: 'namespace',
  key: 'namespace',
  namespace: 'namespace',
  service: 'namespace',
  session: 'namespace',
  agent: 'partition',
  mesh: 'partition',
  node: 'partition',
  peering: 'partition',
  event: 'cluster',
  keyring: 'cluster',
  operator: 'cluster',
  query: 'cluster',
};

export const selects = ({ name, isPrefix }: Selector, candidate: string): boolean =>
  isPrefix ? candidate.startsWith(name) : candidate === name;

const isExactly = (selector: Selector, name: string): boolean => !selector.isPrefix && selector.name === name;

/** Returns the tenants for which a rule holds if its policy belongs to `owner`. */
export const scopeOf = ({ partition, namespace }: Scope, owner: Tenant): Required<Scope> => ({
  partition: partition ?? { name: owner.partition, isPrefix: false },
  namespace: namespace ?? { name: owner.namespace, isPrefix: false },
});

/** Says why a policy of `owner` cannot have this rule. Whoever writes the policies of a tenant gets no permission outside of it. */
export function reachProblem(rule: Rule, owner: Tenant): string | undefined {
  const { partition, namespace } = scopeOf(rule, owner);
  const isInNamespace = owner.namespace !== DEFAULT;
  if ((isInNamespace || owner.partition !== DEFAULT) && !isExactly(partition, owner.partition))
    return 'only a policy in the default namespace of the default partition can have rules for other partitions';
  if (isInNamespace && !isExactly(namespace, owner.namespace))
    return 'only a policy in a default namespace can have rules for other namespaces';
  const level = LEVELS[rule.resource];
  if (level !== 'namespace' && (isInNamespace || rule.namespace)) return problemInNamespace(rule);
  if (level === 'cluster' && !isExactly(partition, DEFAULT))
    return `${rule.resource} rules are allowed only in the default partition`;
  return undefined;
}

function problemInNamespace({ resource, access }: Rule): string | undefined {
  if (resource !== 'node') return `${resource} rules are not allowed in a namespace`;
  return access === 'write' ? 'nodes can only be read in a namespace' : undefined;
}
