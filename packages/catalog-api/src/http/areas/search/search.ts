import type { Searched } from '@tribune/http-api';
import { systemClock } from '@tribune/platform';
import type { QueryRun } from '../../../core/queries/query-run';
import { instanceSteps, nodeSteps, serviceSteps } from './catalog-steps';
import { cursorText, type Cursor } from './cursor';
import type { Finding, Pass, Position, Step } from './finding';
import { keySteps } from './key-steps';
import type { SearchScope } from './search-scope';

interface Area {
  readonly name: string;
  readonly of: readonly Searched[];
  /** Names in a position. */
  readonly depth: number;
  readonly steps: (scope: SearchScope, after: Position, pass: Pass) => Generator<Step>;
}

const KINDS: readonly Area[] = [
  { name: 'services', of: ['services'], depth: 1, steps: serviceSteps },
  { name: 'nodes', of: ['nodes', 'metadata', 'outputs'], depth: 1, steps: nodeSteps },
  { name: 'instances', of: ['services', 'metadata', 'outputs'], depth: 2, steps: instanceSteps },
  { name: 'keys', of: ['keys', 'values'], depth: 1, steps: keySteps },
];
type Areas = readonly (Area & { readonly pass: Pass })[];

/** In the order of the results. */
const AREAS: Areas = KINDS.map((area) => ({ ...area, pass: 'all' }));
const EXACT_FIRST: Areas = [
  ...KINDS.map((area) => ({ ...area, name: `exact ${area.name}`, pass: 'exact' as const })),
  ...KINDS.map((area) => ({ ...area, pass: 'partial' as const })),
];

const areasOf = (isExactFirst: boolean): Areas => (isExactFirst ? EXACT_FIRST : AREAS);

export const cursorAreas = (isExactFirst: boolean): ReadonlyMap<string, number> =>
  new Map(areasOf(isExactFirst).map(({ name, depth }) => [name, depth]));

export interface SearchPage {
  readonly findings: readonly Finding[];
  /** '' after the last page. */
  readonly cursor: string;
}

/** A page that takes longer ends with what has been found, so that the client sees progress. Milliseconds. */
const PAGE_MS = 1_000;

export interface PageRequest {
  readonly limit: number;
  readonly cursor: Cursor | undefined;
  /** It costs a pass of its own over all rows. @default false */
  readonly isExactFirst?: boolean;
  /** @default 1000 */
  readonly pageMs?: number;
}

export async function searchPage(
  scope: SearchScope,
  { limit, cursor, isExactFirst = false, pageMs = PAGE_MS }: PageRequest,
  run: QueryRun,
): Promise<SearchPage> {
  const findings: Finding[] = [];
  const endMs = systemClock.monotonicMs() + pageMs;
  const areas = areasOf(isExactFirst);
  const first = cursor ? areas.findIndex(({ name }) => name === cursor.area) : 0;
  for (const [place, { name, of, steps, pass }] of areas.slice(first).entries()) {
    if (!scope.covers(...of)) continue;
    let next = '';
    await run.through(steps(scope, place === 0 && cursor ? cursor.position : [], pass), (visited) => {
      if (!visited) return true;
      if (visited.finding) findings.push(visited.finding);
      if (findings.length < limit && systemClock.monotonicMs() < endMs) return true;
      next = cursorText({ area: name, position: visited.at });
      return false;
    });
    if (next !== '') return { findings, cursor: next };
  }
  return { findings, cursor: '' };
}
