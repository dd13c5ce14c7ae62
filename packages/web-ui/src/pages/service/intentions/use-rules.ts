import { useComputed, type ReadonlySignal } from '@preact/signals';
import { useAnswer, type Answer } from '../../../live/answers';
import { tenant } from '../../../shell/router';
import { ruleSeenFrom, type Rule } from './rule';

/** Intentions that are about a service, on either side, in the order of their precedence. Undefined until they are known. */
export function useKnownRules(
  service: string,
  by: 'source' | 'destination',
): ReadonlySignal<readonly Rule[] | undefined> {
  const answer = useAnswer('GET /v1/connect/intentions/match', { by, name: service });
  return useComputed(() => {
    const { data, problem } = answer.value;
    return data || problem ? (data?.[service] ?? []).map((rule) => ruleSeenFrom(tenant.value, rule)) : undefined;
  });
}

export const useRules = (service: string, by: 'source' | 'destination'): readonly Rule[] =>
  useKnownRules(service, by).value ?? [];

/** Whether services without a rule of their own may connect. */
export const useDefault = (service: string): ReadonlySignal<Answer<{ readonly Allowed: boolean }>> =>
  useAnswer('GET /v1/connect/intentions/check', { source: '*', destination: service });
