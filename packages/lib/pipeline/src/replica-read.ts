import type { Topic } from '@tribune/protocol';
import { jointPermit, type Permit, type Permits, type PermitUse } from '@tribune/replica';
import { spansNamespaces, type View } from '@tribune/state-store';
import { chain } from './chain';
import { TO_SERVER, type Outcome } from './outcome';
import { isLinearizable, type Read } from './read';
import type { Parts, Step } from './stage';

/** Continues a read when the view has its topics. A client agent needs a permit for them, and without one a server answers. */
export function fromReplica(read: Read, parts: Parts, next: Step<Read>): Outcome<unknown> {
  let isSubscribed = false;
  const outcome = subscribe(read, parts, () => {
    isSubscribed = true;
    return next(read);
  });
  // The subscription and the fence then take one round trip together.
  if (!isSubscribed && outcome instanceof Promise && isLinearizable(read)) read.fence = parts.fence.ask();
  return outcome;
}

function subscribe(read: Read, { view, permits, stored, ways }: Parts, next: () => Outcome<unknown>): Outcome<unknown> {
  if (!permits || read.operation.reach.answeredBy === 'agent') return view.withTopics(read.query.topics, next);
  if (read.query.isForServers || needsStoredResponse(read, stored)) return TO_SERVER;
  return chain(permitFor(read, permits), (permit) => {
    read.permit = permit;
    if (!permit || isLeftToServers(read, permit, view)) return TO_SERVER;
    if (ways) ways.cache.count++;
    return next();
  });
}

function needsStoredResponse({ operation, query }: Read, stored: Parts['stored']): boolean {
  const question = 'evaluate' in query && query.isStoredAsResponse ? operation.question : undefined;
  return question !== undefined && stored?.rule.isDurable(question) === true;
}

function permitFor({ operation: { caller }, query, options }: Read, permits: Permits): ReturnType<Permits['get']> {
  const topics = permits.areUnrestricted ? query.topics : topicsWithAcls(query);
  if (!topics || (query.yieldsRoom && permits.isCrowdedFor?.(caller.token, topics[0]))) return undefined;
  const use = useOf(query, options);
  if (topics.length <= 1) return permits.get(caller, topics[0], use);
  return jointPermit(topics.map((topic) => permits.get(caller, topic, use)));
}

/** A server refuses a token the permit for keys with canary values, so the topics that describe those are not needed. */
function topicsWithAcls({ keys, topics, needsServerSettings }: Read['query']): readonly Topic[] | undefined {
  if (keys !== undefined) return spansNamespaces(keys) ? undefined : [{ kind: 'kvPrefix', prefix: keys }];
  return topics.length === 1 || needsServerSettings ? topics : undefined;
}

function useOf({ yieldsRoom }: Read['query'], { cached, index, consistency }: Read['options']): PermitUse {
  if (cached) return 'cached';
  if (index > 0 || yieldsRoom) return 'held';
  return consistency === 'stale' ? 'stale' : 'once';
}

/**
 * Returns whether a server must answer although the agent has the rows, because the read counts for a rate limit or depends on the
 * servers' configuration. The result of a blocking query can come to depend on it while the query waits.
 */
export function isLeftToServers(
  { operation, query, options, hasServerFailed }: Read,
  permit: Permit,
  view: View,
): boolean {
  const { needsServerSettings } = query;
  const isCounted = permit.isCounted && operation.reach.limitedAs !== 'none';
  if (!(isCounted || needsServerSettings) || view.disconnectedMs > 0 || hasServerFailed) return false;
  return isCounted || options.index > 0 || needsServerSettings!(view.tables);
}
