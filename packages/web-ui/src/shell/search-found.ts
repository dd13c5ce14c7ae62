import { allNamespaces, useAllServices } from '../live/all-services';
import { usePaused } from '../parts/use-paused';
import type { Group } from './search-group';
import { foundGroups } from './search-groups';
import { useObjectGroups } from './search-objects';
import { useSearchPages } from './search-pages';

const NOT_OUTPUTS = 'keys,values,services,nodes,metadata';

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
  const query = asked === '' ? undefined : { q: asked, ...allNamespaces() };
  const answers = [
    useSearchPages(query && { ...query, in: NOT_OUTPUTS, words: true, 'exact-first': true }),
    // Outputs have a request of their own: in a mass failure they would fill the page of results.
    useSearchPages(query && { ...query, in: 'outputs' }),
  ];
  const services = useAllServices();
  const objects = useObjectGroups(asked);
  if (text === '' || asked !== text)
    return { groups: foundGroups(text, services.rows, [], []), isSettled: text === '', gap: '' };
  const results = answers.flatMap((one) => one.results);
  const groups = foundGroups(text, services.rows, results, objects.groups);
  const problem = answers.find((one) => one.problem)?.problem ?? services.problem ?? objects.problem;
  const isCut = answers.some((one) => one.isCut) || groups.some(({ omitted }) => omitted);
  const isAnswered = [...answers, services, objects].every(({ isReady }) => isReady);
  return {
    groups,
    isSettled: isAnswered || problem !== undefined,
    gap: problem ? `The search is incomplete: ${problem.message}` : isCut ? CUT : '',
  };
}

const CUT = 'These are only the first matches. Type more to narrow the search.';
