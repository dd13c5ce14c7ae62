import type { Topic } from '@tribune/protocol';
import { jointPermit, type Permit, type Permits, type PermitUse } from '@tribune/replica';
import { spansNamespaces, type View } from '@tribune/state-store';
import { chain } from '../chain';
import { TO_SERVER, type Outcome } from '../outcome';
import type { Read } from '../read';
import type { Parts, Stage } from '../stage';
import { isLinearizable } from './consistency';

/** Subscribes a client agent to the query's topics. That takes a permit, and without one a server answers. */
export const replica: Stage<Read> = (parts, next) => (read) => {
  let isSubscribed = false;
  const outcome = subscribe(read, parts, () => {
    isSubscribed = true;
    return next(read);
  });
  // The subscription and the fence then take one round trip together.
  if (!isSubscribed && outcome instanceof Promise && isLinearizable(read)) read.fence = parts.fence.ask();
  return outcome;
};

function subscribe(read: Read, { view, permits, ways }: Parts, next: () => Outcome<unknown>): Outcome<unknown> {
  if (!permits || read.operation.reach.answeredBy === 'agent') return view.withTopics(read.query.topics, next);
  return chain(permitFor(read, permits), (permit) => {
    if (!permit || lacksTenant(read, permit) || isLeftToServers(read, permit, view)) return TO_SERVER;
    read.permit = permit;
    if (ways) ways.cache.count++;
    return next();
  });
}

/** An agent that has just started may not know yet that names are parsed with the token's tenant. */
const lacksTenant = ({ operation, query }: Read, { hasTenants }: Permit): boolean =>
  hasTenants === true && !operation.hasTenants && !query.crossesTenants;

function permitFor({ operation: { caller }, query, options }: Read, permits: Permits): ReturnType<Permits['get']> {
  const topics = permits.areUnrestricted ? query.topics : topicsWithAcls(query);
  if (!topics || (query.yieldsRoom && permits.isCrowdedFor?.(caller.token, topics[0]))) return undefined;
  const use = useOf(query, options, permits);
  if (topics.length <= 1) return permits.get(caller, topics[0], use);
  return jointPermit(topics.map((topic) => permits.get(caller, topic, use)));
}

/** A server refuses a token the permit for keys with canary values, so the topics that describe those are not needed. */
function topicsWithAcls({ keys, topics, needsServerSettings }: Read['query']): readonly Topic[] | undefined {
  if (keys !== undefined) return spansNamespaces(keys) ? undefined : [{ kind: 'kvPrefix', prefix: keys }];
  return topics.length === 1 || needsServerSettings ? topics : undefined;
}

/** With ACLs, a query that neither filters its rows nor requires a permission relies on the server's check of the whole topic. */
function useOf(
  { access, yieldsRoom }: Read['query'],
  { cached, index, consistency }: Read['options'],
  { areUnrestricted }: Permits,
): PermitUse {
  if (cached) return 'cached';
  if (index > 0 || yieldsRoom || !(areUnrestricted || access.isFiltered || access.requires)) return 'held';
  return consistency === 'stale' ? 'stale' : 'once';
}

/**
 * Returns whether a server must answer although the agent has the rows, because the read counts for a rate limit or depends on the
 * servers' configuration. The result of a blocking query can come to depend on it while the query waits.
 */
export function isLeftToServers({ operation, query, options }: Read, permit: Permit, view: View): boolean {
  const { needsServerSettings } = query;
  const isCounted = permit.isCounted && operation.reach.limitedAs !== 'none';
  if (!(isCounted || needsServerSettings) || view.disconnectedMs > 0) return false;
  return isCounted || options.index > 0 || needsServerSettings!(view.tables);
}
