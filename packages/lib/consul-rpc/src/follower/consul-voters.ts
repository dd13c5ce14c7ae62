import type { FollowerStore, LogEntry } from '@tribune/consul-data/follower';
import { declareSize, sleep, type Clock } from '@tribune/platform';
import { RemoteError } from '../servers/remote-calls';
import { RESPONSE_MS } from './election';
import { entryFields, REQUEST, type Sender } from './messages';
import type { Peer } from './peers';

/** Consul's followers wait for at least a second. Milliseconds. */
const HEARTBEAT_MS = 150;
/** A server that fails to answer this many heartbeats in a row has stopped. */
const FAILURES_MAX = 10;
const BATCH_ENTRIES = declareSize({ name: 'consul-rpc.sentEntries', default: 16, min: 1 });
/** Consul's leader gives up a transfer after a second at the earliest. */
const CATCH_UP_MS = 800;
const CATCH_UP_POLL_MS = 10;

/** Waits until a server of Consul has stored the entry at `index`, fails to respond, or has run out of time. */
export async function waitForEntry({ client }: Peer, index: number, clock: Clock): Promise<void> {
  const endMs = clock.monotonicMs() + CATCH_UP_MS;
  while (clock.monotonicMs() < endMs) {
    // The server rejects a request of term 0 without any effect, and responds with the end of its log.
    const response = await client.ask(REQUEST.append, { Term: 0 }, CATCH_UP_MS).catch(() => undefined);
    if (!response || response.number('LastLog') >= index) return;
    await sleep(clock, CATCH_UP_POLL_MS);
  }
}

/** Asks a server of Consul to begin an election at once. False if it does not answer. */
export const askToLead = ({ client }: Peer): Promise<boolean> =>
  client.ask(REQUEST.timeoutNow, {}, RESPONSE_MS).then(
    () => true,
    () => false,
  );

/**
 * Tells a server of Consul that this one leads, until it stops or `signal` aborts. It then forwards all writes and consistent reads
 * to this server, so the agents that still use it lose no request. Heartbeats carry no entries, and cannot change its log.
 */
export async function redirect(
  { client }: Peer,
  self: Sender,
  firstTerm: number,
  clock: Clock,
  signal: AbortSignal,
): Promise<void> {
  let term = firstTerm;
  for (let failures = 0; failures < FAILURES_MAX && !signal.aborted; await sleep(clock, HEARTBEAT_MS, signal)) {
    try {
      const response = await client.ask(REQUEST.append, { Term: term, Leader: self.address }, RESPONSE_MS);
      term = Math.max(term, response.term);
      failures = 0;
    } catch (error) {
      // Tribune has taken its place.
      if (error instanceof RemoteError) return;
      failures++;
    }
  }
}

/**
 * Sends a server of Consul the entries that it lacks, as the leader of `term`. This is needed when Consul's leader fails after only
 * this server has got its last entries: no server of Consul can be elected without them.
 */
export async function bringUpToDate({ client }: Peer, self: Sender, term: number, store: FollowerStore): Promise<void> {
  const end = store.last.index;
  for (let previous = end; store.vote.term === term;) {
    const previousTerm = store.termAt(previous);
    if (previousTerm === undefined) throw new Error('it lacks entries that this server has compacted');
    const length = BATCH_ENTRIES.limit(end - previous);
    const entries = Array.from({ length }, (_, at): LogEntry => store.entryAt(previous + 1 + at)!);
    const request = { Term: term, Leader: self.address, PrevLogEntry: previous, PrevLogTerm: previousTerm };
    const response = await client.ask(REQUEST.append, { ...request, Entries: entries.map(entryFields) }, RESPONSE_MS);
    if (response.term > term) return;
    previous = response.flag('Success') ? previous + length : Math.min(previous - 1, response.number('LastLog'));
    if (previous === end) return;
  }
}
