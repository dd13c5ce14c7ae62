import type { Census, History, Outage, Resources, Tenure } from '../history';
import { seconds, type Checker } from './findings';

/** What is counted at an idle agent, and how much more of it the agent may keep than at its start. */
interface Held {
  readonly count: (resources: Resources) => number;
  readonly slack: number;
}

const HELD: Record<string, Held> = {
  // An agent opens up to four connections to a server at their first use, and keeps them. One server can get those of all four others.
  sockets: { count: ({ sockets }: Resources) => sockets, slack: 16 },
  // Each connection has a timer for its keepalives. A few others belong to cached reads.
  timers: { count: ({ timers, sockets }: Resources) => (timers === undefined ? 0 : timers - sockets), slack: 10 },
};

/** One line of code may keep this many more entries than at the start, because some are created at their first use. */
const ENTRIES_SLACK = 64;
/** Each permanent stream has about ten entries of metadata, and those of replicas and moved components can gather at one server. */
const METADATA_SLACK = 128;
/** A listener registers about 65 handlers when the first caller of a kind connects. This allows for one such kind, but not for two. */
const HANDLERS_SLACK = 100;

function slackOf(place: string): number {
  if (place.includes('/metadata.js')) return METADATA_SLACK;
  return place.startsWith('@grpc/grpc-js/build/src/server.js') ? HANDLERS_SLACK : ENTRIES_SLACK;
}

/** The collections of these modules fill up to a bound of their own, which a run does not reach. */
const BOUNDED = [
  // These are caches, or parts of what caches hold.
  ...['platform/dist/limits/bounded-map', 'http-api/dist/json/go-json', 'acl/dist/decisions/rule-table'],
  ...['mesh/dist/results', 'client-limits/dist/fairness/account', 'acl/dist/resolution/token-resolver'],
  // These hold the latest changes.
  ...['@grpc/grpc-js/build/src/channelz', 'gossip/dist/node/detection-log'],
  ...['raft-core/dist/core/entry-cache', 'raft-core/dist/server/log-times', 'raft-core/dist/server/state-audit'],
  ...['history', 'feed-hub', 'topic-registry'].map((name) => `raft-core/dist/server/feed/${name}`),
  'state-store/dist/transaction/transaction',
  ...['change-log', 'recent-changes', 'service-changes'].map((name) => `/watch/${name}`),
  // These have an entry for each route and status.
  ...['platform/dist/metrics/', '/read-series', 'catalog-api/dist/http/request-metrics'],
];

/** The leader replaces the node of a lost disk, with its instances, within this time. */
const REGISTRATION_MS = 60_000;

const lostDisks = ({ outages }: History, node: string | undefined): Outage[] =>
  outages.filter(({ agent, kind }) => agent === node && kind === 'lost disk');

/** A node that has lost its disk comes back as a new one, so the sessions that it had until then may go. */
const endOf = (history: History, { sentMs, validUntilMs, unlockedMs = Infinity, node }: Tenure): number =>
  Math.min(
    validUntilMs,
    unlockedMs,
    ...lostDisks(history, node).flatMap(({ fromMs, toMs }) => (sentMs < toMs ? [fromMs] : [])),
  );

/** Nobody gets a lock while another holder may still rely on it, or with a fencing token that is not higher than the earlier ones. */
export const oneLockHolder: Checker = function* (history) {
  const holders = history.tenures.filter(
    (tenure): tenure is Tenure & { lockedMs: number } => tenure.lockedMs !== undefined,
  );
  for (const first of holders)
    for (const second of holders.filter(({ lock }) => lock === first.lock)) {
      const bothUntilMs = Math.min(endOf(history, first), endOf(history, second));
      if (first.lockedMs < second.lockedMs && second.lockedMs < bothUntilMs)
        yield `${second.holder} got the lock at ${seconds(second.lockedMs)}, while ${first.holder} held it`;
      if (first.lockedMs < second.sentMs && (second.fencingToken ?? Infinity) <= (first.fencingToken ?? 0))
        yield `${second.holder} got the token ${second.fencingToken} at ${seconds(second.lockedMs)}, after ${first.fencingToken}`;
    }
};

/** Once the cluster has recovered, somebody holds each lock for which applications wait. */
export const eventualLeader: Checker = function* ({ contestedLocks, tenures, recoveredMs }) {
  for (const key of contestedLocks)
    if (!tenures.some(({ lock, unlockedMs = Infinity }) => lock === key && unlockedMs > recoveredMs))
      yield `nobody has held ${key} since ${seconds(recoveredMs)}`;
};

/** The registrations and watches of the client library outlast every fault. */
export const lastingClients: Checker = function* ({ lastViews }) {
  for (const { application, missing, crash } of lastViews)
    if (crash) yield `${application} has crashed: ${crash}`;
    else if (missing.length > 0) yield `at the end, the watch of ${application} lacks ${missing.join(', ')}`;
};

/** No session and no lease ends before its TTL has passed. */
export const noEarlyExpiry: Checker = function* (history) {
  for (const tenure of history.tenures) {
    const { kind, holder, endedMs = Infinity, validUntilMs } = tenure;
    if (endedMs < endOf(history, tenure))
      yield `the ${kind} ${holder} was gone at ${seconds(endedMs)}, but valid until ${seconds(validUntilMs)}`;
  }
};

/** Whether a node has lost its disk, and its successor has not been counted since. */
function isReplaced(history: History, node: string, { kind, sentMs, receivedMs }: Census): boolean {
  const lost = lostDisks(history, node).findLast(({ fromMs }) => fromMs <= receivedMs);
  if (!lost) return false;
  // Instances have no ID of their node, so only one that is counted after the repair is the successor's.
  const sinceMs = kind === 'voters' ? lost.fromMs : lost.toMs + REGISTRATION_MS;
  return !history.censuses.some(
    (one) => one.kind === kind && one.sentMs > sinceMs && one.receivedMs < sentMs && one.nodes?.includes(node),
  );
}

/** No voter and no registered instance is removed, unless its machine has lost its disk. */
export const noRemovals: Checker = function* (history) {
  for (const census of history.censuses) {
    const { kind, agent, receivedMs, nodes } = census;
    if (!nodes || (kind !== 'voters' && kind !== 'instances')) continue;
    for (const node of kind === 'voters' ? history.servers : history.agents)
      if (!nodes.includes(node) && !isReplaced(history, node, census))
        yield `at ${seconds(receivedMs)}, the ${kind} at ${agent} lack ${node}`;
  }
};

/** Once the cluster has had time to recover, every agent gives its service a certificate that is valid and trusted. */
export const validCertificates: Checker = function* ({ leaves, recoveredMs }) {
  for (const { agent, sentMs, state } of leaves)
    if (sentMs > recoveredMs && state !== 'valid')
      yield `at ${seconds(sentMs)}, the certificate at ${agent} is ${state}`;
};

/** After the workloads have ended, an agent's timers, sockets and memory return to the level that its role had before. */
export const noLeaks: Checker = function* ({ resources, servers }) {
  for (const { agent, after } of resources) {
    // Any server can have become the leader.
    const alike = resources.filter((one) => servers.includes(one.agent) === servers.includes(agent));
    for (const [kind, { count, slack }] of [...Object.entries(HELD), ...unboundedIn(after)]) {
      const surplus = count(after) - Math.max(...alike.map(({ before }) => count(before)));
      if (surplus > slack) yield `${agent} has ${surplus} more ${kind} than at its start`;
    }
  }
};

const unboundedIn = ({ entries = {} }: Resources): (readonly [string, Held])[] =>
  Object.keys(entries)
    .filter((place) => !BOUNDED.some((module) => place.includes(module)))
    .map((place) => [`entries of ${place}`, { count: (one) => one.entries?.[place] ?? 0, slack: slackOf(place) }]);
