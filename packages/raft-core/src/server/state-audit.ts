import { declareSize, sleep, type Clock } from '@tribune/platform';
import { HASH_FORMAT, TABLE_NAMES, type StateHashes, type StateMachine, type StateReport } from '@tribune/state-store';

/** Another server's state differs, and no majority says that this one is wrong. */
export interface Divergence {
  readonly index: number;
  readonly table: string;
  readonly server: string;
  readonly theirs: string;
  readonly own: string;
}

/** A majority agrees on a state that differs from this server's. */
export interface Minority {
  readonly index: number;
  readonly table: string;
  readonly own: string;
  readonly majority: string;
}

/** The hashes of all servers at one index. */
interface Round {
  own?: StateHashes['tables'];
  readonly reports: Map<string, StateHashes['tables']>;
  /** Servers whose difference was reported. */
  readonly reported: Set<string>;
}

/** A round may begin before the last report of the previous one arrives. */
const ROUNDS_KEPT = declareSize({ name: 'raft-core.auditRounds', default: 8, min: 1, changesResults: true });

/** After each step hashing pauses for this many times the time the step took. */
const PAUSE_FACTOR = 9;
const PAUSE_MAX_MS = 50;
/** Rounds are so far apart that hashing takes at most this share of the time. */
const SHARE_MAX = 0.01;
/** A step is timed with the wall clock, so a process that was suspended during one would otherwise wait for hours. */
const SPACING_MS_MAX = 900_000;

/**
 * Detects state divergence. All servers hash their tables as of the same log entry, in small steps, and the hashes are compared
 * on every server. A server that differs from a majority of the voters is wrong, even if it leads. If there is no majority, as
 * with two remaining servers of three, both report the difference.
 */
export class StateAudit {
  onDivergence: (divergence: Divergence) => void = () => undefined;
  onMinority: (minority: Minority) => void = () => undefined;
  /** Called when this server's own hashes are complete, with the time since the round began. */
  onHashed: (hashes: StateHashes, elapsedMs: number) => void = () => undefined;
  private readonly rounds = new Map<number, Round>();
  private round = 0;
  private dueAtMs = -Infinity;
  private isStopped = false;

  constructor(
    private readonly machine: StateMachine,
    private readonly clock: Clock,
    /** Ids of all voters. */
    private readonly voters: () => readonly string[] = () => [],
  ) {}

  /** False while this server hashes, because a new round would cancel that, and for a time that grows with its state. */
  get isDue(): boolean {
    return this.clock.monotonicMs() >= this.dueAtMs;
  }

  /** Must be called while the tables are exactly those of `index`. */
  mark(index: number): void {
    if (this.isStopped) return;
    const cuts = TABLE_NAMES.map((table) => [table, this.machine.hashing(table)] as const);
    void this.hash(index, cuts, ++this.round);
  }

  /** The hashes of a server, including this one. */
  received(report: StateReport): void {
    if (report.format !== HASH_FORMAT || !this.voters().includes(report.server)) return;
    this.roundOf(report.index).reports.set(report.server, report.tables);
    this.compare(report.index);
  }

  /** This server's hashes at `index`; undefined while they are being computed, and after a few rounds. */
  hashesAt(index: number): StateHashes['tables'] | undefined {
    return this.rounds.get(index)?.own;
  }

  /** For good. */
  stop(): void {
    this.isStopped = true;
  }

  private async hash(
    index: number,
    cuts: readonly (readonly [string, Generator<void, string>])[],
    round: number,
  ): Promise<void> {
    const tables: Record<string, string> = {};
    const beganMs = this.clock.monotonicMs();
    let busyMs = 0;
    this.dueAtMs = Infinity;
    for (const [table, steps] of cuts) {
      for (;;) {
        const startedMs = this.clock.monotonicMs();
        const step = steps.next();
        const stepMs = this.clock.monotonicMs() - startedMs;
        busyMs += stepMs;
        if (step.done) {
          tables[table] = step.value;
          break;
        }
        await sleep(this.clock, Math.min(stepMs * PAUSE_FACTOR, PAUSE_MAX_MS));
        if (round !== this.round || this.isStopped) return;
      }
    }
    this.dueAtMs = beganMs + Math.min(busyMs / SHARE_MAX, SPACING_MS_MAX);
    this.roundOf(index).own = tables;
    this.onHashed({ index, tables }, this.clock.monotonicMs() - beganMs);
    this.compare(index);
  }

  private roundOf(index: number): Round {
    const round = this.rounds.get(index) ?? { reports: new Map(), reported: new Set() };
    this.rounds.set(index, round);
    if (ROUNDS_KEPT.isExceededBy(this.rounds.size)) this.rounds.delete(Math.min(...this.rounds.keys()));
    return round;
  }

  private compare(index: number): void {
    const { own: ours, reports, reported } = this.roundOf(index);
    const quorum = Math.floor(this.voters().length / 2) + 1;
    for (const [table, own] of Object.entries(ours ?? {})) {
      const hashes = [...reports].map(([server, tables]) => [server, tables[table]] as const);
      const majority = majorityOf(
        hashes.map(([, hash]) => hash),
        quorum,
      );
      if (majority !== undefined && majority !== own) return this.onMinority({ index, table, own, majority });
      for (const [server, theirs] of hashes) {
        if (theirs === undefined || theirs === own || reported.has(server)) continue;
        reported.add(server);
        this.onDivergence({ index, table, server, theirs, own });
      }
    }
  }
}

function majorityOf(hashes: readonly (string | undefined)[], quorum: number): string | undefined {
  return hashes.find((hash) => hashes.filter((other) => other === hash).length >= quorum);
}
