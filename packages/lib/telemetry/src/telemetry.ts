import type { Clock, Metrics, Startable, Timer } from '@tribune/platform';
import { CONSUL_METRICS } from './consul/consul-metrics';
import { CONSUL_NAMING, named, type Naming } from './naming';
import { exposition } from './exposition';
import { Extrapolation } from './extrapolation';
import { INTERVAL_MS, type Interval } from './interval';
import { readFor, seriesIn, type Readings } from './read-series';
import { increaseOf, keyOf, type Series } from './series';
import { sinkText } from './sink-text';

export interface TelemetryOptions extends Naming {
  /** The agent's node and datacenter, which are labels of some metrics. */
  readonly own: { readonly node: string; readonly datacenter: string };
  /** Prometheus does not get series that have not changed for so long. 0: it gets all. */
  readonly retentionMs: number;
}

export const TELEMETRY_DEFAULTS: TelemetryOptions = {
  ...CONSUL_NAMING,
  own: { node: '', datacenter: '' },
  retentionMs: 0,
};

type Totals = ReadonlyMap<string, Series>;

const GAUGES = CONSUL_METRICS.filter(({ type }) => type === 'gauge');
const COUNTED = CONSUL_METRICS.filter(({ type }) => type !== 'gauge');

/** What was counted until the end of an interval. Its series are made when somebody asks. */
interface Note {
  readonly endMs: number;
  readonly readings: Readings;
  totals?: Totals;
}

/**
 * The metrics of this process under Consul's names. They are derived from ours when somebody asks; only what was counted is
 * noted every ten seconds.
 */
export class Telemetry implements Startable {
  private readonly extrapolation = new Extrapolation();
  private timer: Timer | undefined;
  /** At the beginning of the last interval, and at its end. */
  private before: Note | undefined;
  private last: Note | undefined;
  /** What Prometheus got last, and when each of its series had changed. */
  private exposed: Totals = new Map();
  private readonly changedMs = new Map<string, number>();

  constructor(
    private readonly ports: { readonly clock: Clock; readonly metrics: Metrics },
    private options: TelemetryOptions = TELEMETRY_DEFAULTS,
  ) {}

  async start(): Promise<void> {
    this.timer ??= this.schedule();
  }

  async stop(): Promise<void> {
    this.timer?.cancel();
    this.timer = undefined;
  }

  get naming(): Naming {
    return this.options;
  }

  reload(options: TelemetryOptions): void {
    this.options = options;
  }

  /** The last interval that has ended; what was counted until now if none has. */
  async interval(): Promise<Interval> {
    const nowMs = this.ports.clock.wallMs();
    const now = await this.read();
    const endMs = this.last?.endMs ?? nowMs - (nowMs % INTERVAL_MS) + INTERVAL_MS;
    const gauges = now.filter(({ type }) => type === 'gauge');
    const counted = this.last ? this.totalsOf(this.last).values() : now.filter(({ type }) => type !== 'gauge');
    const series = increaseOf([...gauges, ...counted], this.totalsOf(this.before));
    return { startMs: endMs - INTERVAL_MS, series: named(series, this.options) };
  }

  /** What `kill -USR1` prints: the lines of Consul's in-memory sink for {@link interval}. */
  async text(): Promise<string> {
    return sinkText(await this.interval());
  }

  /** Totals, for Prometheus. Quantiles are those of the last 10 to 20 seconds. */
  async expose(): Promise<string> {
    const all = await this.read();
    const nowMs = this.ports.clock.monotonicMs();
    for (const one of increaseOf(all, this.exposed)) this.changedMs.set(keyOf(one), nowMs);
    this.exposed = mapOf(all);
    const { retentionMs } = this.options;
    const isCurrent = (one: Series): boolean =>
      retentionMs === 0 ||
      Object.keys(one.labels).length === 0 ||
      nowMs - (this.changedMs.get(keyOf(one)) ?? -Infinity) <= retentionMs;
    const recent = increaseOf(all, this.totalsOf(this.before));
    return exposition(named(all.filter(isCurrent), this.options), named(recent, this.options));
  }

  /** Totals of all series, without prefix and filter. */
  async read(): Promise<readonly Series[]> {
    const { metrics } = this.ports;
    const readings = await readFor([...COUNTED, ...GAUGES], metrics);
    // The earlier ones first.
    for (const note of [this.before, this.last]) this.totalsOf(note);
    return this.seriesIn(readings, CONSUL_METRICS);
  }

  private totalsOf(note: Note | undefined): Totals {
    return note ? (note.totals ??= mapOf(this.seriesIn(note.readings, COUNTED))) : new Map();
  }

  private seriesIn(readings: Readings, table: typeof CONSUL_METRICS): readonly Series[] {
    const { own } = this.options;
    return seriesIn(readings, table, { wallMs: this.ports.clock.wallMs(), own, extrapolation: this.extrapolation });
  }

  private schedule(): Timer {
    const { clock } = this.ports;
    return clock.setTimer(INTERVAL_MS - (clock.wallMs() % INTERVAL_MS), () => {
      this.timer = this.schedule();
      void this.note();
    });
  }

  private async note(): Promise<void> {
    const { clock, metrics } = this.ports;
    const endMs = Math.round(clock.wallMs() / INTERVAL_MS) * INTERVAL_MS;
    const readings = await readFor(COUNTED, metrics);
    this.before = this.last;
    this.last = { endMs, readings };
  }
}

const mapOf = (all: readonly Series[]): Totals => new Map(all.map((one) => [keyOf(one), one]));
