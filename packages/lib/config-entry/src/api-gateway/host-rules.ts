import type { ApiGateway } from '../kinds/api-gateway';
import type { HttpRoute } from '../kinds/http-route';
import { hasHost } from './route';

export type ApiListener = NonNullable<ApiGateway['Listeners']>[number];
type Rule = NonNullable<HttpRoute['Rules']>[number];
type Match = NonNullable<Rule['Matches']>[number];

/** A rule for one kind of request. */
export interface HostRule extends Omit<Rule, 'Matches'> {
  readonly match: Match;
}

const ANY_HOST = '*';
const ALL_REQUESTS: Match = { Headers: null, Method: '', Path: { Match: 'prefix', Value: '/' }, Query: null };

/** What a listener does with requests, by the host that they are for. The first rule that matches a request decides. */
export function hostRules(
  { Hostname }: ApiListener,
  routes: readonly HttpRoute[],
): ReadonlyMap<string, readonly HostRule[]> {
  const byHost = new Map<string, HostRule[]>();
  for (const route of routes)
    for (const host of hostsOf(route, Hostname)) {
      const rules = (route.Rules ?? []).flatMap(({ Matches, ...rule }) =>
        (Matches?.length ? Matches : [ALL_REQUESTS]).map((match) => ({ ...rule, match })),
      );
      byHost.set(host, [...(byHost.get(host) ?? []), ...rules].sort(byExactness));
    }
  return byHost;
}

const hostsOf = (route: HttpRoute, host: string): readonly string[] =>
  route.Hostnames?.length
    ? route.Hostnames.filter((name) => hasHost({ ...route, Hostnames: [name] }, host))
    : [host || ANY_HOST];

const byExactness = ({ match: a }: HostRule, { match: b }: HostRule): number =>
  b.Path.Value.length - a.Path.Value.length ||
  (b.Headers ?? []).length - (a.Headers ?? []).length ||
  (b.Query ?? []).length - (a.Query ?? []).length;
