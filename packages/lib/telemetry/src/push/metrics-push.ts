import { messageOf, type Clock, type Logger, type Metrics, type Startable, type Timer } from '@tribune/platform';
import { joinedName } from '../naming';
import type { Telemetry } from '../telemetry';
import { Measurements, type Measurement } from './measurements';
import { TcpSink, UdpSink, UnixSink, type HostPort, type Outcome, type Sink } from './sinks';

/** Where metrics are sent to. */
export interface MetricsPushOptions {
  readonly statsd?: HostPort;
  readonly statsite?: HostPort;
  readonly dogstatsd?: HostPort | { readonly path: string };
  readonly dogstatsdTags: readonly string[];
}

/** As statsd itself, which adds up counters for this time. */
const INTERVAL_MS = 10_000;

/** Sends the metrics of this process to statsd, statsite and DogStatsD. */
export class MetricsPush implements Startable {
  private readonly measurements: Measurements;
  private sinks: readonly (readonly [Sink, (one: Measurement) => string])[] = [];
  private timer: Timer | undefined;

  constructor(
    private readonly options: MetricsPushOptions,
    private readonly ports: {
      readonly clock: Clock;
      readonly logger: Logger;
      readonly metrics: Metrics;
      readonly telemetry: Telemetry;
    },
  ) {
    this.measurements = new Measurements(ports.metrics, ports.telemetry);
  }

  async start(): Promise<void> {
    const { statsd, statsite, dogstatsd } = this.options;
    const tagged = (one: Measurement): string => dogstatsdLine(this.options.dogstatsdTags, one);
    this.sinks = [
      ...(statsd ? [[new UdpSink(statsd, this.report('statsd')), statsdLine] as const] : []),
      ...(statsite ? [[new TcpSink(statsite, this.report('statsite')), statsdLine] as const] : []),
      ...(dogstatsd ? [[dogstatsdSink(dogstatsd, this.report('dogstatsd')), tagged] as const] : []),
    ];
    if (this.sinks.length > 0) this.schedule();
  }

  async stop(): Promise<void> {
    this.timer?.cancel();
    for (const [sink] of this.sinks) sink.close();
    this.sinks = [];
  }

  private schedule(): void {
    this.timer = this.ports.clock.setTimer(INTERVAL_MS, () => {
      this.push()
        .catch((error: unknown) => this.ports.logger.error('metrics cannot be read', { reason: messageOf(error) }))
        .finally(() => this.sinks.length > 0 && this.schedule());
    });
  }

  private async push(): Promise<void> {
    const taken = await this.measurements.take();
    for (const [sink, lineOf] of this.sinks) sink.send(taken.map(lineOf));
  }

  /** A receiver that is away for a day is logged once. */
  private report(to: string): Outcome {
    let isFailing = false;
    return (error) => {
      if (error && !isFailing) this.ports.logger.warn('metrics cannot be sent', { to, reason: error.message });
      isFailing = Boolean(error);
    };
  }
}

const dogstatsdSink = (to: HostPort | { readonly path: string }, outcome: Outcome): Sink =>
  'path' in to ? new UnixSink(to.path, outcome) : new UdpSink(to, outcome);

/** These characters have a meaning in the protocol. */
const escaped = (text: string | number): string => String(text).replace(/[:|@#,\s]/g, '_');
/** Without exponents. */
const printed = (value: number): string => String(Number(value.toFixed(6)));

/** Receivers truncate its inverse, so it is rounded down. */
const rateOf = (times: number): string => (Math.floor(1e12 / times) / 1e12).toFixed(12).replace(/0+$/, '');

/** A mean stands for several observations: the receiver counts it as often. */
const valueOf = ({ value, type, times = 1 }: Measurement): string =>
  `${printed(value)}|${type}${times > 1 ? `|@${rateOf(times)}` : ''}`;

/** Values of labels are parts of the name. */
function statsdLine(one: Measurement): string {
  const name = joinedName(one.name, ...Object.values(one.labels).map(String));
  return `${escaped(name)}:${valueOf(one)}\n`;
}

/** Labels are tags; Datadog adds the host itself. */
function dogstatsdLine(own: readonly string[], one: Measurement): string {
  const labels = Object.entries(one.labels).map(([name, value]) => `${name}:${escaped(value)}`);
  const tags = [...own, ...labels];
  const line = `${escaped(one.plainName)}:${valueOf(one)}`;
  return tags.length > 0 ? `${line}|#${tags.join(',')}\n` : `${line}\n`;
}
