import type { Resource } from '../authorizer';
import { groupBy } from '../rules/group-by';
import { RuleTable, type Decider, type Policy } from './rule-table';

export type RuleTables = Readonly<Record<Resource, RuleTable>>;

/** Agents cache thousands of tokens, and most of them have rules for only a few resources. */
const NO_RULES = new RuleTable([]);

/** The rules of all policies by resource. */
export function tablesOf(policies: readonly Policy[]): RuleTables {
  const deciders = groupBy(decidersOf(policies), ({ rule }) => rule.resource);
  const table = (resource: Decider['rule']['resource']): RuleTable =>
    deciders.has(resource) ? new RuleTable(deciders.get(resource)!) : NO_RULES;
  const operator = table('operator');
  const service = table('service');
  return {
    acl: table('acl'),
    agent: table('agent'),
    event: table('event'),
    intention: new RuleTable(intentionsOf(service, deciders.get('service') ?? [])),
    key: table('key'),
    keyring: table('keyring'),
    // Without rules of their own, mesh and peering follow the rule for the operator.
    mesh: orElse(table('mesh'), operator),
    namespace: orElse(table('namespace'), operator),
    node: table('node'),
    operator,
    peering: orElse(table('peering'), operator),
    query: table('query'),
    service,
    session: table('session'),
  };
}

/** By the id of the policy, so that the same one explains a decision whatever the order. */
function* decidersOf(policies: readonly Policy[]): Iterable<Decider> {
  for (const policy of [...policies].sort((a, b) => (a.id < b.id ? -1 : 1))) {
    for (const rule of policy.rules) yield { rule, policy, access: rule.access };
  }
}

const orElse = (table: RuleTable, other: RuleTable): RuleTable => (table.isEmpty ? other : table);

/** Where rules say nothing about intentions, whoever may read or write a service may read its intentions. */
function* intentionsOf(services: RuleTable, all: readonly Decider[]): Iterable<Decider> {
  const stated = new RuleTable(all.flatMap(statedIntentions));
  yield* stated.deciders();
  for (const decider of services.deciders()) {
    if (!stated.has(decider.rule)) yield decider.access === 'write' ? { ...decider, access: 'read' } : decider;
  }
}

function statedIntentions({ rule, policy }: Decider): Decider[] {
  return rule.intentions === undefined ? [] : [{ rule, policy, access: rule.intentions }];
}
