import type { Origin } from '../api/origin';
import {
  BATCH_ITEMS_MAX,
  type FenceResult,
  type LeaderStatus,
  type ProposeResult,
  type RenewalRequest,
  type SessionRenewal,
  type TermConfirmation,
} from '../api/state';
import type { Received, StateProto } from '../grpc/messages';
import { RETRY_ELSEWHERE } from '../grpc/rate-limit';
import * as wire from '../grpc/state-wire';
import type { Method } from './method';
import { refusalOf, RESPONSE_MS } from './single-calls';

type StateMethod<Item, Result, Response extends keyof StateProto> = Method<
  Item,
  Result,
  Received<StateProto[Response]>
>;

export interface Proposal {
  readonly command: Uint8Array;
  /** The access token of the request; '' if it has none. */
  readonly token: string;
  readonly origin: Origin;
}

export const sizeOf = ({ command, token, origin }: Proposal): number =>
  command.length + token.length + origin.message.length;

/** Only a single command may exceed this. */
const MESSAGE_BYTES_MAX = 1 << 20;

export const WRITES: StateMethod<Proposal, ProposeResult, 'ProposeResults'> = {
  open: ({ stub, metadata }) => stub.propose(metadata),
  batchSize(queue) {
    let bytes = 0;
    const count = queue.findIndex(({ item }) => (bytes += sizeOf(item)) > MESSAGE_BYTES_MAX);
    return count < 0 ? queue.length : Math.max(1, count);
  },
  encode: (items, firstId) => ({
    proposals: items.map(({ command, token, origin: { node, address, message } }, at) => {
      return { id: firstId + at, command, token: token || undefined, node, address, message: message || undefined };
    }),
  }),
  decode: ({ results }) => results.map((result) => [Number(result.id), wire.proposeResultFromWire(result)]),
  isClosing: ({ closing }) => closing,
  responseMs: 30_000,
  unreachable: { kind: 'noLeader' },
  unknown: (reason) => ({ kind: 'unknown', reason }),
  // Each server has a rate limit of its own, so the agent's server may accept what the leader has refused.
  isNotExecuted: (result) =>
    result.kind === 'noLeader' || (result.kind === 'refused' && result.reason === RETRY_ELSEWHERE),
};

const REPEATABLE = {
  batchSize: (queue: readonly unknown[]): number => BATCH_ITEMS_MAX.limit(queue.length),
  responseMs: RESPONSE_MS,
  refused: (_: unknown, error: unknown): Promise<never> => Promise.reject(refusalOf(error)),
};

const inOrder = <Result>(sent: ReadonlyMap<number, unknown>, resultAt: (place: number) => Result): [number, Result][] =>
  [...sent.keys()].map((id, place) => [id, resultAt(place)]);

export const FENCES: StateMethod<void, FenceResult, 'ReadFenceResponse'> = {
  ...REPEATABLE,
  open: ({ stub, metadata }) => stub.readFences(metadata),
  encode: () => ({}),
  decode: (response, sent) => inOrder(sent, () => wire.fenceFromWire(response)),
  unreachable: { kind: 'noLeader' },
};

export const STATUSES: StateMethod<void, LeaderStatus | undefined, 'StatusResponse'> = {
  ...REPEATABLE,
  open: ({ stub, metadata }) => stub.statuses(metadata),
  encode: () => ({}),
  decode: (response, sent) => inOrder(sent, () => wire.statusFromWire(response)),
  unreachable: undefined,
};

const renewalsToWire = (requests: readonly RenewalRequest[]): object => ({
  renewals: requests.map(({ id, token, tenant }) => ({ id, token, ...tenant })),
});

/** The result is undefined for a refusal, whose reason only a single call tells. */
const renewalIn = (result: Received<StateProto['SessionRenewalResult']> | undefined): SessionRenewal | undefined =>
  result?.response ? wire.renewalFromWire(result.response) : undefined;

export const RENEWALS: StateMethod<RenewalRequest, SessionRenewal | undefined, 'SessionRenewalResults'> = {
  ...REPEATABLE,
  open: ({ stub, metadata }) => stub.renewSessions(metadata),
  encode: renewalsToWire,
  decode: ({ results }, sent) => inOrder(sent, (at) => renewalIn(results[at])),
  unreachable: { outcome: 'noLeader' },
  refused: () => undefined,
  isNotExecuted: (result) => result?.outcome === 'noLeader',
};

/** Each item gets the confirmation with only its own renewal. */
export const CONFIRMATIONS: StateMethod<RenewalRequest | undefined, TermConfirmation | undefined, 'TermConfirmation'> =
  {
    ...REPEATABLE,
    open: ({ stub, metadata }) => stub.confirmTerms(metadata),
    encode: (items) => renewalsToWire(items.filter((item) => item !== undefined)),
    decode({ term, serverId, voters, revision, results }, sent) {
      let at = 0;
      return [...sent].map(([id, { item }]) => {
        const renewals = item ? [renewalIn(results[at++])] : [];
        return [id, term ? { term, serverId, voters, revision: Number(revision), renewals } : undefined];
      });
    },
    unreachable: undefined,
    refused: () => undefined,
  };
