import { declareSize, messageOf, sleep, type Clock, type Logger } from '@tribune/platform';
import type { JournalApi, JournalEntry } from '@tribune/protocol';
import { decodeChange } from '@tribune/state-store';
import { firstOf } from '../database/database';
import { authorText } from '../format/author';
import { headOf } from '../format/block';
import { blocksIn } from '../format/keys';
import { EVERYTHING, startOf } from '../format/place';
import { writeStamp } from '../format/stamp';
import { withTrimmed, type Gap, type Missing, type Trimmed } from '../store/state';
import type { Store } from '../store/store';
import { ChangeWriter } from './change-writer';

/** Another server, whose journal may have what this one has missed. */
export interface OtherServer {
  readonly journal: JournalApi;
  /** The last revision that it has applied. Rejects if it cannot be reached. */
  applied(): Promise<number>;
  close(): void;
}

export interface GapFillerCollaborators {
  readonly clock: Clock;
  readonly logger: Logger;
  /** Throws while they are not known. */
  readonly others: () => readonly OtherServer[];
  /** A token that may read everything. */
  readonly token: () => string;
}

const INTERVAL_MS = 5_000;
/** While another server does not answer. */
const INTERVAL_MS_MAX = 300_000;
/** Entries per request. */
const PAGE = declareSize({ name: 'journal.gapPage', default: 500, min: 2 });

/** Gets the changes that this server has missed from the others, the newest first. */
export class GapFiller {
  private readonly stopping = new AbortController();
  private running: Promise<void> | undefined;

  constructor(
    private readonly store: Store,
    private readonly collaborators: GapFillerCollaborators,
  ) {}

  start(): void {
    this.running = this.run();
  }

  async stop(): Promise<void> {
    this.stopping.abort();
    await this.running;
  }

  private async run(): Promise<void> {
    const { clock, logger } = this.collaborators;
    const { signal } = this.stopping;
    for (let waitMs = INTERVAL_MS; ;) {
      await sleep(clock, waitMs, signal);
      if (signal.aborted) return;
      const gap = this.store.state.gaps.at(-1);
      const problem = gap && (await this.fill(gap).catch(messageOf));
      waitMs = problem ? Math.min(2 * waitMs, INTERVAL_MS_MAX) : INTERVAL_MS;
      if (problem && !signal.aborted) logger.info('changes are still missing in the journal', { ...gap, problem });
    }
  }

  /** From the server that has the longest history. Returns why something is still missing. */
  private async fill(gap: Gap): Promise<string | undefined> {
    const others = this.collaborators.others();
    try {
      const answers = await Promise.allSettled(others.map((other) => this.completeAfter(other, gap)));
      const starts = answers.map((answer) => (answer.status === 'fulfilled' ? answer.value : Infinity));
      const start = Math.min(gap.to, ...starts);
      if (start < gap.to) await this.fillAfter(start, gap, others[starts.indexOf(start)]!.journal);
      const silent = answers.find((answer) => answer.status === 'rejected');
      if (start < gap.from) return undefined;
      if (silent) return messageOf(silent.reason);
      // Nobody has the rest.
      await this.store.write((_, { gaps, removed }) => ({
        gaps: gaps.filter(({ to }) => to !== start),
        removed: Math.max(removed, start),
      }));
      return undefined;
    } finally {
      for (const other of others) other.close();
    }
  }

  /** The part of the gap before `start` stays. */
  private async fillAfter(start: number, gap: Gap, journal: JournalApi): Promise<void> {
    const missing = { ...gap, from: Math.max(gap.from, start + 1) };
    const parts = start < gap.from ? [missing] : [{ ...gap, to: start }, missing];
    await this.store.write((_, { gaps }) => ({ gaps: gaps.flatMap((each) => (each.to === gap.to ? parts : [each])) }));
    await this.copy(journal, missing);
    await this.store.write((_, { gaps }) => ({ gaps: gaps.filter(({ to }) => to !== gap.to) }));
    this.collaborators.logger.info('got missing changes for the journal', { from: missing.from, to: gap.to });
  }

  private async completeAfter({ journal, applied }: OtherServer, { to }: Missing): Promise<number> {
    if ((await applied()) < to) throw new Error('another server has not applied these changes yet');
    const page = await this.read(journal, { from: to, to }, undefined, 1);
    return (page.shares ?? page).completeAfter;
  }

  private async copy(journal: JournalApi, { from: start, to }: Missing): Promise<void> {
    // Of an earlier attempt.
    await this.store.removeAll({ from: startOf(start), to: startOf(to + 1) });
    const next = await firstOf(this.store.database.scan(blocksIn({ from: startOf(to + 1), to: EVERYTHING.to }), 1));
    const untilMs = next ? headOf(next[1]).firstMs : Infinity;
    for (let [from, cursor] = [start, undefined as string | undefined]; ;) {
      const page = await this.read(journal, { from, to }, cursor, PAGE.value);
      PAGE.observe(page.entries.length);
      await this.noteTrimmed(page.shares?.trimmed, { from: start, to });
      const last = page.entries.at(-1)?.revision ?? from;
      // A block ends with a revision, so that the work can go on after a crash: unless one alone has more than a page.
      const whole = page.next ? page.entries.filter(({ revision }) => revision !== last) : page.entries;
      const isOneRevision = whole.length === 0;
      if (page.next) from = last;
      await this.write(isOneRevision ? page.entries : whole, { from, to }, untilMs);
      if (!page.next) return;
      cursor = isOneRevision ? page.next : undefined;
    }
  }

  /** What the other server has trimmed of the gap stays missing here, too. */
  private async noteTrimmed(theirs: Trimmed = {}, { from, to }: Missing): Promise<void> {
    const inGap = Object.entries(theirs).flatMap(([share, last]) =>
      last < from ? [] : [[share, Math.min(last, to)] as const],
    );
    if (inGap.length > 0)
      await this.store.write((_, state) => ({ trimmed: withTrimmed(state, Object.fromEntries(inGap)) }));
  }

  private read(journal: JournalApi, { from, to }: Missing, cursor: string | undefined, limit: number) {
    const range = { afterRevision: from - 1, throughRevision: to, order: 'oldestFirst', limit, cursor } as const;
    return journal.read({ ...range, includesDeleted: true }, this.collaborators.token(), this.stopping.signal);
  }

  /** `rest`: the gap afterwards. */
  private async write(entries: readonly JournalEntry[], rest: Missing, untilMs: number): Promise<void> {
    for (let at = 0; at < entries.length;) {
      await this.store.write((batch, state) => {
        const writer = new ChangeWriter();
        const gap = state.gaps.find(({ to }) => to === rest.to);
        if (!gap) throw new Error('further changes were missed');
        let { sinceMs } = gap;
        for (; at < entries.length && !writer.isFull; at++) {
          const { change, ...entry } = entries[at]!;
          // Time never decreases, also not where two histories meet.
          sinceMs = Math.min(Math.max(entry.timeMs, sinceMs), untilMs, gap.untilMs ?? Infinity);
          const origin = { timeMs: sinceMs, stamp: writeStamp(entry), author: authorText(entry.author) };
          writer.add(batch, entry, origin, decodeChange(change));
        }
        const from = at < entries.length ? gap.from : rest.from;
        return {
          bytes: state.bytes + writer.finish(batch),
          lastMs: Math.max(state.lastMs, sinceMs),
          gaps: state.gaps.map((each) => (each === gap ? { ...gap, from, sinceMs } : each)),
        };
      });
    }
  }
}
