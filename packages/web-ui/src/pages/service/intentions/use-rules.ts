import { useMemo } from 'preact/hooks';
import { useAnswer, type Answer } from '../../../live/answers';
import { tenant } from '../../../shell/router';
import { ruleSeenFrom, type Rule } from './rule';

type Side = 'source' | 'destination';

/** Intentions that are about a service on one side, in the order of their precedence. */
export function useMatching(service: string, by: Side): Answer<readonly Rule[]> {
  const answer = useAnswer('GET /v1/connect/intentions/match', { by, name: service }).value;
  return useMemo(() => {
    const rules = answer.data && (answer.data[service] ?? []);
    return { ...answer, data: rules?.map((rule) => ruleSeenFrom(tenant.value, rule)) };
  }, [answer]);
}

/** The same, but undefined only while they are loading. */
export function useKnownRules(service: string, by: Side): readonly Rule[] | undefined {
  const { data, problem } = useMatching(service, by);
  return data ?? (problem && []);
}

/** Whether a service may connect. False also where it depends on the request. */
export const useCheck = (source: string, destination: string): Answer<{ readonly Allowed: boolean }> =>
  useAnswer('GET /v1/connect/intentions/check', { source, destination }).value;
