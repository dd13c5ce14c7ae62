import { createHash } from 'node:crypto';
import { BoundedMap, type Clock, type Timer } from '@tribune/platform';
import { ApiError, invalidArgument, type PageOptions, type Revisioned } from '@tribune/protocol';

/** Sizes are estimates, so this is half of what a default client accepts. */
const PAGE_BYTES = 2 << 20;
const KEPT_MS = 60_000;
const LISTS_MAX = 256;
/** A list shares its rows with the state, and costs this much only if all of them are replaced meanwhile. */
const KEPT_BYTES_MAX = 256 << 20;
/** A page token has the list's revision, the position in it, and its digest. */
const TOKEN = /^([1-9]\d{0,14})\.([1-9]\d{0,9})\.([\w-]{43})$/;

export type List<Row> = Revisioned<readonly Row[]>;

export interface RowKind<Row> {
  readonly name: string;
  readonly bytesOf: (row: Row) => number;
  /** Returns a text that is the same on all servers, and changes whenever the row does. */
  readonly versionOf: (row: Row) => string;
}

export interface Listing<Row> {
  readonly kind: RowKind<Row>;
  readonly read: () => Promise<List<Row>>;
  /** Reads the list as it was at a revision, if the rows have a history. */
  readonly readAt?: (revision: number) => Promise<List<Row>>;
}

interface KeptList {
  readonly list: List<unknown>;
  expiry: Timer;
}

/**
 * Divides lists into pages of one revision. It keeps a list between its pages. A process that does not have the list reads it again,
 * and continues only if the digest shows that it has the same rows.
 */
export class Pages {
  private readonly kept = new BoundedMap<string, KeptList>({
    sizeMax: LISTS_MAX,
    weightMax: KEPT_BYTES_MAX,
    onEvict: ({ expiry }) => expiry.cancel(),
  });

  constructor(private readonly clock: Clock) {}

  /** `scope` identifies the request and the caller's current permissions. A kept list is used only within its scope. */
  async read<Row>(
    scope: string,
    { size, token }: NonNullable<PageOptions['page']>,
    listing: Listing<Row>,
  ): Promise<List<Row>> {
    const { kind } = listing;
    const { list, digest, from } = token === '' ? await first(listing) : await this.resume(scope, token, listing);
    const value = rowsOfPage(list.value, from, size, kind);
    const [to, totalSize] = [from + value.length, list.value.length];
    if (to < totalSize) this.keep(keyOf(scope, digest), list, kind);
    return { ...list, value, page: { nextToken: to < totalSize ? `${list.revision}.${to}.${digest}` : '', totalSize } };
  }

  private async resume<Row>(scope: string, token: string, listing: Listing<Row>): Promise<Position<Row>> {
    const parts = TOKEN.exec(token);
    if (!parts) throw invalidArgument('page_token', 'is not the next_page_token of a response');
    const [revision, from, digest] = [Number(parts[1]), Number(parts[2]), parts[3]!];
    const known = this.kept.get(keyOf(scope, digest))?.list as List<Row> | undefined;
    return { list: { ...(known ?? (await readAgain(listing, revision, digest))), revision }, digest, from };
  }

  private keep<Row>(key: string, list: List<Row>, { bytesOf }: RowKind<Row>): void {
    const expiry = this.clock.setTimer(KEPT_MS, () => void this.kept.delete(key));
    const known = this.kept.use(key);
    if (known) {
      known.expiry.cancel();
      known.expiry = expiry;
      return;
    }
    const bytes = list.value.reduce((sum, row) => sum + bytesOf(row), 0);
    this.kept.set(key, { list: { ...list, value: [...list.value] }, expiry }, Math.min(bytes, KEPT_BYTES_MAX));
  }
}

interface Position<Row> {
  readonly list: List<Row>;
  readonly digest: string;
  readonly from: number;
}

const hashOf = (text: string): string => createHash('sha256').update(text).digest('base64url');
const keyOf = (scope: string, digest: string): string => hashOf(digest + scope);
const digestOf = <Row>({ value }: List<Row>, { versionOf }: RowKind<Row>): string =>
  hashOf(JSON.stringify(value.map(versionOf)));

async function first<Row>({ read, kind }: Listing<Row>): Promise<Position<Row>> {
  const list = await read();
  return { list, digest: digestOf(list, kind), from: 0 };
}

async function readAgain<Row>(
  { read, readAt, kind }: Listing<Row>,
  revision: number,
  digest: string,
): Promise<List<Row>> {
  const current = await read();
  if (digestOf(current, kind) === digest) return current;
  const past = await readAt?.(revision);
  if (past && digestOf(past, kind) === digest) return past;
  throw new ApiError(
    { code: 'FAILED_PRECONDITION' },
    `the list of revision ${revision} is no longer known: start again with the first page`,
  );
}

function rowsOfPage<Row>(rows: readonly Row[], from: number, size: number, { bytesOf }: RowKind<Row>): readonly Row[] {
  const end = Math.min(rows.length, from + size);
  let to = from;
  for (let bytes = 0; to < end; to++) {
    bytes += bytesOf(rows[to]!);
    if (bytes > PAGE_BYTES && to > from) break;
  }
  return rows.slice(from, to);
}
