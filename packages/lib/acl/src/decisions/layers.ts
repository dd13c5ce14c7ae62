import { DEFAULT_NAME, DEFAULT_TENANT, type Tenant } from '@tribune/tenancy';
import { groupBy } from '../rules/group-by';
import { reachProblem, scopeOf, selects } from '../rules/reach';
import type { Rule, Scope, Selector } from '../rules/rule';
import { RuleTable, type Decider, type Policy } from './rule-table';

/** The rules of one policy that have the same scope. All authorizers with that policy share it. */
export interface Section extends Required<Scope> {
  /** No other section of this process has it. */
  readonly id: number;
  /** Among the sections that hold for a tenant, those with the same order form a layer. */
  readonly order: readonly number[];
  readonly deciders: Readonly<Partial<Record<Rule['resource'], readonly Decider[]>>>;
}

/** A layer holds the rules of all policies that have the same scope. A layer decides only where those before it are silent. */
export type Layer = readonly Section[];

interface Placed extends Required<Scope> {
  readonly decider: Decider;
  /** The rule reads nodes from another namespace than `default`, to which the nodes belong. */
  readonly isFromNamespace: boolean;
}

const sections = new WeakMap<Policy, readonly Section[]>();
let lastId = 0;

/** Rules beyond the reach of their policy are dropped. */
function sectionsOf(policy: Policy): readonly Section[] {
  const known = sections.get(policy);
  if (known) return known;
  const placed = policy.rules.flatMap((rule) => place(rule, policy) ?? []);
  const groups = groupBy(placed, (one) => `${one.isFromNamespace} ${labelOf(one.partition)} ${labelOf(one.namespace)}`);
  const made = [...groups.values()].map(sectionOf);
  sections.set(policy, made);
  return made;
}

/** Returns the layers that hold for a tenant, in the order in which they decide. */
export function layersIn(tenant: Tenant, policies: readonly Policy[]): readonly Layer[] {
  const holding = policies.flatMap((policy) => sectionsOf(policy).filter((one) => holdsFor(tenant, one)));
  return [...groupBy(holding, ({ order }) => order.join()).values()].sort((a, b) => compare(a[0]!.order, b[0]!.order));
}

/** Returns the sections of all tenants, in the order in which they decide. */
export const sectionsInOrder = (policies: readonly Policy[]): readonly Section[] =>
  policies.flatMap(sectionsOf).sort((a, b) => compare(a.order, b.order));

/** Returns the rules of a policy for a tenant that no earlier layer overrides, which decide alike as one set. */
export function rulesIn(tenant: Tenant, policy: Policy): readonly Rule[] {
  const earlier: ReadonlyMap<string, RuleTable>[] = [];
  const isOpen = ({ rule }: Decider): boolean => !earlier.some((tables) => tables.get(rule.resource)?.covers(rule));
  return layersIn(tenant, [policy]).flatMap((layer) => {
    const open = layer.flatMap(({ deciders }) => Object.values(deciders).flat()).filter(isOpen);
    earlier.push(tablesByResource(open));
    const kept = new Set(open.map(({ rule }) => rule));
    return policy.rules.filter((rule) => kept.has(rule));
  });
}

const holdsFor = (tenant: Tenant, { partition, namespace }: Section): boolean =>
  selects(partition, tenant.partition) && selects(namespace, tenant.namespace);

const tablesByResource = (deciders: readonly Decider[]): ReadonlyMap<string, RuleTable> =>
  new Map([...groupBy(deciders, ({ rule }) => rule.resource)].map(([name, own]) => [name, new RuleTable(own)]));

const labelOf = ({ name, isPrefix }: Selector): string => `${isPrefix} ${name}`;

function sectionOf(group: readonly Placed[]): Section {
  const { partition, namespace } = group[0]!;
  const all = group.map(({ decider }) => decider);
  return {
    id: ++lastId,
    partition,
    namespace,
    order: orderOf(group[0]!),
    deciders: Object.fromEntries(groupBy(all, ({ rule }) => rule.resource)),
  };
}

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
