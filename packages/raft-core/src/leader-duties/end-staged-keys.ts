import { keyChangeIn, STAGED_KEY, type KeyChange } from '@tribune/model';
import type { Timer } from '@tribune/platform';
import { failingInstances, type Delta, type EntryRow } from '@tribune/state-store';
import { displayName, localName } from '@tribune/tenancy';
import type { Duty, DutyCollaborators } from './duty';

const INTERVAL_MS = 1_000;

/**
 * Ends values that only some clients have: they go back when nobody has released them in time, or when more instances of a service fail. What
 * has gone back stays in the list, with the reason, until somebody writes the key.
 */
export class EndStagedKeys implements Duty {
  readonly name = 'end-staged-keys';
  private timer: Timer | undefined;
  private unfollow: (() => void) | undefined;

  constructor(private readonly collaborators: DutyCollaborators) {}

  begin(): void {
    this.unfollow = this.collaborators.view.follow((_revision, deltas) => this.observe(deltas), ['entries']);
    this.plan();
  }

  end(): void {
    this.unfollow?.();
    this.timer?.cancel();
    this.timer = undefined;
  }

  private observe(deltas: readonly Delta[]): void {
    if (!this.timer && deltas.some((delta) => delta.table === 'entries' && delta.row.kind === STAGED_KEY)) this.plan();
  }

  private rows(): readonly EntryRow[] {
    return this.collaborators.view.tables.entries.ofKind(STAGED_KEY);
  }

  private plan(): void {
    this.timer =
      this.rows().length > 0 ? this.collaborators.clock.setTimer(INTERVAL_MS, () => void this.round()) : undefined;
  }

  private async round(): Promise<void> {
    const { timer } = this;
    // The next round tries those again that failed.
    await Promise.all(this.rows().map((row) => this.look(row)));
    if (timer && timer === this.timer) this.plan();
  }

  private async look(row: EntryRow): Promise<void> {
    const { propose, view, logger } = this.collaborators;
    const { kind, name, modifyIndex: cas } = row;
    const change = keyChangeIn(row.value);
    if (!change || view.tables.kv.get(name)?.modifyIndex !== change.Base) {
      await propose({ type: 'entry-delete', kind, name, cas }, 'the key was written');
      return;
    }
    const reason = change.Ended === undefined ? this.reasonToEnd(change) : undefined;
    if (reason === undefined) return;
    logger.warn('a value for some clients has gone back', { key: displayName(name), reason });
    await propose({ type: 'entry-set', kind, name, cas, value: JSON.stringify({ ...change, Ended: reason }) }, reason);
  }

  private reasonToEnd({ UntilMs = 0, Service, Failing = 0 }: KeyChange): string | undefined {
    const { clock, view } = this.collaborators;
    if (UntilMs <= clock.wallMs()) return 'nobody has released it in time';
    const failing = Service ? failingInstances(view.tables, Service) : 0;
    const service = localName(Service ?? '');
    const now = failing === 1 ? `1 instance of ${service} fails` : `${failing} instances of ${service} fail`;
    return failing > Failing ? `${now}, ${Failing} did at the beginning` : undefined;
  }
}
