import { flagWordsOf, type KindOfFlag } from '@tribune/formats/go-flags';
import { agentFields, leavesOf, type GivenAgent, type PathedLeaf } from '../schema/agent-fields';
import { combine } from '../schema/combine';
import type { Problem } from '../schema/problem';

/** The parsed command line. */
export interface Flags {
  readonly isDev: boolean;
  /** `-config-file` and `-config-dir`, in the order given. */
  readonly paths: readonly string[];
  readonly format: string;
  readonly hcl: readonly string[];
  /** Lists go before the files (so that they come first), single values after them (so that they win), as in Consul. */
  readonly lists: GivenAgent;
  readonly values: GivenAgent;
  readonly problems: readonly Problem[];
}

const SPECIAL = ['dev', 'config-file', 'config-dir', 'config-format', 'hcl'] as const;
type SpecialFlag = (typeof SPECIAL)[number];

interface Occurrence {
  readonly name: string;
  readonly text: string;
}

/** Reads `-flag value`, `-flag=value` and `-switch`, with one dash or two. Reports every problem. */
export function parseFlags(argv: readonly string[]): Flags {
  const byName = new Map(
    leavesOf(agentFields).flatMap((one) => (one.leaf.flag ? [[one.leaf.flag, one] as const] : [])),
  );
  const isSwitch = (name: string): boolean => name === 'dev' || byName.get(name)?.leaf.expects === 'true or false';
  const isKnown = (name: string): boolean => byName.has(name) || SPECIAL.includes(name as SpecialFlag);
  const { occurrences, problems } = split(argv, (name) =>
    isSwitch(name) ? 'switch' : isKnown(name) ? 'value' : undefined,
  );
  const all = (name: SpecialFlag): string[] => occurrences.filter((one) => one.name === name).map((one) => one.text);
  const isOn = (name: SpecialFlag): boolean => all(name).at(-1) === 'true';
  const { lists, values } = readLeaves(occurrences, byName, problems);
  return {
    isDev: isOn('dev'),
    paths: occurrences.filter(({ name }) => name === 'config-file' || name === 'config-dir').map((one) => one.text),
    format: all('config-format').at(-1) ?? '',
    hcl: all('hcl'),
    lists,
    values,
    problems,
  };
}

function split(argv: readonly string[], kindOf: KindOfFlag) {
  const occurrences: Occurrence[] = [];
  const problems: Problem[] = [];
  const extra: string[] = [];
  for (const word of flagWordsOf(argv, kindOf)) {
    if ('problem' in word) problems.push({ key: '', source: 'error parsing flags', message: word.problem });
    else if ('argumentAt' in word) extra.push(argv[word.argumentAt]!);
    else occurrences.push({ name: word.name, text: word.value });
  }
  if (extra.length > 0)
    problems.unshift({ key: '', source: '', message: `Unexpected extra arguments: [${extra.join(' ')}]` });
  return { occurrences, problems };
}

function readLeaves(occurrences: readonly Occurrence[], byName: ReadonlyMap<string, PathedLeaf>, problems: Problem[]) {
  let lists: GivenAgent = {};
  let values: GivenAgent = {};
  for (const { name, text } of occurrences) {
    const pathed = byName.get(name);
    if (!pathed) continue;
    const reading = pathed.leaf.readText!(text);
    if ('problem' in reading)
      problems.push({ key: pathed.path.join('.'), source: `-${name}`, message: reading.problem });
    else {
      const tree = treeOf(pathed.path, reading.value);
      if (pathed.leaf.merge === 'append') lists = combine(lists, tree, agentFields);
      else values = combine(values, tree, agentFields);
    }
  }
  return { lists, values };
}

const treeOf = (path: readonly string[], value: unknown): GivenAgent =>
  [...path].reverse().reduce<unknown>((inner, key) => ({ [key]: inner }), value) as GivenAgent;
