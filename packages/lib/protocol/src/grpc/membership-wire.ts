import {
  DETECTIONS,
  type Coordinate,
  type Detection,
  type DetectionKind,
  type KeyringResponse,
  type MemberQueryOutcome,
  type MembershipEvent,
  type Pool,
  type QueryEvent,
  type UserEvent,
} from '../api/membership';
import type { Member, MemberStatus } from '@tribune/model';
import type { MembershipProto, Received, Sent } from './messages';
import { WireError } from './state-wire';

/** `membership.v1` messages as proto-loader presents them, and their conversion. Total: what is unknown is an error. */

export function queryOutcomeToWire(outcome: MemberQueryOutcome): Sent<MembershipProto['QueryResponse']> {
  if (!outcome.ok) return { refused: outcome.reason };
  return { answers: { acks: outcome.acks, responses: Object.fromEntries(outcome.responses) } };
}

export function queryOutcomeFromWire({
  answers,
  refused,
}: Received<MembershipProto['QueryResponse']>): MemberQueryOutcome {
  if (!answers) return { ok: false, reason: refused ?? '' };
  return { ok: true, acks: answers.acks, responses: new Map(Object.entries(answers.responses)) };
}

export const queryEventToWire = (event: QueryEvent): Sent<MembershipProto['QueriesResponse']> =>
  event.kind === 'listening' ? { query: null } : { query: { ...event.query, pool: poolToWire(event.query.pool) } };

export function queryEventFromWire({ query }: Received<MembershipProto['QueriesResponse']>): QueryEvent {
  if (!query) return { kind: 'listening' };
  const { pool, ltime, ...rest } = query;
  return { kind: 'query', query: { ...rest, pool: poolFromWire(pool), ltime: ltimeFromWire(ltime) } };
}

type WirePool = Received<MembershipProto['MembersRequest']>['pool'];
/** Enums have these names in capitals, after the name of the enum. */
const upper = <Name extends string>(name: Name): Uppercase<Name> => name.toUpperCase() as Uppercase<Name>;

const POOLS: Readonly<Record<Pool, WirePool>> = { lan: 'POOL_LAN', wan: 'POOL_WAN' };
const STATUSES: readonly MemberStatus[] = ['none', 'alive', 'leaving', 'left', 'failed'];
const CHANGES = ['join', 'leave', 'failed', 'update', 'reap'] as const;
const OPERATIONS = ['list', 'install', 'use', 'remove'] as const;
export type KeyringOperation = (typeof OPERATIONS)[number];

export const poolToWire = (pool: Pool): WirePool => POOLS[pool];

export function poolFromWire(pool: string): Pool {
  if (pool === 'POOL_LAN') return 'lan';
  if (pool === 'POOL_WAN') return 'wan';
  throw invalid('pool', pool);
}

export const memberToWire = (member: Member): Sent<MembershipProto['Member']> => ({
  ...member,
  status: `MEMBER_STATUS_${upper(member.status)}`,
});

export function memberFromWire(member: Received<MembershipProto['Member']> | null | undefined): Member {
  if (!member) throw invalid('member', member);
  return { ...member, tags: { ...member.tags }, status: named('MEMBER_STATUS_', STATUSES, member.status) };
}

export const userEventToWire = (event: UserEvent): Sent<MembershipProto['UserEvent']> => event;

export function userEventFromWire(event: Received<MembershipProto['UserEvent']> | null | undefined): UserEvent {
  if (!event) throw invalid('event', event);
  return { ...event, ltime: ltimeFromWire(event.ltime) };
}

function ltimeFromWire(value: string | number): number {
  const ltime = Number(value);
  if (!Number.isSafeInteger(ltime)) throw invalid('ltime', value);
  return ltime;
}

export function watchEventToWire(event: MembershipEvent): Sent<MembershipProto['WatchResponse']> {
  switch (event.kind) {
    case 'snapshot':
      return { snapshot: { pool: poolToWire(event.pool), members: event.members.map(memberToWire) } };
    case 'userEvent':
      return { userEvent: userEventToWire(event.event) };
    default:
      return {
        change: {
          kind: `CHANGE_KIND_${upper(event.kind)}`,
          pool: poolToWire(event.pool),
          member: memberToWire(event.member),
        },
      };
  }
}

export function watchEventFromWire(wire: Received<MembershipProto['WatchResponse']>): MembershipEvent {
  if (wire.snapshot) {
    const { pool, members } = wire.snapshot;
    return { kind: 'snapshot', pool: poolFromWire(pool), members: members.map(memberFromWire) };
  }
  if (wire.change) {
    const { kind, pool, member } = wire.change;
    return { kind: named('CHANGE_KIND_', CHANGES, kind), pool: poolFromWire(pool), member: memberFromWire(member) };
  }
  return { kind: 'userEvent', event: userEventFromWire(wire.userEvent) };
}

const DETECTION_KINDS = {
  probeFailed: 'DETECTION_KIND_PROBE_FAILED',
  suspected: 'DETECTION_KIND_SUSPECTED',
  confirmed: 'DETECTION_KIND_CONFIRMED',
  refuted: 'DETECTION_KIND_REFUTED',
  failed: 'DETECTION_KIND_FAILED',
  joined: 'DETECTION_KIND_JOINED',
  left: 'DETECTION_KIND_LEFT',
} as const satisfies Record<DetectionKind, string>;

export const detectionToWire = ({ pool, kind, by = '', ...rest }: Detection): Sent<MembershipProto['Detection']> => ({
  ...rest,
  pool: poolToWire(pool),
  kind: DETECTION_KINDS[kind],
  by,
});

export function detectionFromWire({ pool, kind, by, timeMs, node }: Received<MembershipProto['Detection']>): Detection {
  const known = DETECTIONS.find((one) => DETECTION_KINDS[one] === kind);
  if (!known) throw invalid('kind', kind);
  return { pool: poolFromWire(pool), kind: known, node, ...(by !== '' && { by }), timeMs: Number(timeMs) };
}

export const operationToWire = (operation: KeyringOperation) => `KEYRING_OPERATION_${upper(operation)}` as const;
export const operationFromWire = (operation: string): KeyringOperation =>
  named('KEYRING_OPERATION_', OPERATIONS, operation);

export const keyringToWire = (response: KeyringResponse): Sent<MembershipProto['KeyringPool']> => ({
  ...response,
  pool: poolToWire(response.pool),
  segment: response.segment ?? '',
  error: response.error ?? '',
});

export function keyringFromWire({
  error,
  pool,
  segment,
  ...counts
}: Received<MembershipProto['KeyringPool']>): KeyringResponse {
  return {
    ...counts,
    pool: poolFromWire(pool),
    ...(segment === '' ? {} : { segment }),
    ...(error === '' ? {} : { error }),
  };
}

export const coordinateFromWire = (coordinate: Coordinate | null | undefined): Coordinate | undefined =>
  coordinate ? { ...coordinate, vec: [...coordinate.vec] } : undefined;

function named<T extends string>(prefix: string, names: readonly T[], value: string): T {
  const found = names.find((name) => `${prefix}${name.toUpperCase()}` === value);
  if (found === undefined) throw invalid(prefix.toLowerCase().slice(0, -1), value);
  return found;
}

const invalid = (field: string, value: unknown): Error =>
  new WireError({ code: 'WIRE_INVALID', field }, `${field} is ${String(value)}, which is unknown`);
