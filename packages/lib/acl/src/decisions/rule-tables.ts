import { declareSize, WeakCache } from '@tribune/platform';
import type { Resource } from '../authorizer';
import { CombinedRules } from './combined-rules';
import type { Layer, Section } from './layers';
import { RuleTable, type Decider } from './rule-table';

/** A section with more rules for a resource is never copied for a single token. Shorter ones are merged, which makes decisions faster. */
const SHORT_RULES_MAX = declareSize({ name: 'acl.mergedRules', default: 16, min: 1 });
/** So many long sections of a layer have a table each. The others have one together, so a decision searches few tables. */
const SEPARATE_MAX = declareSize({ name: 'acl.separateTables', default: 4, min: 1 });

/** Agents cache thousands of tokens, and most of them have rules for only a few resources. */
const NO_RULES = new CombinedRules([]);
const FOLLOW_OPERATOR: ReadonlySet<Resource> = new Set<Resource>(['mesh', 'namespace', 'peering']);

const sharedTables = new WeakCache<RuleTable>();

/** Returns the rules of all layers for one resource. Without rules of their own, some resources follow the rule for the operator. */
export function rulesFor(resource: Resource, layers: readonly Layer[]): CombinedRules {
  const tables = layers.map((layer) => tablesOf(resource, layer)).filter((some) => some.length > 0);
  if (tables.length > 0) return new CombinedRules(tables);
  return FOLLOW_OPERATOR.has(resource) ? rulesFor('operator', layers) : NO_RULES;
}

function tablesOf(resource: Resource, layer: Layer): readonly RuleTable[] {
  const count = (section: Section): number => decidersOf(resource, section).length;
  const isLong = (section: Section): boolean => SHORT_RULES_MAX.isExceededBy(count(section));
  const long = layer.filter(isLong).sort((a, b) => count(b) - count(a));
  const separate = long.splice(0, SEPARATE_MAX.limit(long.length));
  const shared = [...separate.map((one) => [one]), ...(long.length > 0 ? [long] : [])];
  const tables = shared.map((some) => sharedTable(resource, some));
  const short = layer.filter((one) => count(one) > 0 && !isLong(one));
  return short.length > 0 ? [...tables, tableOf(resource, short)] : tables;
}

const sharedTable = (resource: Resource, sections: readonly Section[]): RuleTable =>
  sharedTables.obtain(`${resource} ${sections.map(({ id }) => id).join()}`, () => tableOf(resource, sections));

function tableOf(resource: Resource, sections: readonly Section[]): RuleTable {
  const deciders = sections.flatMap((section) => decidersOf(resource, section));
  return new RuleTable(resource === 'intention' ? deciders.map(forIntentions) : deciders);
}

const decidersOf = (resource: Resource, { deciders }: Section): readonly Decider[] =>
  deciders[resource === 'intention' ? 'service' : resource] ?? [];

/** Where rules say nothing about intentions, whoever may read or write a service may read its intentions. */
function forIntentions(decider: Decider): Decider {
  const { intentions } = decider.rule;
  if (intentions !== undefined) return { ...decider, access: intentions, isStated: true };
  return decider.access === 'write' ? { ...decider, access: 'read' } : decider;
}
