import { VisibleTables } from '@tribune/acl';
import type { Decisions } from '@tribune/config-entry';
import type { ServiceInstance } from '@tribune/model';
import { instanceHealth, type ReadTables } from '@tribune/state-store';
import type { StoredName } from '@tribune/tenancy';
import type { QueryRun } from '../../../core/queries/query-run';
import { ServiceSummaries, summaryJson } from './service-summary';

/** Why a service is shown as an upstream or downstream of another. */
type Source =
  | 'proxy-registration'
  | 'specific-intention'
  | 'wildcard-intention'
  | 'default-allow'
  /** It has no instance, but entries that send its requests to other services. */
  | 'routing-config';

/** The upstreams or the downstreams of a service. */
export interface Side {
  readonly service: string;
  /** Those that registrations name. */
  readonly registered: ReadonlySet<StoredName>;
  /** Those that belong to it if intentions allow the connection. */
  readonly candidates: readonly StoredName[];
  readonly decisions: Decisions;
  /** The datacenter to show for a service without instances; undefined: it is not shown. */
  readonly routedTo?: (name: StoredName) => string | undefined;
}

/** Kinds that are shown. Proxies and other gateways only pass on the requests of these. */
export const TOPOLOGY_KINDS: readonly string[] = ['', 'ingress-gateway', 'api-gateway'];

export async function neighboursJson(
  side: Side,
  tables: ReadTables,
  run: QueryRun,
  hasTenants: boolean,
): Promise<readonly object[]> {
  const sources = await sourcesOf(side, run);
  const all = tables instanceof VisibleTables ? tables.all : tables;
  const summaries = await summariesOf([...sources.keys()], all, tables, run);
  for (const name of side.routedTo ? sources.keys() : []) {
    const datacenter = all.services.hasSpelled(name) ? undefined : side.routedTo!(name);
    if (datacenter === undefined) continue;
    sources.set(name, 'routing-config');
    summaries.named(name).datacenter = datacenter;
  }
  const rows: object[] = [];
  await run.each(summaries.sorted, (summary) => {
    if (!TOPOLOGY_KINDS.includes(summary.kind)) return;
    const { name } = summary;
    rows.push({
      ...summaryJson(summary, hasTenants),
      Source: sources.get(name) ?? '',
      Intention: side.decisions.with(name),
    });
  });
  return rows;
}

async function sourcesOf(
  { service, registered, candidates, decisions }: Side,
  run: QueryRun,
): Promise<Map<StoredName, Source>> {
  const sources = new Map<StoredName, Source>();
  for (const name of registered) sources.set(name, 'proxy-registration');
  await run.each(candidates, (name) => {
    if (sources.has(name) || name === service || name === 'consul' || !decisions.mayConnect(name)) return;
    const { HasExact, DefaultAllow } = decisions.with(name);
    sources.set(name, HasExact ? 'specific-intention' : DefaultAllow ? 'default-allow' : 'wildcard-intention');
  });
  return sources;
}

/** With their proxies, whose checks count as well. */
async function summariesOf(
  names: readonly StoredName[],
  all: ReadTables,
  visible: ReadTables,
  run: QueryRun,
): Promise<ServiceSummaries> {
  const summaries = new ServiceSummaries();
  const seen = new Set<ServiceInstance>();
  await run.each(names, (name) => {
    for (const instance of [...all.services.named(name), ...all.services.connectFor(name)]) {
      const isShown = !seen.has(instance) && (visible === all || visible.services.find(instance) !== undefined);
      const row = isShown ? instanceHealth(visible, instance) : undefined;
      seen.add(instance);
      if (row) summaries.add(row);
    }
  });
  return summaries;
}
