/** A metric with its present values, as prom-client gives it. */
export interface MetricReading {
  readonly name: string;
  readonly type: string;
  readonly values: readonly {
    readonly value: number;
    readonly labels: Readonly<Record<string, string | number>>;
    /** In histograms: the metric's name with `_bucket`, `_sum` or `_count`. */
    readonly metricName?: string;
  }[];
}
