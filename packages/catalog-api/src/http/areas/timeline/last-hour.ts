import { Inject, Injectable, type OnModuleDestroy } from '@nestjs/common';
import type { Clock, Logger, Timer } from '@tribune/platform';
import type { ReadTables, View } from '@tribune/state-store';
import { JournalReads } from '../../../core/history/journal-reads';
import type { QueryResources } from '../../../core/queries/query-run';
import { CLOCK, LOGGER, QUERY_RESOURCES, VIEW } from '../../../wiring/tokens';
import { HealthRecording, type Pulses } from './health-recording';
import { KnownPast } from './known-past';
import type { HealthRecords } from './recall';

/** If nobody has asked for this time, the recording ends. */
const UNUSED_MS = 3_600_000;

/** The health of all services and nodes in the last hour. It is recorded while somebody asks for it. */
@Injectable()
export class LastHour implements OnModuleDestroy {
  private recording: HealthRecording | undefined;
  private recorded: ReadTables | undefined;
  private unused: Timer | undefined;

  constructor(
    @Inject(VIEW) private readonly view: View,
    private readonly journal: JournalReads,
    @Inject(CLOCK) private readonly clock: Clock,
    @Inject(LOGGER) private readonly logger: Logger,
    @Inject(QUERY_RESOURCES) private readonly resources: QueryResources,
    private readonly past: KnownPast,
  ) {}

  async pulses(of: keyof HealthRecords): Promise<Pulses> {
    await this.past.ready();
    // In a state that has replaced the recorded one, the same names can be those of other tenants.
    if (this.recorded !== this.view.tables) this.stop();
    this.recorded = this.view.tables;
    this.unused?.cancel();
    this.unused = this.clock.setTimer(UNUSED_MS, () => this.stop());
    this.recording ??= this.begin();
    return this.recording.pulses(of);
  }

  /** Until then, answers say nothing of the week before. */
  get hasWeek(): boolean {
    return this.recording?.hasWeek ?? false;
  }

  onModuleDestroy(): void {
    this.stop();
  }

  private stop(): void {
    this.unused?.cancel();
    this.recording?.stop();
    this.recording = undefined;
  }

  private begin(): HealthRecording {
    const { view, journal, clock, resources } = this;
    return new HealthRecording({ view, journal, clock, resources, logger: this.logger.child('timeline') });
  }
}
