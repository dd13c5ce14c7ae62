import {
  HIDDEN_ROWS_MAX,
  lacksForChanges,
  visibleChange,
  visiblePerson,
  withoutPastValues,
  type Grant,
} from '@tribune/acl';
import { declareSize, type Clock } from '@tribune/platform';
import type { JournalEntry, JournalPage, JournalQuery } from '@tribune/protocol';
import { encodeChange, kindOf, spansNamespaces, type Change } from '@tribune/state-store';
import { decodedName, isInTenant, NO_NAME } from '@tribune/tenancy';
import { firstOf } from '../database/database';
import { authorText, NOBODY } from '../format/author';
import { headOf, type Line } from '../format/block';
import { blocksIn, changesOfKind, changesOfService, entityNamed } from '../format/keys';
import { EVERYTHING, startOf, type Place } from '../format/place';
import { readRecord } from '../format/record';
import { readStamp } from '../format/stamp';
import { purgedThrough, type Purge } from '../retention/purges';
import { completeAfter } from '../store/state';
import type { Store } from '../store/store';
import { cursorAt, directionOf, greatest, least } from './query';
import { changesBy, changesListed, changesOf, changesUnder, type Direction, type Found, type Step } from './steps';
import { tenantFilter, type HistoryOf } from './tenants';
import { aroundTime } from './times';
import { concerns } from '../format/share';

/** A page ends after this time, with what was found until then. */
const SEARCH_MS = 200;
/** Bytes of rows per page. */
const PAGE_BYTES = declareSize({ name: 'journal.pageBytes', default: 4 << 20, min: 256 });
/** Up to so many changes below a prefix are sorted; all others are found in the list of all changes. */
const SORTED_MAX = 4_000;

/** Finds changes, page by page. Each step of a search takes a few milliseconds of the event loop at most. */
export class Reader {
  constructor(
    private readonly store: Store,
    private readonly clock: Clock,
    private readonly purges: () => readonly Purge[],
    private readonly historyOf: HistoryOf,
  ) {}

  async read(query: JournalQuery, grant: Grant, signal?: AbortSignal): Promise<JournalPage> {
    const hidden: Change[] = [];
    const page = await this.search(query, grant, hidden, signal);
    if (hidden.length > 0) grant.noteLacks?.(lacksForChanges(grant.authorizer, hidden));
    return page;
  }

  /** Adds the first changes that the token may not see to `hidden`. */
  private async search(
    query: JournalQuery,
    grant: Grant,
    hidden: Change[],
    signal?: AbortSignal,
  ): Promise<JournalPage> {
    const { authorizer } = grant;
    const direction = await this.withinTimes(query, directionOf(query));
    const deadlineMs = this.clock.monotonicMs() + SEARCH_MS;
    const accepts = filterOf(query);
    const isOfTenant = tenantFilter(query, authorizer, this.historyOf, this.store);
    const purges = this.purges();
    const entries: JournalEntry[] = [];
    const page = async (next?: Place): Promise<JournalPage> => ({
      ...(await this.page(entries, this.beginningOf(query, purges), next)),
      ...(query.includesDeleted && authorizer.isUnlimited && this.shares()),
    });
    let bytes = 0;
    for await (const { found, through } of await this.steps(query, direction)) {
      signal?.throwIfAborted();
      for (const each of found) {
        const stored = isPurged(each, purges) ? undefined : readRecord(each.record, each.entity);
        const isOwn = stored && isOfTenant(stored.change, each.place.revision);
        if (!stored || !(isOwn instanceof Promise ? await isOwn : isOwn)) continue;
        const entry = entryOf(each.place, stored, grant);
        if (!entry && hidden.length < HIDDEN_ROWS_MAX) hidden.push(stored.change);
        if (!entry || !accepts(entry)) continue;
        bytes += entry.change.length;
        if (entries.push(entry) === query.limit || PAGE_BYTES.isReachedBy(bytes)) return page(each.place);
      }
      if (this.clock.monotonicMs() > deadlineMs) return page(through);
    }
    return page();
  }

  /** The revision after which no change of the subject is missing. */
  private beginningOf(query: JournalQuery, purges: readonly Purge[]): number {
    const { subject, throughRevision } = query;
    const { state } = this.store;
    const isOfKeys = subject?.of === 'key' || subject?.of === 'keyPrefix';
    const purged = isOfKeys ? purgedThrough(purges, subject.name) : 0;
    const trimmed = Object.entries(state.trimmed ?? {}).map(([share, last]) => (concerns(query, share) ? last : 0));
    return Math.max(
      completeAfter(state),
      ...trimmed,
      purged === Infinity ? (throughRevision ?? state.through) : purged,
    );
  }

  /** A server that copies changes must know which shares lack some. */
  private shares(): Pick<JournalPage, 'shares'> {
    const { state } = this.store;
    return state.trimmed ? { shares: { completeAfter: completeAfter(state), trimmed: state.trimmed } } : {};
  }

  private async page(entries: readonly JournalEntry[], revision: number, next?: Place): Promise<JournalPage> {
    const completeAfterMs = revision === 0 ? 0 : await this.timeAfter(revision);
    return { entries, ...(next && { next: cursorAt(next) }), completeAfter: revision, completeAfterMs };
  }

  private async timeAfter(revision: number): Promise<number> {
    const { database, state } = this.store;
    const next = await firstOf(database.scan(blocksIn({ from: startOf(revision + 1), to: EVERYTHING.to }), 1));
    return next ? headOf(next[1]).firstMs : state.lastMs;
  }

  /** Leaves out the blocks before and after the times of a query. */
  private async withinTimes({ subject, sinceMs, untilMs }: JournalQuery, direction: Direction): Promise<Direction> {
    // These have few changes, which is faster than to look for the times.
    if (subject?.of === 'key' || subject?.of === 'entry') return direction;
    const { database } = this.store;
    let { from, to } = direction.span;
    if (sinceMs !== undefined) from = greatest(from, (await aroundTime(database, sinceMs)).before);
    if (untilMs !== undefined) to = least(to, (await aroundTime(database, untilMs + 1)).after);
    return { ...direction, span: { from, to } };
  }

  private async steps(query: JournalQuery, direction: Direction): Promise<AsyncIterable<Step>> {
    const { database } = this.store;
    const { subject, kinds, author, tenant } = query;
    const { span, reverse } = direction;
    if (subject?.of === 'service') return changesBy(database, [changesOfService(subject.name, span)], reverse);
    if (subject && subject.of !== 'keyPrefix') return changesOf(database, entityNamed(subject), direction);
    const prefix = subject && entityNamed(spansNamespaces(subject.name) ? { ...subject, name: NO_NAME } : subject);
    const sorted = prefix && (await changesUnder(database, prefix, direction, SORTED_MAX));
    if (sorted) return sorted;
    // There are few changes of other kinds among those of keys.
    if (!prefix && kinds && !kinds.includes('kv')) {
      const ranges = [...new Set(kinds)].map((kind) => changesOfKind(kind, span));
      return changesBy(database, ranges, reverse);
    }
    const wanted = (line: Line): boolean =>
      (!kinds || kinds.includes(line.kind)) &&
      (!prefix || line.entity.startsWith(prefix)) &&
      (!tenant || !line.entity.startsWith('k') || isInTenant(tenant, decodedName(line.entity.slice(1))));
    return changesListed(database, direction, { line: wanted, author: isAuthor(author) });
  }
}

const isPurged = ({ entity, place }: Found, purges: readonly Purge[]): boolean =>
  purges.length > 0 && entity.startsWith('k') && place.revision <= purgedThrough(purges, entity.slice(1));

const isAuthor = (wanted = ''): ((text: string) => boolean) => {
  const part = wanted.toLowerCase();
  return (text) => text.includes(part);
};

function filterOf({ kinds, author, sinceMs = 0, untilMs = Infinity }: JournalQuery): (entry: JournalEntry) => boolean {
  const isWanted = isAuthor(author);
  return (entry) =>
    (!kinds || kinds.includes(entry.kind)) &&
    entry.timeMs >= sinceMs &&
    entry.timeMs <= untilMs &&
    (!author || isWanted(authorText(entry.author)));
}

/** Undefined if the token may not see it. */
function entryOf(
  place: Place,
  stored: NonNullable<ReturnType<typeof readRecord>>,
  grant: Grant,
): JournalEntry | undefined {
  const { authorizer } = grant;
  const visible = authorizer.isUnlimited ? stored.change : visibleChange(authorizer, stored.change);
  if (!visible) return undefined;
  const shown = withoutPastValues(grant, visible, place.revision);
  const { author = NOBODY, message = '' } = readStamp(stored.stamp) ?? {};
  return {
    revision: place.revision,
    position: place.position,
    timeMs: stored.timeMs,
    kind: kindOf(visible),
    author: visiblePerson(authorizer, author),
    message,
    change: encodeChange(shown),
    ...(shown !== visible && { lacksValues: true }),
  };
}
