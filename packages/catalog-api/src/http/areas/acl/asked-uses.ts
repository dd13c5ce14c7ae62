import { ANONYMOUS_ACCESSOR, lastUse, TOKEN_USES, tokenOf, unusedSinceMs } from '@tribune/acl';
import { formatTime, parseTime, quoteGo } from '@tribune/http-api';
import type { Query } from '@tribune/platform/http';
import { badRequest } from '@tribune/platform/http-error';
import { latestEntryIndex, type EntryRow, type ReadTables } from '@tribune/state-store';
import { parseSpan } from '../journal/moment';

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;
const SPAN = 'it must be a duration of at least 1h, such as 90d or 12h: uses are known to the hour';

/** What a request wants to know about the use of tokens: `?last-use`, and `?unused-for=90d` for those that can go. */
export class AskedUses {
  readonly watch = [`entries/${TOKEN_USES}`];

  private constructor(
    private readonly unusedForMs: number | undefined,
    private readonly nowMs: number,
  ) {}

  /** Undefined: nothing, as in Consul. */
  static of(query: Query, nowMs: number): AskedUses | undefined {
    const span = query.get('unused-for');
    const unusedForMs = span === '' ? undefined : parseSpan(span);
    if (span !== '' && (unusedForMs ?? 0) < HOUR_MS) throw badRequest(`Invalid unused-for ${quoteGo(span)}: ${SPAN}`);
    return span !== '' || query.has('last-use') ? new AskedUses(unusedForMs, nowMs) : undefined;
  }

  /** The answer also depends on the time, to the minute. */
  get variant(): string | undefined {
    return this.unusedForMs === undefined ? undefined : String(Math.floor(this.nowMs / MINUTE_MS));
  }

  indexOf(tables: ReadTables): number {
    return latestEntryIndex(tables, [TOKEN_USES]);
  }

  isSelected(tables: ReadTables, row: EntryRow): boolean {
    const { AccessorID } = tokenOf(row);
    if (this.unusedForMs === undefined) return true;
    if (AccessorID === ANONYMOUS_ACCESSOR) return false;
    const sinceMs = unusedSince(tables, row);
    return sinceMs !== undefined && this.nowMs - sinceMs >= this.unusedForMs;
  }

  /** The members that a token gets. */
  membersOf(tables: ReadTables, row: EntryRow): Readonly<Record<string, unknown>> {
    const use = lastUse(tables, tokenOf(row).AccessorID);
    const sinceMs = unusedSince(tables, row);
    const { node = '', address = '' } = use?.place ?? {};
    return {
      LastUse: use ? { Time: formatTime(use.atMs), Node: node, Address: address } : null,
      ...(sinceMs !== undefined && { UnusedSince: formatTime(sinceMs) }),
    };
  }
}

function unusedSince(tables: ReadTables, row: EntryRow): number | undefined {
  const { AccessorID, CreateTime } = tokenOf(row);
  return unusedSinceMs(tables, AccessorID, parseTime(CreateTime) ?? 0);
}
