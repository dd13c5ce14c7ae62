import type { ClientReadableStream } from '@grpc/grpc-js';
import type { MembershipApi } from '../api/membership';
import { callUnary, openClient, type ChannelSettings } from '../grpc/channel';
import * as wire from '../grpc/membership-wire';
import type { Ask, MembershipProto } from '../grpc/messages';

export type MembershipClient = MembershipApi & { close(): void };

/** Leaving waits for two broadcasts and for them to spread. */
const LEAVE_TIMEOUT_MS = 60_000;
/** A join can try several addresses of several names, each until the timeout of a stream. */
const JOIN_TIMEOUT_MS = 120_000;
/** Keyring operations collect answers of all members. */
const KEYRING_TIMEOUT_MS = 60_000;
/** More than the default timeout of a query in a pool of ten thousand members (200 ms × 16 × 5). */
const QUERY_TIMEOUT_MS = 30_000;
/** A new stream of Raft waits for the keys, and can use the last known ones instead. */
const OWN_KEYS_TIMEOUT_MS = 500;
const TIMEOUT_MS = 15_000;

/** The `membership.v1` client. The channel reconnects by itself; a broken watch throws and must be restarted. */
export function connectMembership(settings: ChannelSettings): MembershipClient {
  const client = openClient<InstanceType<MembershipProto['Membership']>>('tribune.membership.v1.Membership', settings);
  const ask: Ask<MembershipProto['Membership'], [timeoutMs?: number]> = (method, request, timeoutMs = TIMEOUT_MS) =>
    callUnary(client, method, request, timeoutMs);
  return {
    async members(pool, segment) {
      const request = { pool: wire.poolToWire(pool), segment };
      const { members } = await ask('members', request);
      return members.map(wire.memberFromWire);
    },
    async localMember() {
      return wire.memberFromWire((await ask('localMember', {})).member);
    },
    watch: (signal) => read(() => client.watch({}), wire.watchEventFromWire, signal),
    async join(pool, addresses) {
      return ask('join', { pool: wire.poolToWire(pool), addresses }, JOIN_TIMEOUT_MS);
    },
    async leave() {
      await ask('leave', {}, LEAVE_TIMEOUT_MS);
    },
    async forceLeave(pool, name, prune) {
      const request = { pool: wire.poolToWire(pool), name, prune };
      const { found } = await ask('forceLeave', request);
      return found ? 'done' : 'unknown';
    },
    async fireEvent(event) {
      const response = await ask('fireEvent', {
        event: { ...event, id: event.id, version: undefined, ltime: undefined },
      });
      if (!response.event) return { ok: false, reason: response.refused ?? '' };
      return { ok: true, event: wire.userEventFromWire(response.event) };
    },
    async announceLeader(node) {
      await ask('announceLeader', { node });
    },
    async servePartitions(partitions, isTenancyOff = false) {
      await ask('servePartitions', { partitions: [...partitions], isTenancyOff });
    },
    async events() {
      return (await ask('events', {})).events.map(wire.userEventFromWire);
    },
    async detections() {
      return (await ask('detections', {})).detections.map(wire.detectionFromWire);
    },
    async setTags(tags) {
      await ask('setTags', { tags });
    },
    async coordinate(pool, node, segment) {
      const request = { pool: wire.poolToWire(pool), node, segment };
      return wire.coordinateFromWire((await ask('getCoordinate', request)).coordinate);
    },
    async query(pool, query) {
      const timeoutMs = query.timeoutMs + QUERY_TIMEOUT_MS;
      const request = { ...query, pool: wire.poolToWire(pool) };
      return wire.queryOutcomeFromWire(await ask('query', request, timeoutMs));
    },
    queries: (names, signal) => read(() => client.queries({ names: [...names] }), wire.queryEventFromWire, signal),
    async answerQuery(id, payload) {
      const { refused } = await ask('answerQuery', { id, payload });
      return refused === '' ? { ok: true } : { ok: false, reason: refused };
    },
    async keyring(operation, key, relayFactor = 0) {
      const request = { operation: wire.operationToWire(operation), key, relayFactor };
      const { pools } = await ask('keyring', request, KEYRING_TIMEOUT_MS);
      return pools.map(wire.keyringFromWire);
    },
    async ownKeys() {
      return (await ask('ownKeys', {}, OWN_KEYS_TIMEOUT_MS)).keys;
    },
    async stats() {
      const { groups } = await ask('stats', {});
      return Object.fromEntries(Object.entries(groups).map(([name, { values }]) => [name, { ...values }]));
    },
    close: () => client.close(),
  };
}

async function* read<Wire, Event>(
  open: () => ClientReadableStream<Wire>,
  fromWire: (wire: Wire) => Event,
  signal: AbortSignal,
): AsyncGenerator<Event> {
  if (signal.aborted) return;
  const call = open();
  // A cancelled call still emits an error after the iteration has ended.
  call.on('error', () => undefined);
  const cancel = (): void => call.cancel();
  signal.addEventListener('abort', cancel, { once: true });
  try {
    for await (const event of call) yield fromWire(event as Wire);
  } catch (error) {
    if (!signal.aborted) throw error;
  } finally {
    signal.removeEventListener('abort', cancel);
    call.cancel();
  }
}
