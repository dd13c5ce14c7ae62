/** Revisions; both are inclusive. */
export interface Missing {
  readonly from: number;
  readonly to: number;
}

/** Changes that this server has not seen: it was away, or its disk was too slow. */
export interface Gap extends Missing {
  /** The time of the last change before it. */
  readonly sinceMs: number;
  /** The time of the first change behind it; undefined while there is none. */
  readonly untilMs?: number;
}

/** Revisions, by the names of shares. */
export type Trimmed = Readonly<Record<string, number>>;

/** What is known about the whole journal. It is written with each batch of changes. */
export interface JournalState {
  /** All changes up to this revision have been written, or are in a gap. */
  readonly through: number;
  /** The same when the disk was last synchronised. After a power failure, the Raft log has the changes from there on. */
  readonly durable: number;
  /** The time of the newest change. */
  readonly lastMs: number;
  /** Size of all records. */
  readonly bytes: number;
  /** Everything up to this revision may have been removed. */
  readonly removed: number;
  /** The same for the shares that have lost later changes, because they were the largest of a full journal. */
  readonly trimmed?: Trimmed | undefined;
  /** In ascending order, none of them adjacent. */
  readonly gaps: readonly Gap[];
}

export const EMPTY: JournalState = { through: 0, durable: 0, lastMs: 0, bytes: 0, removed: 0, gaps: [] };

export const encodeState = (state: JournalState): Buffer => Buffer.from(JSON.stringify(state));
export const decodeState = (bytes: Buffer): JournalState => ({ ...EMPTY, ...(JSON.parse(String(bytes)) as object) });

/** After this revision nothing is missing, except in shares that were trimmed. */
export const completeAfter = ({ removed, gaps }: JournalState): number => Math.max(removed, gaps.at(-1)?.to ?? 0);

/** Adds to what was trimmed, and forgets the shares that have lost no more than all others. */
export function withTrimmed(
  { trimmed, removed }: Pick<JournalState, 'trimmed' | 'removed'>,
  more: Trimmed = {},
): Trimmed | undefined {
  const all = { ...trimmed };
  for (const [share, revision] of Object.entries(more)) all[share] = Math.max(all[share] ?? 0, revision);
  const later = Object.entries(all).filter(([, revision]) => revision > removed);
  return later.length > 0 ? Object.fromEntries(later) : undefined;
}

/** Adds a gap at the end; it continues the last one if there is nothing between them. */
export function withGap(gaps: readonly Gap[], { from, to }: Missing, sinceMs: number): readonly Gap[] {
  const last = gaps.at(-1);
  if (!last || last.to + 1 < from) return [...gaps, { from, to, sinceMs }];
  return [...gaps.slice(0, -1), { from: last.from, to: Math.max(last.to, to), sinceMs: last.sinceMs }];
}

/** There is a change behind the last gap now. */
export function endedAt(gaps: readonly Gap[], timeMs: number): readonly Gap[] {
  const last = gaps.at(-1);
  return last && last.untilMs === undefined ? [...gaps.slice(0, -1), { ...last, untilMs: timeMs }] : gaps;
}
