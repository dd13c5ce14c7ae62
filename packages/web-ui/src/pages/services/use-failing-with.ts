import { useSignal, type ReadonlySignal } from '@preact/signals';
import { useEffect, useLayoutEffect, useState } from 'preact/hooks';
import { useAnswer } from '../../live/answers';
import type { FailingWith } from './service-filter';

const PAUSE_MS = 200;
const EVERY_MS = 10_000;
/** Shorter texts are in almost every output; the server refuses longer ones. */
const [LENGTH_MIN, LENGTH_MAX] = [3, 128];
const RESULTS_MAX = 1_000;

/** Asks the servers where failing checks report a text. The row of a service has only the output of its worst check. */
export function useFailingWith(text: string): ReadonlySignal<FailingWith | undefined> {
  const [asked, setAsked] = useState(text);
  useEffect(() => {
    const timer = setTimeout(() => setAsked(text), PAUSE_MS);
    return () => clearTimeout(timer);
  }, [text]);
  const isAsked = asked === text && text.length >= LENGTH_MIN && text.length <= LENGTH_MAX;
  const query = { q: asked, in: 'outputs', failing: true, limit: RESULTS_MAX } as const;
  const results = useAnswer('GET /v1/search', isAsked ? query : undefined, { everyMs: EVERY_MS }).value.data?.Results;
  const found = useSignal<FailingWith | undefined>(undefined);
  useLayoutEffect(() => {
    found.value = results && {
      services: new Set(results.flatMap(({ Service }) => Service ?? [])),
      nodes: new Set(results.flatMap(({ Kind, Node = '' }) => (Kind === 'node' ? Node : []))),
    };
  }, [results]);
  return found;
}
