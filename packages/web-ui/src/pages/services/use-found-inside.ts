import { useSignal, type ReadonlySignal } from '@preact/signals';
import { useLayoutEffect } from 'preact/hooks';
import { useAnswer } from '../../live/answers';
import { nodes } from '../../live/tables';
import { usePaused } from '../../parts/use-paused';
import type { FoundInside } from './service-filter';

const EVERY_MS = 10_000;
/** Shorter texts are in almost every output; the server refuses longer ones. */
const [LENGTH_MIN, LENGTH_MAX] = [3, 128];
const RESULTS_MAX = 1_000;

interface Search {
  readonly found: ReadonlySignal<FoundInside | undefined>;
  /** Says why there can be more; '' if there is no more. */
  readonly gap: string;
}

/** Asks the servers for what the row of a service lacks: the IDs and addresses of its instances, and the output of all failing checks. */
export function useFoundInside(text: string): Search {
  const isAsked = usePaused(text) === text && text.length >= LENGTH_MIN && text.length <= LENGTH_MAX;
  const query = { q: text, in: 'services,outputs', failing: true, words: true, limit: RESULTS_MAX } as const;
  const { data, problem } = useAnswer('GET /v1/search', isAsked ? query : undefined, { everyMs: EVERY_MS }).value;
  const found = useSignal<FoundInside | undefined>(undefined);
  useLayoutEffect(() => {
    found.value = data && {
      services: new Set(data.Results.flatMap(({ Service }) => Service ?? [])),
      nodes: new Set([
        ...data.Results.flatMap(({ Kind, Node = '' }) => (Kind === 'node' ? Node : [])),
        // An instance without an address has that of its node.
        ...nodes.all().flatMap(({ Node, Address }) => (Address === text ? Node : [])),
      ]),
    };
  }, [data]);
  if (problem) return { found, gap: `Instances and check outputs could not be searched: ${problem.message}` };
  return { found, gap: data?.Cursor ? 'More services may match by an instance or a check. Type more to see all.' : '' };
}
