import { useAnswer } from '../../../live/answers';
import { useKnownRules } from '../intentions/use-rules';
import type { ConfigEntry } from './entry';

/** The entries of a service by kind. Undefined until all are known; those that the token may not read are missing. */
export function useEntries(service: string): ReadonlyMap<string, ConfigEntry> | undefined {
  const filter = `Name == ${JSON.stringify(service)}`;
  const lists = [
    useAnswer('GET /v1/config/{kind}', { kind: 'service-defaults', filter }),
    // Only the first kind has a filter. Few services have the others.
    useAnswer('GET /v1/config/{kind}', { kind: 'service-router' }),
    useAnswer('GET /v1/config/{kind}', { kind: 'service-splitter' }),
    useAnswer('GET /v1/config/{kind}', { kind: 'service-resolver' }),
  ].map(({ value }) => value);
  const rules = useKnownRules(service, 'destination');
  const hasRules = rules?.some(({ DestinationName }) => DestinationName === service);
  const intentions = useAnswer(
    'GET /v1/config/{kind}/{name}',
    hasRules ? { kind: 'service-intentions', name: service } : undefined,
  ).value;
  const awaited = [...lists, ...(hasRules ? [intentions] : [])];
  if (!rules || awaited.some(({ data, problem }) => !data && !problem)) return undefined;
  const own = lists.flatMap(({ data = [] }) => data.filter(({ Name }) => Name === service));
  return new Map(
    [...own, ...(hasRules && intentions.data ? [intentions.data] : [])].map((entry) => [entry.Kind, entry]),
  );
}
