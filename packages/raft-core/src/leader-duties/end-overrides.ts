import type { Timer } from '@tribune/platform';
import { isLeasedNode, OVERRIDE_KINDS, type Override } from '@tribune/model';
import { overrideFrom, overrideOf, overrideRows, type Command, type Delta, type EntryRow } from '@tribune/state-store';
import type { StoredName } from '@tribune/tenancy';
import type { Duty, DutyCollaborators } from './duty';

/** While a drain has an end, and otherwise. */
const DRAINS_MS = 1_000;
const NODES_MS = 10 * 60_000;
const ROWS_PER_ROUND = 1_024;
/** A node that has left for so long does not return: gossip forgets failed members after the same time. */
const ABSENT_MS = 72 * 3_600_000;

interface Known {
  readonly row: EntryRow;
  readonly override: Override;
  /** The monotonic time at which this leader first saw the row. */
  readonly sinceMs: number;
}

/** Ends drains at their time, and forgets what was set for nodes and leased instances that have left for good. */
export class EndOverrides implements Duty {
  readonly name = 'end-overrides';
  private readonly known = new Map<string, Known>();
  /** Monotonic time at which this leader first missed a node. */
  private readonly absentSince = new Map<string, number>();
  private timer: Timer | undefined;
  private delayMs = NODES_MS;
  private unfollow: (() => void) | undefined;

  constructor(private readonly collaborators: DutyCollaborators) {}

  begin(): void {
    const { view } = this.collaborators;
    for (const row of overrideRows(view.tables)) this.add(row);
    this.unfollow = view.follow((_revision, deltas) => this.observe(deltas), ['entries']);
    this.plan();
  }

  end(): void {
    this.unfollow?.();
    this.timer?.cancel();
    this.timer = undefined;
    this.known.clear();
    this.absentSince.clear();
  }

  private observe(deltas: readonly Delta[]): void {
    for (const delta of deltas) {
      if (delta.table !== 'entries' || !delta.row.kind.startsWith(OVERRIDE_KINDS)) continue;
      if (delta.op === 'put') {
        this.add(delta.row);
        if (this.delayMs === NODES_MS && this.hasDrains()) this.plan();
      } else {
        this.known.delete(keyOf(delta.row));
        this.absentSince.delete(overrideFrom(delta.row).node);
      }
    }
  }

  private add(row: EntryRow): void {
    this.known.set(keyOf(row), { row, override: overrideFrom(row), sinceMs: this.collaborators.clock.monotonicMs() });
  }

  private plan(): void {
    this.timer?.cancel();
    this.delayMs = this.hasDrains() ? DRAINS_MS : NODES_MS;
    this.timer = this.collaborators.clock.setTimer(this.delayMs, () => void this.round());
  }

  private hasDrains(): boolean {
    return [...this.known.values()].some(({ override }) => override.drainUntilMs !== undefined);
  }

  private async round(): Promise<void> {
    const { propose, logger } = this.collaborators;
    const { timer } = this;
    const due = [...this.known.values()].flatMap((one) => this.endOf(one) ?? []).slice(0, ROWS_PER_ROUND);
    if (due.length > 0) logger.info('ending what was set for nodes and services', { overrides: due.length });
    // The next round tries those again that failed.
    await Promise.all(due.map((command) => propose(command, reasonFor(command))));
    if (timer && timer === this.timer) this.plan();
  }

  private endOf({ row, override: { node, drainUntilMs = Infinity, removed }, sinceMs }: Known): Command | undefined {
    const { clock } = this.collaborators;
    const end = {
      type: 'override',
      node,
      serviceId: row.name || undefined,
      drain: null,
      cas: row.modifyIndex,
    } as const;
    if (drainUntilMs <= clock.wallMs()) return end;
    // A leased instance has no agent that would report its end after a removal.
    if (removed && isLeasedNode(node) && clock.monotonicMs() - sinceMs >= ABSENT_MS)
      return { ...end, maintenance: null, weight: null, removed: false };
    return this.hasLeft(node) ? { type: 'deregister', node, lasts: true } : undefined;
  }

  private hasLeft(node: StoredName): boolean {
    const { view, clock } = this.collaborators;
    const nowMs = clock.monotonicMs();
    // A removed one is not missing; when it leaves, its removal ends.
    if (view.tables.nodes.get(node) || overrideOf(view.tables, node)?.removed) this.absentSince.delete(node);
    else if (!this.absentSince.has(node)) this.absentSince.set(node, nowMs);
    return nowMs - (this.absentSince.get(node) ?? nowMs) >= ABSENT_MS;
  }
}

function reasonFor(command: Command): string {
  if (command.type !== 'override') return 'node has left';
  return command.removed === false ? 'instance has left' : 'drain ended';
}

const keyOf = ({ kind, name }: EntryRow): string => JSON.stringify([kind, name]);
