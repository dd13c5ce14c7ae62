import { crc32 } from 'node:zlib';
import { CodedError } from '@tribune/platform';
import type {
  DeltaStep,
  FeedEvent,
  FeedRequest,
  FenceResult,
  LeaderStatus,
  OperatorResult,
  ProposeResult,
  RaftConfigurationInfo,
  RaftServerHealth,
  SessionRenewal,
  TermInfo,
  Topic,
} from '../api/state';
import { INTENTION_POLICIES } from '../api/state';
import { versionRefusal, type LeaseKey, type LeaseRenewal } from '@tribune/model';
import { decodedName } from '@tribune/tenancy';
import type { Received, Sent, StateProto } from './messages';

/** An invalid message. */
export class WireError extends CodedError<{ code: 'WIRE_INVALID'; field: string }> {}

const invalid = (field: string, problem: string): WireError =>
  new WireError({ code: 'WIRE_INVALID', field }, `${field} ${problem}`);

/** 64-bit integers travel as decimal text; indexes and revisions are safe integers on both sides. */
export function indexFromWire(text: string, field: string): number {
  const value = Number(text);
  if (!Number.isSafeInteger(value) || value < 0) throw invalid(field, `is ${text}, not an index`);
  return value;
}

export function proposeResultToWire(id: number | string, result: ProposeResult): Sent<StateProto['ProposeResult']> {
  switch (result.kind) {
    case 'applied':
      return { id, applied: { revision: result.revision, outcome: result.outcome } };
    case 'noLeader':
      return { id, noLeader: {} };
    case 'refused': {
      const { reason, retryable, denied, invalid } = result;
      return { id, refused: { reason, retryable, denied, invalid } };
    }
    case 'unknown':
      return { id, unknown: { reason: result.reason } };
  }
}

export function proposeResultFromWire(wire: Received<StateProto['ProposeResult']>): ProposeResult {
  if (wire.applied) {
    const revision = indexFromWire(String(wire.applied.revision), 'applied.revision');
    return { kind: 'applied', revision, outcome: wire.applied.outcome };
  }
  if (wire.noLeader) return { kind: 'noLeader' };
  if (wire.refused) {
    const { reason, retryable, denied, invalid } = wire.refused;
    return { kind: 'refused', reason, retryable, ...(denied && { denied }), ...(invalid && { invalid }) };
  }
  // A result of a newer server that this one does not know says nothing about the command.
  return { kind: 'unknown', reason: wire.unknown?.reason ?? 'unknown result type from a newer server' };
}

export function fenceToWire(result: FenceResult): Sent<StateProto['ReadFenceResponse']> {
  return result.kind === 'confirmed'
    ? { confirmed: true, revision: result.revision, isWithoutTenants: result.isWithoutTenants }
    : { confirmed: false, revision: 0, isWithoutTenants: undefined };
}

export function fenceFromWire(wire: Received<StateProto['ReadFenceResponse']>): FenceResult {
  if (!wire.confirmed) return { kind: 'noLeader' };
  const revision = indexFromWire(String(wire.revision), 'revision');
  return { kind: 'confirmed', revision, isWithoutTenants: wire.isWithoutTenants || undefined };
}

function topicToWire(topic: Topic): Sent<StateProto['Topic']> {
  switch (topic.kind) {
    case 'all':
      return { all: {} };
    case 'catalog':
      return { catalog: {} };
    case 'sessions':
      return { sessions: {} };
    case 'settings':
      return { settings: {} };
    case 'node':
      return { node: topic.node };
    case 'service':
      return { service: topic.service };
    case 'kvPrefix':
      return { kvPrefix: topic.prefix };
    case 'entries':
      return { entries: topic.of };
  }
}

function topicFromWire(wire: Received<StateProto['Topic']> | null): Topic {
  if (wire?.all) return { kind: 'all' };
  if (wire?.catalog) return { kind: 'catalog' };
  if (wire?.sessions) return { kind: 'sessions' };
  if (wire?.settings) return { kind: 'settings' };
  if (wire?.node !== undefined) return { kind: 'node', node: decodedName(wire.node) };
  if (wire?.service !== undefined) return { kind: 'service', service: decodedName(wire.service) };
  if (wire?.kvPrefix !== undefined) return { kind: 'kvPrefix', prefix: decodedName(wire.kvPrefix) };
  if (wire?.entries !== undefined) return { kind: 'entries', of: wire.entries };
  throw invalid('subscribe.topic', 'is missing or of an unknown kind');
}

export function feedRequestToWire(request: FeedRequest): Sent<StateProto['FeedRequest']> {
  if (request.kind === 'unsubscribe') return { unsubscribe: { id: request.id } };
  if (request.kind === 'await') return { awaitRevision: { revision: request.revision } };
  if (request.kind === 'token') return { followToken: { ...request, termsHash: '' } };
  if (request.kind === 'review')
    return { followToken: { ...request, secret: request.secretHash, node: '', address: '' } };
  if (request.kind === 'fence') return { deferFence: { id: request.id } };
  const { id, topic, fromRevision, history = '', tokenId = 0, forCache = false } = request;
  return {
    subscribe: { id, topic: topicToWire(topic), fromRevision, history, tokenId, forCache, knowsTenants: true },
  };
}

export function feedRequestFromWire(wire: Received<StateProto['FeedRequest']>): FeedRequest {
  if (wire.unsubscribe) return { kind: 'unsubscribe', id: wire.unsubscribe.id };
  if (wire.awaitRevision) {
    return { kind: 'await', revision: indexFromWire(String(wire.awaitRevision.revision), 'await_revision.revision') };
  }
  if (wire.deferFence) return { kind: 'fence', id: indexFromWire(String(wire.deferFence.id), 'defer_fence.id') };
  if (wire.followToken) {
    const { id, secret, node, address, termsHash } = wire.followToken;
    return termsHash
      ? { kind: 'review', id, secretHash: secret, termsHash }
      : { kind: 'token', id, secret, node, address };
  }
  if (!wire.subscribe) throw invalid('request', 'is of an unknown kind');
  const { id, topic, fromRevision, history, tokenId, forCache, knowsTenants } = wire.subscribe;
  // Servers refuse outdated agents by their address, which misses one behind NAT. This one would mix the rows of all tenants.
  if (!knowsTenants) throw invalid('subscribe', `is refused: ${versionRefusal('the agent', '')}`);
  const from = indexFromWire(String(fromRevision), 'subscribe.from_revision');
  return {
    kind: 'subscribe',
    id,
    topic: topicFromWire(topic),
    fromRevision: from,
    ...(history && { history }),
    ...(tokenId && { tokenId }),
    ...(forCache && { forCache }),
  };
}

/** A progress event also tells how long ago the server heard from a leader. */
export function feedEventToWire(event: FeedEvent, lastContactMs?: number): Sent<StateProto['FeedEvent']> {
  switch (event.kind) {
    case 'snapshot':
      return { snapshot: { ...event, checksum: snapshotChecksum(event) } };
    case 'deltas':
      return { deltas: { id: event.id, revision: event.revision, rows: event.rows, steps: event.steps ?? [] } };
    case 'resumed':
      return { resumed: event };
    case 'granted':
      return { granted: event };
    case 'refused':
      return { refused: event };
    case 'progress': {
      const { revision, history = '', defaultPolicy = '', intentionPolicy, fenceId, valueBytesMax } = event;
      const sharedIndexes = event.sharedIndexes as number[] | undefined;
      const contact = lastContactMs && contactToWire(lastContactMs);
      return {
        progress: {
          revision,
          history,
          defaultPolicy,
          intentionPolicy,
          fenceId,
          sharedIndexes,
          valueBytesMax,
          lastContactMs: contact,
          isOutdated: event.isOutdated,
          isIncomplete: event.isIncomplete,
          countedIds: event.countedIds as number[] | undefined,
          uncountedIds: event.uncountedIds as number[] | undefined,
        },
      };
    }
  }
}

const stepFromWire = ({ revision, count }: Received<StateProto['DeltaStep']>): DeltaStep => ({
  revision: indexFromWire(String(revision), 'deltas.steps.revision'),
  count,
});

export function feedEventFromWire(wire: Received<StateProto['FeedEvent']>): FeedEvent {
  if (wire.deltas) {
    const { id, rows } = wire.deltas;
    const revision = indexFromWire(String(wire.deltas.revision), 'deltas.revision');
    const steps = wire.deltas.steps?.length ? wire.deltas.steps.map(stepFromWire) : undefined;
    return { kind: 'deltas', id, rows, revision, steps };
  }
  if (wire.progress) {
    const { lastContactMs, history, defaultPolicy, intentionPolicy, fenceId, sharedIndexes, valueBytesMax } =
      wire.progress;
    const revision = indexFromWire(String(wire.progress.revision), 'progress.revision');
    return {
      kind: 'progress',
      revision,
      lastContactMs: lastContactMs && contactFromWire(lastContactMs),
      history: history || undefined,
      countedIds: wire.progress.countedIds?.length ? wire.progress.countedIds : undefined,
      uncountedIds: wire.progress.uncountedIds?.length ? wire.progress.uncountedIds : undefined,
      valueBytesMax: valueBytesMax || undefined,
      isOutdated: wire.progress.isOutdated || undefined,
      isIncomplete: wire.progress.isIncomplete || undefined,
      defaultPolicy: defaultPolicy || undefined,
      intentionPolicy: INTENTION_POLICIES.find((known) => known === intentionPolicy),
      fenceId: fenceId === undefined ? undefined : indexFromWire(String(fenceId), 'progress.fence_id'),
      sharedIndexes: sharedIndexes?.length
        ? sharedIndexes.map((index) => indexFromWire(String(index), 'progress.shared_indexes'))
        : undefined,
    };
  }
  if (wire.resumed) return { kind: 'resumed', id: wire.resumed.id };
  if (wire.granted) return { kind: 'granted', id: wire.granted.id, terms: wire.granted.terms };
  if (wire.refused) return { kind: 'refused', id: wire.refused.id };
  if (!wire.snapshot) throw invalid('event', 'is of an unknown kind');
  const { id, rows, first, last, checksum } = wire.snapshot;
  if (checksum !== snapshotChecksum(wire.snapshot)) throw invalid('snapshot.rows', 'have a wrong checksum');
  const revision = indexFromWire(String(wire.snapshot.revision), 'snapshot.revision');
  return { kind: 'snapshot', id, rows, first, last, revision };
}

/** The TCP checksum misses one corrupted segment in 65,536, and not every link has its own checksum. */
function snapshotChecksum({ rows, first, last }: { rows: Uint8Array; first: boolean; last: boolean }): number {
  return crc32(rows, crc32(Uint8Array.of(Number(first) + 2 * Number(last))));
}

const contactToWire = (ms: number): number => (Number.isFinite(ms) ? ms : -1);
const contactFromWire = (ms: number): number => (ms < 0 ? Infinity : ms);

export const statusToWire = (status: LeaderStatus): Sent<StateProto['StatusResponse']> => ({
  ...status,
  lastContactMs: contactToWire(status.lastContactMs),
  isStalled: status.isStalled ?? false,
});

export const statusFromWire = (wire: Received<StateProto['StatusResponse']>): LeaderStatus => ({
  ...wire,
  term: indexFromWire(String(wire.term), 'term'),
  commitIndex: indexFromWire(String(wire.commitIndex), 'commit_index'),
  appliedIndex: indexFromWire(String(wire.appliedIndex), 'applied_index'),
  lastContactMs: contactFromWire(wire.lastContactMs),
  isStalled: wire.isStalled || undefined,
});

export const configurationToWire = (info: RaftConfigurationInfo): Sent<StateProto['RaftConfigurationResponse']> => ({
  servers: info.servers.map((server) => ({ health: undefined, ...server })),
  index: info.index,
  cluster: info.cluster ?? '',
  foreignServers: [...(info.foreignServers ?? [])],
  serverId: info.serverId ?? '',
});

export const configurationFromWire = (
  wire: Received<StateProto['RaftConfigurationResponse']>,
): RaftConfigurationInfo => ({
  servers: wire.servers.map(({ health, ...server }) =>
    health ? { ...server, health: healthFromWire(health) } : server,
  ),
  index: indexFromWire(String(wire.index), 'index'),
  ...(wire.cluster !== '' && { cluster: wire.cluster }),
  ...(wire.foreignServers.length > 0 && { foreignServers: wire.foreignServers }),
  ...(wire.serverId !== '' && { serverId: wire.serverId }),
});

const healthFromWire = (wire: Received<StateProto['RaftServerHealth']>): RaftServerHealth => ({
  ...wire,
  lastIndex: indexFromWire(String(wire.lastIndex), 'last_index'),
  lastTerm: indexFromWire(String(wire.lastTerm), 'last_term'),
});

const CAUSES = { ELECTED: 'elected', TRANSFERRED: 'transferred', FOUND: 'found' } as const;

export const termsToWire = (terms: readonly TermInfo[]): Sent<StateProto['TermsResponse']> => ({
  terms: terms.map((one) => ({ ...one, cause: one.cause.toUpperCase() as keyof typeof CAUSES })),
});

export const termsFromWire = ({ terms }: Received<StateProto['TermsResponse']>): readonly TermInfo[] =>
  terms.map(({ term, leaderId, leader, cause, sinceMs, leaderlessMs }) => ({
    ...{ term: indexFromWire(String(term), 'term'), leaderId, leader, cause: CAUSES[cause], sinceMs },
    ...(leaderlessMs !== undefined && { leaderlessMs }),
  }));

export function operatorResultToWire(result: OperatorResult): Sent<StateProto['OperatorResponse']> {
  const { reason = '', notFound = false, denied = false, endsQuorum = false } = result.ok ? {} : result;
  return { ok: result.ok, reason, notFound, denied, endsQuorum };
}

export function operatorResultFromWire(wire: Received<StateProto['OperatorResponse']>): OperatorResult {
  const { ok, reason, notFound, denied, endsQuorum } = wire;
  if (ok) return { ok };
  return { ok, reason, ...(notFound && { notFound }), ...(denied && { denied }), ...(endsQuorum && { endsQuorum }) };
}

export type StatsGroups = Readonly<Record<string, Readonly<Record<string, string>>>>;

export const statsToWire = (stats: StatsGroups): Sent<StateProto['StatsResponse']> => ({
  groups: Object.fromEntries(Object.entries(stats).map(([group, values]) => [group, { values }])),
});

export const statsFromWire = (wire: Received<StateProto['StatsResponse']>): StatsGroups =>
  Object.fromEntries(Object.entries(wire.groups).map(([group, { values }]) => [group, values]));

const RENEWALS = { RENEWED: 'renewed', UNKNOWN_SESSION: 'unknown', NO_LEADER: 'noLeader' } as const;

export const renewalFromWire = ({ result, rows }: Received<StateProto['RenewSessionResponse']>): SessionRenewal =>
  rows.length > 0 ? { outcome: RENEWALS[result], rows } : { outcome: RENEWALS[result] };
export const renewalToWire = ({ outcome, rows }: SessionRenewal): Sent<StateProto['RenewSessionResponse']> => ({
  result: outcome === 'renewed' ? 'RENEWED' : outcome === 'unknown' ? 'UNKNOWN_SESSION' : 'NO_LEADER',
  rows,
});

const LEASE_RENEWALS = {
  LEASE_RENEWED: 'renewed',
  LEASE_UNKNOWN: 'unknown',
  LEASE_REPLACED: 'replaced',
  LEASE_DENIED: 'denied',
} as const;

export const leaseKeysFromWire = (leases: readonly Received<StateProto['Lease']>[]): LeaseKey[] =>
  leases.map(({ instance, lease, hold }) => ({ instance: decodedName(instance), lease, hold: Number(hold) }));

export const leaseRenewalsToWire = (
  results: readonly LeaseRenewal[] | 'noLeader',
): Sent<StateProto['RenewLeasesResponse']> =>
  results === 'noLeader'
    ? { noLeader: true, results: [] }
    : { noLeader: false, results: results.map((one) => `LEASE_${one.toUpperCase()}` as keyof typeof LEASE_RENEWALS) };

/** `count`: how many were asked for. */
export function leaseRenewalsFromWire(
  wire: Received<StateProto['RenewLeasesResponse']>,
  count: number,
): readonly LeaseRenewal[] | 'noLeader' {
  if (wire.noLeader) return 'noLeader';
  if (wire.results.length !== count) throw invalid('results', `has ${wire.results.length} entries instead of ${count}`);
  return wire.results.map((one) => LEASE_RENEWALS[one]);
}
