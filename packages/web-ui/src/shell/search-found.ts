import { allNamespaces, useAllServices } from '../live/all-services';
import { useAnswer } from '../live/answers';
import { usePaused } from '../parts/use-paused';
import type { Group } from './search-group';
import { foundGroups } from './search-groups';
import { useObjectGroups } from './search-objects';

/** Of the server. */
const RESULTS = 100;
const NOT_OUTPUTS = 'keys,values,services,nodes,metadata';
const OPTIONS = { everyMs: 60_000 };

interface Findings {
  readonly groups: readonly Group[];
  /** All requests for this text have been answered, or have failed. */
  readonly isSettled: boolean;
  /** Says why there can be more than was found; '' if there is no more. */
  readonly gap: string;
}

/** Names at once, from what this tab knows; then what the server finds. */
export function useFindings(text: string): Findings {
  const asked = usePaused(text);
  const query = asked === '' ? undefined : { q: asked, limit: RESULTS, ...allNamespaces() };
  const answers = [
    useAnswer('GET /v1/search', query && { ...query, in: NOT_OUTPUTS, words: true }, OPTIONS).value,
    // Outputs have a request of their own: in a mass failure they would fill the page of results.
    useAnswer('GET /v1/search', query && { ...query, in: 'outputs' }, OPTIONS).value,
  ];
  const services = useAllServices();
  const objects = useObjectGroups(asked);
  if (text === '' || asked !== text)
    return { groups: foundGroups(text, services.rows, [], []), isSettled: text === '', gap: '' };
  const results = answers.flatMap(({ data }) => data?.Results ?? []);
  const groups = foundGroups(text, services.rows, results, objects.groups);
  const problem = answers.find((one) => one.problem)?.problem ?? services.problem ?? objects.problem;
  const isCut = answers.some(({ data }) => data?.Cursor) || groups.some(({ omitted }) => omitted);
  const isAnswered = answers.every(({ data }) => data) && services.isReady && objects.isReady;
  return {
    groups,
    isSettled: isAnswered || problem !== undefined,
    gap: problem ? `The search is incomplete: ${problem.message}` : isCut ? CUT : '',
  };
}

const CUT = 'These are only the first matches. Type more to narrow the search.';
