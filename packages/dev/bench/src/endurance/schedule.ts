import { messageOf } from '@tribune/platform';
import { BOUNDS } from '@tribune/simulator/real-agents';
import { Chapter } from './chapter';
import type { Fleet } from './fleet';
import type { Ledger } from './ledger';
import { BUSY_SHARE } from './levels';
import { ROUND, type Operation } from './operations';
import type { Report } from './report';

/** A run has one round of operations for each week that it lasts. */
const ROUND_MINUTES = 7 * 24 * 60;
const POLL_MS = 1_000;

/** A schedule spreads the operations over the first half of a run, and keeps a chapter open around them. */
export class Schedule {
  private chapter: Chapter | undefined;

  constructor(
    private readonly fleet: Fleet,
    private readonly ledger: Ledger,
    private readonly report: Report,
  ) {}

  /** The model describes the current version, so the first chapter begins after the upgrade. */
  async run(upgrade: Operation): Promise<void> {
    const { plannedMinutes } = this.report;
    const operations = Array.from({ length: Math.ceil(plannedMinutes / ROUND_MINUTES) }, () => ROUND).flat();
    const gapMinutes = (plannedMinutes * BUSY_SHARE) / (operations.length + 1);
    await this.fleet.timeline.sleep((gapMinutes / 2) * 60_000);
    await this.perform(upgrade);
    for (const [at, operation] of operations.entries()) {
      await this.liveUntil((at + 1.5) * gapMinutes);
      await this.perform(operation);
    }
    await this.liveUntil(plannedMinutes);
    await this.chapter?.close();
  }

  private async liveUntil(minutes: number): Promise<void> {
    const { fleet, report } = this;
    do {
      await fleet.timeline.sleep(POLL_MS);
      if (this.chapter && !this.chapter.isOver) continue;
      await this.chapter?.close();
      report.draw();
      this.chapter = await Chapter.open(fleet, report).catch(
        (error: unknown) => void report.addFinding(messageOf(error)),
      );
    } while (report.minutes < minutes);
  }

  private async perform({ name, isDisruptive, perform }: Operation): Promise<void> {
    const { fleet, report } = this;
    const recover = isDisruptive ? await this.disturb() : undefined;
    report.addOperation(name);
    try {
      await perform(fleet, this.ledger);
      await fleet.healthy();
      report.log(`${name}: finished`);
    } catch (error) {
      report.addFinding(`${name}: ${messageOf(error)}`);
    }
    await recover?.();
  }

  /** Begins a disturbance, and returns the function that ends it after the time that the manual allows for the recovery. */
  private async disturb(): Promise<() => Promise<void>> {
    const { timeline, disturbances } = this.fleet;
    let end: () => void;
    const over = new Promise<void>((resolve) => (end = resolve));
    await this.chapter?.disturb(over, BOUNDS.resync);
    const disturbance = { fromMs: timeline.nowMs, toMs: Infinity };
    disturbances.all.push(disturbance);
    return () => {
      end();
      disturbance.toMs = timeline.nowMs + BOUNDS.resync;
      return timeline.sleep(BOUNDS.resync);
    };
  }
}
