import { seededRandom, type Random } from '@tribune/platform';
import { consistent, SWITCHES, type Switch } from '../variation/switches';
import { FAMILIES, type Family, type SearchName } from './searches';

export interface PlannedRun {
  readonly search: SearchName;
  readonly seed: number;
  readonly switches: readonly Switch[];
  readonly faults: readonly string[];
}

type Shape = Omit<PlannedRun, 'seed'>;

/** A run without faults has the best of this many choices of switches. */
const CANDIDATES = 200;
const SEEDS_PER_ROUND = 1_000;

/** Such a switch loses much of its effect beside these others, so it does not count as paired with the faults of that run. */
const WEAKENED_BY: Partial<Record<Switch, readonly Switch[]>> = {
  // The sizes that all agents must agree on keep their defaults beside an older release.
  'small-sizes': ['upgrade'],
  'short-ttls': ['no-acls'],
  'down-deny': ['no-acls'],
  snapshots: ['no-acls'],
};

/** Returns the pairs that a run covers: those of two switches' values, and those of a kind of fault and a switch's value. */
export function pairsOf({ search, switches, faults }: Shape): string[] {
  const has = (one: Switch): boolean => switches.includes(one);
  const valueOf = (one: Switch): string => `${has(one) ? 'with' : 'without'} ${one}`;
  return SWITCHES.flatMap((one, at) => [
    ...SWITCHES.slice(at + 1).map((other) => `${valueOf(one)}, ${valueOf(other)}`),
    ...(has(one) && WEAKENED_BY[one]?.some(has) ? [] : faults.map((kind) => `${kind} (${search}) ${valueOf(one)}`)),
  ]);
}

const switchesWhere = (isOn: (one: Switch) => boolean, fixed: Family['fixed'] = {}): Switch[] =>
  consistent(SWITCHES.filter((one) => fixed[one] ?? isOn(one)));

/** No pair needs more than two switches. */
function possiblePairs({ search, fixed }: Family, faults: readonly string[]): Set<string> {
  const choices = SWITCHES.flatMap((a) => SWITCHES.map((b) => switchesWhere((one) => one === a || one === b, fixed)));
  return new Set(choices.flatMap((switches) => pairsOf({ search, switches, faults })));
}

export const allPairs = (): Set<string> =>
  new Set(FAMILIES.flatMap((family) => [...possiblePairs(family, family.lists.flat())]));

/** Each kind of fault happens in two runs with opposite switches. Short runs without faults then add the missing pairs of switches. */
export function planRound(seed: number): PlannedRun[] {
  const [random, all] = [seededRandom(seed), [...allPairs()]];
  const runs = FAMILIES.flatMap((family) => {
    const endings = shuffled(family.endings ?? [], random);
    const twins = partsOf(family, random).flatMap((part) => twinsOf(family, part, random));
    return twins.map((run, at): Shape => ({ ...run, faults: [...run.faults, ...endings.slice(at, at + 1)] }));
  });
  for (let missing = uncovered(all, runs); missing.length > 0; missing = uncovered(missing, runs)) {
    const candidates = Array.from({ length: CANDIDATES }, (): Shape => ({
      search: 'discovery',
      switches: switchesWhere(() => random.next() < 0.5),
      faults: [],
    }));
    runs.push(descending(candidates, (one) => -uncovered(missing, [one]).length)[0]!);
  }
  return runs.map((run, at) => ({ ...run, seed: seed * SEEDS_PER_ROUND + at }));
}

export function uncovered(pairs: Iterable<string>, runs: readonly Shape[]): string[] {
  const covered = new Set(runs.flatMap(pairsOf));
  return [...pairs].filter((pair) => !covered.has(pair));
}

function partsOf({ lists, parts }: Family, random: Random): string[][] {
  const kinds = lists.flatMap((list) => shuffled(list, random));
  return Array.from({ length: parts }, (_, part) => kinds.filter((_kind, at) => at % parts === part));
}

function twinsOf(family: Family, faults: readonly string[], random: Random): Shape[] {
  const wanted = [...possiblePairs(family, faults)].filter((pair) => !pair.startsWith('with'));
  for (;;) {
    const half = SWITCHES.filter(() => random.next() < 0.5);
    const twins = [true, false].map((isOn) => ({
      search: family.search,
      switches: switchesWhere((one) => half.includes(one) === isOn, family.fixed),
      faults: shuffled(faults, random),
    }));
    if (uncovered(wanted, twins).length === 0) return twins;
  }
}

const shuffled = <T>(choices: readonly T[], random: Random): T[] => descending(choices, () => random.next());

const descending = <T>(choices: readonly T[], rankOf: (one: T) => number): T[] =>
  choices
    .map((one) => ({ one, rank: rankOf(one) }))
    .sort((a, b) => b.rank - a.rank)
    .map(({ one }) => one);
