import { seededRandom, type Random } from '@tribune/platform';
import { consistent, SWITCHES, type Switch } from '../variation/switches';
import { SEARCHES, type SearchName } from './searches';

export interface PlannedRun {
  readonly search: SearchName;
  readonly seed: number;
  readonly switches: readonly Switch[];
  readonly faults: readonly string[];
}

type Shape = Omit<PlannedRun, 'seed'>;

const SEARCH_NAMES = Object.keys(SEARCHES) as SearchName[];
/** The planner takes the best of this many candidates for each run. */
const CANDIDATES = 40;
const SEEDS_PER_ROUND = 1_000;

const valueOf = (one: Switch, isOn: boolean): string => `${isOn ? 'with' : 'without'} ${one}`;
const valuesOf = (switches: readonly Switch[]): string[] => SWITCHES.map((one) => valueOf(one, switches.includes(one)));
const pairOf = (search: SearchName, kind: string, value: string): string => `${kind} (${search}) ${value}`;
const kindsOf = (search: SearchName): string[] => SEARCHES[search].groups.flatMap<string>(({ kinds }) => kinds);

/** Returns the pairs that a run covers: those of two switches' values, and those of a kind of fault and a switch's value. */
export function pairsOf({ search, switches, faults }: Shape): string[] {
  const values = valuesOf(switches);
  return values.flatMap((value, at) => [
    ...values.slice(at + 1).map((other) => `${value}, ${other}`),
    ...faults.map((kind) => pairOf(search, kind, value)),
  ]);
}

/** Returns all possible pairs. None of them needs more than two switches. */
export function allPairs(): Set<string> {
  const choices = SWITCHES.flatMap((one) => SWITCHES.map((other) => consistent([one, other])));
  const shapes = SEARCH_NAMES.flatMap((search) =>
    choices.map((switches) => ({
      search,
      switches,
      faults: kindsOf(search).filter((kind) => SEARCHES[search].isPossible(kind, switches)),
    })),
  );
  return new Set(shapes.flatMap(pairsOf));
}

/** Adds the run that covers the most missing pairs, until none is missing. The searches take turns. */
export function planRound(seed: number): PlannedRun[] {
  const [random, missing] = [seededRandom(seed), allPairs()];
  const runs: PlannedRun[] = [];
  for (let turn = 0; missing.size > 0; turn++) {
    const search = SEARCH_NAMES[turn % SEARCH_NAMES.length]!;
    const candidates = Array.from({ length: CANDIDATES }, () => candidateOf(search, missing, random));
    const [best] = mostUseful(
      candidates.filter(({ faults }) => faults.length > 0),
      pairsOf,
      missing,
    );
    if (!best || !pairsOf(best).some((pair) => missing.has(pair))) continue;
    for (const pair of pairsOf(best)) missing.delete(pair);
    runs.push({ ...best, seed: seed * SEEDS_PER_ROUND + runs.length });
  }
  return runs;
}

/** Chooses the values that one kind of fault still lacks, and then the faults that gain the most from them. */
function candidateOf(search: SearchName, missing: ReadonlySet<string>, random: Random): Shape {
  const { groups, isPossible } = SEARCHES[search];
  const lead = kindsOf(search)[random.integer(kindsOf(search).length)]!;
  const lacks = (one: Switch, isOn: boolean): boolean => missing.has(pairOf(search, lead, valueOf(one, isOn)));
  const switches = consistent(
    SWITCHES.filter((one) => (lacks(one, true) === lacks(one, false) ? random.next() < 0.5 : lacks(one, true))),
  );
  const pairsWith = (kind: string): string[] => valuesOf(switches).map((value) => pairOf(search, kind, value));
  const faults = groups.flatMap(({ kinds, perRun }) => {
    const possible = shuffled<string>(kinds, random).filter((kind) => isPossible(kind, switches));
    return mostUseful(possible, pairsWith, missing).slice(0, perRun);
  });
  return { search, switches, faults };
}

const mostUseful = <T>(choices: readonly T[], pairs: (one: T) => string[], missing: ReadonlySet<string>): T[] =>
  descending(choices, (one) => pairs(one).filter((pair) => missing.has(pair)).length);

const shuffled = <T>(choices: readonly T[], random: Random): T[] => descending(choices, () => random.next());

const descending = <T>(choices: readonly T[], rankOf: (one: T) => number): T[] =>
  choices
    .map((one) => ({ one, rank: rankOf(one) }))
    .sort((a, b) => b.rank - a.rank)
    .map(({ one }) => one);
