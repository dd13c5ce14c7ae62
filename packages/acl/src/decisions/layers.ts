import { DEFAULT_NAME, DEFAULT_TENANT, type Tenant } from '@tribune/tenancy';
import { groupBy } from '../rules/group-by';
import { reachProblem, scopeOf, selects } from '../rules/reach';
import type { Rule, Scope, Selector } from '../rules/rule';
import { RuleTable, type Decider, type Policy } from './rule-table';

/** A layer holds the rules of all policies that have the same scope. A layer decides only where those before it are silent. */
export interface Layer extends Required<Scope> {
  /** Its position among the layers of an authorizer. */
  readonly rank: number;
  readonly deciders: readonly Decider[];
}

interface Placed extends Required<Scope> {
  readonly decider: Decider;
  /** The rule reads nodes from another namespace than `default`, to which the nodes belong. */
  readonly isFromNamespace: boolean;
}

/** Returns the layers in the order in which they decide. Rules beyond the reach of their policy are dropped. */
export function layersOf(policies: readonly Policy[]): readonly Layer[] {
  const placed = policies.flatMap((policy) => policy.rules.flatMap((rule) => place(rule, policy) ?? []));
  const groups = groupBy(placed, (one) => `${orderOf(one).join()} ${one.partition.name} ${one.namespace.name}`);
  return [...groups.values()]
    .sort((a, b) => compare(orderOf(a[0]!), orderOf(b[0]!)))
    .map((group, rank) => {
      const { partition, namespace } = group[0]!;
      return { rank, partition, namespace, deciders: group.map(({ decider }) => decider) };
    });
}

export const holdsFor = (tenant: Tenant, { partition, namespace }: Layer): boolean =>
  selects(partition, tenant.partition) && selects(namespace, tenant.namespace);

/** Returns the policies with only those rules that no earlier layer overrides, so that they decide as one set. */
export function flattened(layers: readonly Layer[]): readonly Policy[] {
  const earlier: ReadonlyMap<string, RuleTable>[] = [];
  const isOpen = ({ rule }: Decider): boolean => !earlier.some((tables) => tables.get(rule.resource)?.covers(rule));
  const kept = layers.flatMap(({ deciders }, at) => {
    const open = deciders.filter(isOpen);
    if (at < layers.length - 1) earlier.push(tablesByResource(open));
    return open;
  });
  return [...groupBy(kept, ({ policy }) => policy)].map(([policy, own]) => ({
    ...policy,
    rules: own.map(({ rule }) => rule),
  }));
}

/** Returns the policies with the rules that decide in one tenant. */
export const policiesIn = (tenant: Tenant, policies: readonly Policy[]): readonly Policy[] =>
  flattened(layersOf(policies).filter((layer) => holdsFor(tenant, layer)));

const tablesByResource = (deciders: readonly Decider[]): ReadonlyMap<string, RuleTable> =>
  new Map([...groupBy(deciders, ({ rule }) => rule.resource)].map(([name, own]) => [name, new RuleTable(own)]));

function place(rule: Rule, policy: Policy): Placed | undefined {
  const { tenant = DEFAULT_TENANT } = policy;
  if (reachProblem(rule, tenant) !== undefined) return undefined;
  const { partition, namespace } = scopeOf(rule, tenant);
  const isFromNamespace = rule.resource === 'node' && !selects(namespace, DEFAULT_NAME);
  return {
    partition,
    namespace: isFromNamespace ? { name: DEFAULT_NAME, isPrefix: false } : namespace,
    isFromNamespace,
    decider: { rule, policy, access: rule.access },
  };
}

/** A token's own rules come before the defaults of its namespace, an exact block before prefixes, and a longer prefix before a shorter one. */
const orderOf = ({ decider, isFromNamespace, partition, namespace }: Placed): readonly number[] => [
  Number(decider.policy.isDefault ?? false),
  Number(isFromNamespace),
  breadthOf(partition),
  breadthOf(namespace),
];

const breadthOf = ({ name, isPrefix }: Selector): number => (isPrefix ? -name.length : Number.MIN_SAFE_INTEGER);

const compare = (a: readonly number[], b: readonly number[]): number =>
  a.map((value, at) => value - b[at]!).find((difference) => difference !== 0) ?? 0;
