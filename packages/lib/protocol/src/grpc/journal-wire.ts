import { status } from '@grpc/grpc-js';
import { decodedName } from '@tribune/tenancy';
import {
  JOURNAL_KINDS,
  type Author,
  type JournalEntry,
  type JournalKind,
  type JournalPage,
  type JournalQuery,
  type JournalSubject,
} from '../api/journal';
import type { JournalProto, Received, Sent } from './messages';
import { RpcError } from './server';
import type { Uint64 } from './wire-fields';

const SUBJECTS: readonly string[] = ['key', 'keyPrefix', 'service', 'node', 'entry'] satisfies JournalSubject['of'][];
const NOBODY: Author = { accessor: '', description: '', node: '', address: '' };

/** 0 and '' stand for no condition. */
export const queryToWire = (query: JournalQuery): Sent<JournalProto['ReadRequest']> => ({
  subject: query.subject && { kind: undefined, ...query.subject },
  kinds: query.kinds,
  author: query.author,
  afterRevision: query.afterRevision,
  throughRevision: query.throughRevision,
  sinceMs: query.sinceMs,
  untilMs: query.untilMs,
  oldestFirst: query.order === 'oldestFirst',
  limit: query.limit,
  cursor: query.cursor,
  partition: query.tenant?.partition,
  namespace: query.tenant?.namespace,
  includesDeleted: query.includesDeleted,
});

export function queryFromWire(wire: Received<JournalProto['ReadRequest']>): JournalQuery {
  const { subject, kinds, author, limit, cursor, partition, namespace, includesDeleted } = wire;
  return {
    subject: subject ? subjectFromWire(subject) : undefined,
    kinds: kinds.length > 0 ? kinds.map(kindFromWire) : undefined,
    author: author || undefined,
    afterRevision: numberFromWire(wire.afterRevision),
    throughRevision: numberFromWire(wire.throughRevision),
    sinceMs: numberFromWire(wire.sinceMs),
    untilMs: numberFromWire(wire.untilMs),
    order: wire.oldestFirst ? 'oldestFirst' : 'newestFirst',
    limit,
    cursor: cursor || undefined,
    ...(partition && namespace && { tenant: { partition, namespace } }),
    ...(includesDeleted && { includesDeleted }),
  };
}

export const pageToWire = ({ next = '', shares, ...page }: JournalPage): Sent<JournalProto['ReadResponse']> => ({
  ...page,
  entries: page.entries.map((entry) => ({ lacksValues: false, ...entry })),
  next,
  trimmedShares: shares?.trimmed ?? {},
  othersCompleteAfter: shares?.completeAfter ?? 0,
});

export const pageFromWire = ({
  entries,
  next,
  completeAfter,
  completeAfterMs,
  trimmedShares,
  othersCompleteAfter,
}: Received<JournalProto['ReadResponse']>): JournalPage => ({
  entries: entries.map(entryFromWire),
  ...(next !== '' && { next }),
  completeAfter: Number(completeAfter),
  completeAfterMs: Number(completeAfterMs),
  ...(Object.keys(trimmedShares).length > 0 && {
    shares: {
      completeAfter: Number(othersCompleteAfter),
      trimmed: Object.fromEntries(Object.entries(trimmedShares).map(([share, last]) => [share, Number(last)])),
    },
  }),
});

const entryFromWire = ({
  revision,
  position,
  timeMs,
  kind,
  author,
  message,
  change,
  lacksValues,
}: Received<JournalProto['Entry']>): JournalEntry => ({
  revision: Number(revision),
  position,
  timeMs: Number(timeMs),
  kind: kindFromWire(kind),
  author: author ?? NOBODY,
  message,
  change,
  ...(lacksValues && { lacksValues }),
});

const numberFromWire = (wire: Uint64): number | undefined => (wire === '0' ? undefined : Number(wire));

function subjectFromWire({ of, name, kind }: Received<JournalProto['Subject']>): JournalSubject {
  if (!SUBJECTS.includes(of)) throw invalidQuery('subject.of', `${of} is unknown`);
  return of === 'entry' ? { of, kind, name: decodedName(name) } : { of: of as 'key', name: decodedName(name) };
}

function kindFromWire(kind: string): JournalKind {
  if ((JOURNAL_KINDS as readonly string[]).includes(kind)) return kind as JournalKind;
  throw invalidQuery('kinds', `${kind} is unknown`);
}

/** A query of the journal is not valid. */
export const invalidQuery = (field: string, problem: string): RpcError =>
  new RpcError(status.INVALID_ARGUMENT, `${field}: ${problem}`);
