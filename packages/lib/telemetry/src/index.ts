/** Consul's metrics, computed from Tribune's. */
export { CONSUL_METRICS } from './consul/consul-metrics';
export { goTimestamp, INTERVAL_MS, type Interval } from './interval';
export { aggregateOf } from './points';
export type { Series } from './series';
export { Telemetry, TELEMETRY_DEFAULTS, type TelemetryOptions } from './telemetry';
