import type { Clock, Logger } from '@tribune/platform';
import type { Command, View } from '@tribune/state-store';

/** A task that only the leader runs. `begin` may be called again after `end`, in a later term. */
export interface Duty {
  readonly name: string;
  /** This server leads, and its view includes everything that was committed before. */
  begin(): void;
  /** It no longer leads; nothing may be proposed from now on. */
  end(): void;
}

export interface DutyCollaborators {
  readonly view: View;
  readonly clock: Clock;
  readonly logger: Logger;
  /** When clients last had to wait for their connections to this server, on the monotonic clock. @default never */
  readonly congestedAtMs?: () => number;
  /**
   * Resolves with the result. Expected refusals are values; it does not throw. `message` tells the reader of the history why
   * the rows have changed.
   */
  readonly propose: (command: Command, message?: string) => Promise<DutyProposal>;
}

export const lastCongestionMs = ({ congestedAtMs }: Pick<DutyCollaborators, 'congestedAtMs'>): number =>
  congestedAtMs?.() ?? -Infinity;

/** `failed` includes unknown results: every command of a duty can safely be proposed twice. */
export type DutyProposal = { readonly kind: 'applied' } | { readonly kind: 'failed'; readonly reason: string };

/** A message for the history. */
export const FROM_CONFIGURATION = 'from the configuration of the first leader';

/** Runs all duties while this server leads. */
export class LeaderDuties {
  private running = false;

  constructor(
    private readonly duties: readonly Duty[],
    private readonly logger: Logger,
  ) {}

  /** Not before this leader has applied everything that was committed earlier. */
  get isRunning(): boolean {
    return this.running;
  }

  begin(): void {
    if (this.running) return;
    this.running = true;
    this.logger.debug('leader duties begin', { duties: this.duties.length });
    for (const duty of this.duties) duty.begin();
  }

  /** The state was replaced while this server leads: the duties restart with the new state. */
  restart(): void {
    if (!this.running) return;
    this.end();
    this.begin();
  }

  end(): void {
    if (!this.running) return;
    this.running = false;
    for (const duty of this.duties) duty.end();
    this.logger.debug('leader duties end');
  }
}
