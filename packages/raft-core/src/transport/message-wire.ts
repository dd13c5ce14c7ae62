/** Converts messages to `raft.v1` and back. Decoding validates every field and throws on invalid messages. */
import type { RaftProto, Received, Sent } from '@tribune/protocol';
import type { Append, Entry, EntryKind, LogPosition, Message } from '../core/message';
import type { SenderFacts } from '../node/peer-gate';
import { packEntries, unpackEntries } from './packed-entries';
import { integer, invalid, logIndex, term as termOf } from './wire-fields';

const WIRE_KINDS = { command: 'COMMAND', noop: 'NOOP', configuration: 'CONFIGURATION' } as const satisfies Record<
  EntryKind,
  string
>;
const KINDS = new Map<string, EntryKind>(Object.entries(WIRE_KINDS).map(([kind, wire]) => [wire, kind as EntryKind]));

/** The encoding of the entries in an append; only receivers that announced it get packed ones. */
export type EntriesForm = 'packed' | 'messages';

export function messageToWire(
  message: Message,
  form: EntriesForm = 'messages',
  { cluster = '', aclMode }: SenderFacts = {},
): Sent<RaftProto['PeerMessage']> {
  const { from, to, term } = message;
  switch (message.type) {
    case 'voteRequest':
      return { from, to, term, cluster, aclMode, voteRequest: message };
    case 'voteResponse':
      return { from, to, term, cluster, aclMode, voteResponse: message };
    case 'append': {
      const { previous, commitIndex, isNotice } = message;
      const { entries, packed } = entriesToWire(message.entries, form);
      return { from, to, term, cluster, aclMode, append: { previous, commitIndex, isNotice, entries, packed } };
    }
    case 'appendAccepted':
      return { from, to, term, cluster, aclMode, appendAccepted: message };
    case 'appendRejected':
      return { from, to, term, cluster, aclMode, appendRejected: message };
    case 'heartbeat': {
      const {
        commitIndex,
        leaderCommitIndex,
        readToken,
        recovery,
        quiesceTicks: restTicks,
        answersReads,
        isStalled,
      } = message;
      const heartbeat = { commitIndex, leaderCommitIndex, readToken, recovery, restTicks, answersReads, isStalled };
      return { from, to, term, cluster, aclMode, heartbeat };
    }
    case 'heartbeatResponse': {
      const { readToken, recoveryId, canQuiesce, isWriting } = message;
      return {
        from,
        to,
        term,
        cluster,
        aclMode,
        heartbeatResponse: { readToken, recoveryId, canRest: canQuiesce, isWriting },
      };
    }
    case 'readRequest':
      return { from, to, term, cluster, aclMode, readRequest: message };
    case 'readAnswer':
      return { from, to, term, cluster, aclMode, readAnswer: message };
    case 'timeoutNow':
      return { from, to, term, cluster, aclMode, timeoutNow: {} };
    case 'installSnapshot':
      throw invalid('body', 'snapshots are sent on a separate stream');
  }
}

function entriesToWire(
  entries: Append['entries'],
  form: EntriesForm,
): Pick<Sent<RaftProto['Append']>, 'entries' | 'packed'> {
  if (entries.length === 0) return { entries: [], packed: undefined };
  if (form === 'packed') return { entries: [], packed: packEntries(entries) };
  return {
    entries: entries.map(({ term, kind, data }) => ({ term, kind: WIRE_KINDS[kind], data })),
    packed: undefined,
  };
}

export function messageFromWire(wire: Received<RaftProto['PeerMessage']>): Message {
  // Named in each message: V8 is slow to spread an object and add to it.
  const { from, to } = wire;
  const term = termOf(wire.term, 'term');
  switch (wire.body) {
    case 'voteRequest': {
      const { preVote, transfer, last } = wire.voteRequest!;
      return { from, to, term, type: 'voteRequest', preVote, transfer, last: positionFromWire(last, 'last') };
    }
    case 'voteResponse': {
      const { preVote, granted } = wire.voteResponse!;
      return { from, to, term, type: 'voteResponse', preVote, granted };
    }
    case 'append': {
      const previous = positionFromWire(wire.append!.previous, 'previous');
      const entries = entriesFromWire(wire.append!, previous.index + 1);
      return {
        from,
        to,
        term,
        type: 'append',
        previous,
        entries,
        commitIndex: logIndex(wire.append!.commitIndex, 'commitIndex'),
        isNotice: wire.append!.isNotice,
      };
    }
    case 'appendAccepted':
      return {
        from,
        to,
        term,
        type: 'appendAccepted',
        matchIndex: logIndex(wire.appendAccepted!.matchIndex, 'matchIndex'),
      };
    case 'appendRejected': {
      const { rejected, hint } = wire.appendRejected!;
      const position = positionFromWire(hint, 'hint');
      return {
        from,
        to,
        term,
        type: 'appendRejected',
        rejected: logIndex(rejected, 'rejected'),
        hint: position,
      };
    }
    case 'heartbeat': {
      const { commitIndex, leaderCommitIndex, readToken, recovery, restTicks, answersReads, isStalled } =
        wire.heartbeat!;
      return {
        from,
        to,
        term,
        type: 'heartbeat',
        commitIndex: logIndex(commitIndex, 'commitIndex'),
        leaderCommitIndex: logIndex(leaderCommitIndex ?? 0, 'leaderCommitIndex') || undefined,
        readToken: integer(readToken, 'readToken'),
        recovery: recovery ? { id: recovery.id, upTo: logIndex(recovery.upTo, 'recovery.upTo') } : undefined,
        quiesceTicks: restTicks,
        answersReads: answersReads || undefined,
        isStalled: isStalled || undefined,
      };
    }
    case 'heartbeatResponse':
      return {
        from,
        to,
        term,
        type: 'heartbeatResponse',
        readToken: integer(wire.heartbeatResponse!.readToken, 'readToken'),
        recoveryId: wire.heartbeatResponse!.recoveryId,
        canQuiesce: wire.heartbeatResponse!.canRest,
        isWriting: wire.heartbeatResponse!.isWriting || undefined,
      };
    case 'readRequest':
      return { from, to, term, type: 'readRequest', token: integer(wire.readRequest!.token, 'token') };
    case 'readAnswer': {
      const { token, index } = wire.readAnswer!;
      return { from, to, term, type: 'readAnswer', token: integer(token, 'token'), index: logIndex(index, 'index') };
    }
    case 'timeoutNow':
      return { from, to, term, type: 'timeoutNow' };
    default:
      throw invalid('body', `${wire.body ?? 'nothing'} is not a message`);
  }
}

export function positionFromWire(wire: Received<RaftProto['Position']> | null, field: string): LogPosition {
  if (!wire) throw invalid(field, 'missing');
  return { index: logIndex(wire.index, `${field}.index`), term: termOf(wire.term, `${field}.term`) };
}

function entriesFromWire({ entries, packed }: Received<RaftProto['Append']>, first: number): readonly Entry[] {
  if (!packed || packed.length === 0) return entries.map((entry, i) => entryFromWire(entry, first + i));
  if (entries.length > 0) throw invalid('packed', 'the entries are set twice');
  return unpackEntries(packed, first);
}

function entryFromWire({ term, kind, data }: Received<RaftProto['Entry']>, index: number): Entry {
  const known = KINDS.get(kind);
  if (!known) throw invalid('entries.kind', `${kind} is unknown`);
  return { index, term: termOf(term, 'entries.term'), kind: known, data };
}

export const factsFromWire = (wire: { readonly cluster: string; readonly aclMode: string }): SenderFacts => ({
  cluster: wire.cluster || undefined,
  aclMode: wire.aclMode || undefined,
});
