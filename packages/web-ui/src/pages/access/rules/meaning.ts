import type { PolicyRules, Rule } from '../../../../../lib/acl/src/rules/rule';

/** A rule as a sentence. */
export interface Meaning {
  readonly rule: Rule;
  readonly isAllowed: boolean;
  readonly text: string;
}

type Resource = Rule['resource'];

/** One of them, several and all, in the order of the sentences. */
const NAMED: Partial<Readonly<Record<Resource, readonly [one: string, several: string, all?: string]>>> = {
  service: ['service', 'services'],
  node: ['node', 'nodes'],
  key: ['key', 'keys'],
  session: ['sessions of the node', 'sessions of nodes', 'sessions of all nodes'],
  agent: ['agent', 'agents'],
  event: ['user event', 'user events'],
  query: ['prepared query', 'prepared queries'],
};

/** What has one rule for everything. */
const WHOLE: Partial<Readonly<Record<Resource, string>>> = {
  operator: 'servers, Raft and autopilot',
  acl: 'tokens, policies and roles',
  keyring: 'gossip keys',
  mesh: 'the configuration of the mesh',
  peering: 'peers',
  namespace: 'the settings of the namespace',
};

const ORDER = [...Object.keys(NAMED), ...Object.keys(WHOLE)];
const VERBS = { deny: 'No access to', read: 'Read', list: 'Read and list', write: 'Read and write' } as const;
/** Of several rules for the same names, the first of these decides. */
const STRICTEST = ['deny', 'write', 'list', 'read'] as const;

function subjectOf({ resource, isPrefix, name }: Rule): string {
  const whole = WHOLE[resource];
  if (whole !== undefined) return whole;
  const [one, several, all = `all ${several}`] = NAMED[resource]!;
  if (!isPrefix) return `the ${one} ${name}`;
  if (name === '') return all;
  return resource === 'key' && name.endsWith('/') ? `keys under ${name}` : `${several} that begin with ${name}`;
}

function blockText(kind: 'namespace' | 'partition', rule: Rule): string {
  const selector = rule[kind];
  if (!selector) return '';
  if (!selector.isPrefix) return ` in the ${kind} ${selector.name}`;
  return selector.name === '' ? ` in all ${kind}s` : ` in ${kind}s that begin with ${selector.name}`;
}

function sentencesOf(rule: Rule): readonly Meaning[] {
  const subject = subjectOf(rule) + blockText('namespace', rule) + blockText('partition', rule);
  const own = { rule, isAllowed: rule.access !== 'deny', text: `${VERBS[rule.access]} ${subject}` };
  if (rule.intentions === undefined) return [own];
  const text = `${VERBS[rule.intentions]} intentions for ${subject}`;
  return [own, { rule, isAllowed: rule.intentions !== 'deny', text }];
}

const namesOf = ({ resource, isPrefix, name, namespace, partition }: Rule): string =>
  JSON.stringify([resource, isPrefix, name, namespace, partition]);

/** Of rules for the same names, only the one that decides. */
function deciding(rules: PolicyRules): readonly Rule[] {
  const byNames = new Map<string, Rule>();
  for (const rule of rules) {
    const other = byNames.get(namesOf(rule));
    if (!other || STRICTEST.indexOf(rule.access) < STRICTEST.indexOf(other.access)) byNames.set(namesOf(rule), rule);
  }
  return [...byNames.values()];
}

/** What rules of one or several policies allow together. */
export const meaningsOf = (rules: PolicyRules): readonly Meaning[] =>
  deciding(rules)
    .toSorted(
      (a, b) =>
        ORDER.indexOf(a.resource) - ORDER.indexOf(b.resource) || (a.name < b.name ? -1 : Number(a.name > b.name)),
    )
    .flatMap(sentencesOf);

/** How many of these names each rule decides about: a rule for the name itself, or that with the longest prefix. */
export function decidedBy(
  rules: readonly Rule[],
  resource: Resource,
  names: readonly string[],
): ReadonlyMap<Rule, number> {
  const own = rules.filter((rule) => rule.resource === resource && !rule.namespace && !rule.partition);
  const counts = new Map<Rule, number>();
  for (const name of names) {
    const rule =
      own.find((one) => !one.isPrefix && one.name === name) ??
      own
        .filter((one) => one.isPrefix && name.startsWith(one.name))
        .reduce<Rule | undefined>((best, one) => (best && best.name.length >= one.name.length ? best : one), undefined);
    if (rule) counts.set(rule, (counts.get(rule) ?? 0) + 1);
  }
  return counts;
}
