import type { HostRule } from './host-rules';

type Json = Readonly<Record<string, unknown>>;
type Service = NonNullable<HostRule['Services']>[number];
type HeaderFilters = HostRule['Filters']['Headers'];

/** The rules for one host as entries of a service with this name, in the form in which clients write them. */
export function ruleEntries(name: string, rules: readonly HostRule[]): readonly Json[] {
  const splitters = rules.flatMap((rule, place) =>
    isSplit(rule) ? [{ Kind: 'service-splitter', Name: splitName(name, place), Splits: splits(rule) }] : [],
  );
  const names = [name, ...splitters.map((splitter) => splitter.Name)];
  return [
    ...names.map((service) => ({ Kind: 'service-defaults', Name: service, Protocol: 'http' })),
    ...splitters,
    { Kind: 'service-router', Name: name, Routes: rules.map((rule, place) => route(rule, splitName(name, place))) },
  ];
}

const splitName = (name: string, place: number): string => `${name}-${place}`;

const isSplit = ({ Services }: HostRule): boolean => (Services ?? []).filter(({ Weight }) => Weight > 0).length > 1;

const route = (rule: HostRule, split: string): Json => ({
  Match: { HTTP: httpMatch(rule.match) },
  Destination: {
    ...(isSplit(rule) ? { Service: split, ...changes(rule, undefined) } : toOne(rule)),
    ...rule.Filters.RetryFilter,
    ...rule.Filters.TimeoutFilter,
  },
});

/** Of several services, one may be left with a weight. */
function toOne(rule: HostRule): Json {
  const service = (rule.Services ?? []).find(({ Weight }) => Weight > 0) ?? rule.Services?.[0];
  return { Service: service?.Name, ...changes(rule, service) };
}

/** What a service says comes after what the rule says. */
const changes = ({ Filters, ResponseFilters }: HostRule, service: Service | undefined): Json => ({
  PrefixRewrite: (service?.Filters.URLRewrite ?? Filters.URLRewrite)?.Path,
  RequestHeaders: headers(Filters.Headers, service?.Filters.Headers),
  ResponseHeaders: headers(ResponseFilters.Headers, service?.ResponseFilters.Headers),
});

function headers(...filters: readonly (HeaderFilters | undefined)[]): Json | undefined {
  const all = filters.flatMap((one) => one ?? []);
  if (all.length === 0) return undefined;
  return {
    Add: Object.assign({}, ...all.map(({ Add }) => Add)) as Json,
    Set: Object.assign({}, ...all.map((one) => one.Set)) as Json,
    Remove: all.flatMap(({ Remove }) => Remove ?? []),
  };
}

function splits({ Services }: HostRule): readonly Json[] {
  const weighted = Services!.filter(({ Weight }) => Weight > 0);
  const total = weighted.reduce((sum, { Weight }) => sum + Weight, 0);
  return weighted.map(({ Name, Weight, Filters, ResponseFilters }) => ({
    Service: Name,
    Weight: (Weight / total) * 100,
    RequestHeaders: headers(Filters.Headers),
    ResponseHeaders: headers(ResponseFilters.Headers),
  }));
}

const PATHS: Readonly<Record<string, string>> = { exact: 'PathExact', prefix: 'PathPrefix', regex: 'PathRegex' };

const httpMatch = ({ Path, Headers, Query, Method }: HostRule['match']): Json => ({
  [PATHS[Path.Match] ?? 'PathPrefix']: Path.Value,
  Header: Headers?.map((one) => ({ ...condition(one), Invert: one.Invert })),
  QueryParam: Query?.map(condition),
  Methods: Method === '' ? undefined : [Method],
});

/** `{ Match: 'exact', Name: 'x', Value: '1' }` is `{ Name: 'x', Exact: '1' }` in a router. */
const condition = ({
  Name,
  Match,
  Value,
}: {
  readonly Name: string;
  readonly Match: string;
  readonly Value: string;
}): Json => ({
  Name,
  [Match.charAt(0).toUpperCase() + Match.slice(1)]: Match === 'present' ? true : Value,
});
