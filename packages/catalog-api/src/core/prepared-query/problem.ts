import { goDurationProblem, parseGoDuration, type PreparedQuery, type ServiceQuery } from '@tribune/http-api';
import { metadataProblem } from '@tribune/model';
import { compileTemplate, isTemplate } from '@tribune/state-store/prepared-queries';
import { tenantProblem } from './definition';

/** What Consul shows instead of a token that the reader may not see. */
const REDACTED_TOKEN = '<hidden>';

/** What is wrong with a query by itself, in Consul's words; undefined when it is valid. */
export function problemOf(query: PreparedQuery, hasTenants: boolean): string | undefined {
  if (query.Name === '' && !isTemplate(query) && query.Session === '') return 'Must be bound to a session';
  if (query.Token === REDACTED_TOKEN) {
    return `Bad Token '${REDACTED_TOKEN}', it looks like a query definition with a redacted token was submitted`;
  }
  return (
    serviceProblem(query.Service, hasTenants) ??
    (isTemplate(query) ? undefined : tenantsProblem(query.Service)) ??
    ttlProblem(query.DNS.TTL)
  );
}

function serviceProblem(
  { Service, Failover, SamenessGroup, NodeMeta, Peer }: ServiceQuery,
  hasTenants: boolean,
): string | undefined {
  if (Service === '') return 'Must provide a Service name to query';
  const { NearestN, Datacenters, Targets } = Failover;
  if (NearestN < 0) return `Bad NearestN '${NearestN}', must be >= 0`;
  const hasDatacenters = NearestN !== 0 || (Datacenters ?? []).length > 0;
  if (hasDatacenters && (Targets ?? []).length > 0) return 'Targets cannot be populated with NearestN or Datacenters';
  const problem = metadataProblem(NodeMeta ?? {}, '');
  if (problem !== undefined) return problem;
  if (SamenessGroup === '') return undefined;
  if (!hasTenants) return 'sameness-groups are an enterprise-only feature';
  const hasPlaces = hasDatacenters || (Targets ?? []).length > 0 || Peer !== '';
  return hasPlaces ? 'SamenessGroup cannot be combined with Failover or Peer' : undefined;
}

const tenantsProblem = (service: ServiceQuery): string | undefined =>
  [service, ...(service.Failover.Targets ?? [])].map(tenantProblem).find((problem) => problem !== undefined);

function ttlProblem(ttl: string): string | undefined {
  if (ttl === '') return undefined;
  const ns = parseGoDuration(ttl);
  if (ns === undefined) return `Bad DNS TTL '${ttl}': ${goDurationProblem(ttl)}`;
  return ns < 0 ? `DNS TTL '${ns}', must be >=0` : undefined;
}

export function templateProblem(query: PreparedQuery): string | undefined {
  if (!isTemplate(query)) return undefined;
  try {
    compileTemplate(query);
    return undefined;
  } catch (error) {
    return `failed compiling template: ${(error as Error).message}`;
  }
}
