import type { AgentConfig } from '../agent-config';
import type { DecodedAgent } from '../schema/agent-fields';
import { parseHostPort } from './addresses';

const STATSD_PORT = 8125;
const DAY_MS = 86_400_000;
const UNIX = 'unix://';

type Given = DecodedAgent['telemetry'];

export function buildTelemetry(given: Given, hostName: string): AgentConfig['telemetry'] {
  const { certificate } = given;
  const rules = (sign: string): string[] =>
    given.prefix_filter.filter((rule) => rule.startsWith(sign)).map((rule) => rule.slice(1));
  return {
    prefix: given.metrics_prefix,
    hostName: given.disable_hostname ? '' : hostName,
    filter: { allowed: rules('+'), blocked: rules('-'), otherwise: given.filter_default },
    retentionMs: given.prometheus_retention_time,
    hasHostMetrics: given.enable_host_metrics,
    expiryWarnings: certificate.enabled
      ? {
          criticalMs: certificate.critical_threshold_days * DAY_MS,
          warningMs: certificate.warning_threshold_days * DAY_MS,
        }
      : undefined,
  };
}

export function buildMetricsPush(given: Given): AgentConfig['metricsPush'] {
  const { dogstatsd_addr: dogstatsd } = given;
  return {
    statsd: parseHostPort(given.statsd_address, STATSD_PORT),
    statsite: parseHostPort(given.statsite_address, STATSD_PORT),
    dogstatsd: dogstatsd.startsWith(UNIX)
      ? { path: dogstatsd.slice(UNIX.length) }
      : parseHostPort(dogstatsd, STATSD_PORT),
    dogstatsdTags: given.dogstatsd_tags,
  };
}

/** As in Consul, mistakes here do not stop an agent. */
export function telemetryWarnings(given: Given): readonly string[] {
  const addresses = ['statsd_address', 'statsite_address', 'dogstatsd_addr'] as const;
  const unreadable = addresses.filter(
    (key) => given[key] !== '' && !given[key].startsWith(UNIX) && !parseHostPort(given[key], STATSD_PORT),
  );
  const rules = given.prefix_filter.filter((rule) => !/^[+-]/.test(rule));
  return [
    ...unreadable.map((key) => `telemetry.${key}: ignored, ${JSON.stringify(given[key])} is not host:port`),
    ...rules.map((rule) => `Filter rule must begin with either '+' or '-': ${JSON.stringify(rule)}`),
  ];
}
