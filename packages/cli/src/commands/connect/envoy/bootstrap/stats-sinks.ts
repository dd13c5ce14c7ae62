import { createHash } from 'node:crypto';
import { posix } from 'node:path';
import { CommandError } from '../../../../errors/command-error';
import type { JsonObject } from '../../../../json/exact-json';
import { http, loadAssignment } from './static-cluster';
import type { ProxySettings } from './proxy-settings';

type Environment = Readonly<Record<string, string | undefined>>;

/** Where Envoy sends its metrics. */
export function statsSinks(settings: ProxySettings, env: Environment): readonly JsonObject[] {
  return [
    ...statsd('envoy_statsd_url', 'statsd', 'StatsdSink', settings, env),
    ...statsd('envoy_dogstatsd_url', 'dog_statsd', 'DogStatsdSink', settings, env),
    ...settings.objects('envoy_extra_stats_sinks_json'),
  ];
}

function statsd(key: string, sink: string, type: string, settings: ProxySettings, env: Environment): JsonObject[] {
  const given = settings.text(key);
  if (given === '') return [];
  // A whole address can come from any variable. Inside of one, there is only the IP address of the host.
  const url = given.startsWith('$') && !given.startsWith('${') ? (env[given.slice(1)] ?? '') : withHost(given, env);
  return [
    {
      name: `envoy.stat_sinks.${sink}`,
      typedConfig: { '@type': `type.googleapis.com/envoy.config.metrics.v3.${type}`, address: addressOf(key, url) },
    },
  ];
}

const withHost = (url: string, env: Environment): string =>
  url.replace(/\$\{HOST_IP\}|\$HOST_IP\b/g, env['HOST_IP'] ?? '');

function addressOf(key: string, url: string): JsonObject {
  const parsed = URL.canParse(url) ? new URL(url) : undefined;
  if (parsed?.protocol === 'unix:') return { pipe: { path: parsed.pathname } };
  if (parsed?.protocol === 'udp:' && parsed.port !== '')
    return {
      socket_address: { address: parsed.hostname.replace(/^\[|\]$/g, ''), port_value: Number(parsed.port) },
    };
  throw new CommandError(`${key}: ${JSON.stringify(url)} is neither udp://address:port nor unix:///path`);
}

const COLLECTOR = 'consul_telemetry_collector_loopback';

/** Sends metrics to a socket in a folder. Its name is made from the proxy's, and short enough for a socket. */
export function telemetryCollector(
  folder: string,
  proxy: { readonly id: string; readonly namespace: string },
): { sink: JsonObject; cluster: JsonObject } {
  const name = createHash('sha1').update(`${proxy.namespace}_${proxy.id}`).digest('base64url');
  return {
    sink: {
      name: 'envoy.stat_sinks.metrics_service',
      typed_config: {
        '@type': 'type.googleapis.com/envoy.config.metrics.v3.MetricsServiceConfig',
        transport_api_version: 'V3',
        grpc_service: { envoy_grpc: { cluster_name: COLLECTOR } },
        emit_tags_as_labels: true,
      },
    },
    cluster: {
      name: COLLECTOR,
      type: 'STATIC',
      ...http('http2_protocol_options'),
      ...loadAssignment(COLLECTOR, { pipe: { path: posix.join(folder, `${name}.sock`) } }),
    },
  };
}
