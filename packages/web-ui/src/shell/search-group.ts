import type { SearchHit } from './search-hit';
import { bestNames, isNamed } from './search-names';

export interface Group {
  readonly title: string;
  readonly hits: readonly SearchHit[];
  /** How many more there are than `hits`. */
  readonly omitted?: number;
}

/** More are no help. */
const HITS_MAX = 200;

/** Returns a group of the items whose names match, the best first. */
export function groupOf<Item>(
  title: string,
  text: string,
  items: readonly Item[],
  of: { readonly names: (item: Item) => readonly string[]; readonly hit: (item: Item) => SearchHit },
): Group {
  const best = bestNames(items, text, of.names);
  const hits = best.slice(0, HITS_MAX).map((item) => ({ ...of.hit(item), isExact: isNamed(of.names(item), text) }));
  return { title, hits, omitted: best.length - hits.length };
}

/** Leaves out empty groups, and moves exact hits to the front, with their groups. */
export const exactFirst = (groups: readonly Group[]): readonly Group[] =>
  groups
    .filter(({ hits }) => hits.length > 0)
    .map((group) => ({ ...group, hits: group.hits.toSorted(byExactness) }))
    .sort((a, b) => byExactness(a.hits[0]!, b.hits[0]!));

const byExactness = (a: SearchHit, b: SearchHit): number => Number(b.isExact ?? false) - Number(a.isExact ?? false);
