import type { JsonObject } from '../../../../json/exact-json';
import type { HostPort } from '../../../../network/address';
import {
  localCluster,
  localListener,
  prometheusSecrets,
  SELF_ADMIN,
  type LocalEndpoint,
  type PrometheusTls,
} from './local-endpoints';
import type { ProxySettings } from './proxy-settings';
import { http, loadAssignment } from './static-cluster';
import { statsSinks, telemetryCollector } from './stats-sinks';
import { statsTags } from './stats-tags';

export interface BootstrapOptions {
  readonly proxy: {
    readonly id: string;
    /** The service that it works for. */
    readonly cluster: string;
    readonly source: string;
    readonly datacenter: string;
    readonly namespace: string;
    readonly partition: string;
    /** Given if it is not registered with the agent that Envoy connects to. */
    readonly node: string;
  };
  readonly agent: {
    readonly address: HostPort | { readonly path: string };
    /** PEM. Undefined: without TLS. */
    readonly authorities: string | undefined;
    readonly token: string;
  };
  readonly admin: HostPort;
  readonly accessLog: readonly JsonObject[];
  readonly settings: ProxySettings;
  readonly omitsDeprecatedTags: boolean;
  readonly prometheus: {
    readonly path: string;
    /** Where metrics come from; 0: from Envoy. */
    readonly backendPort: number;
    readonly tls: PrometheusTls | undefined;
  };
  /** Where `/ready` is served; '' for nowhere. */
  readonly readyAddress: string;
  readonly env: Readonly<Record<string, string | undefined>>;
}

const AGENT = 'local_agent';

/** What Envoy starts with. It gets everything else from the agent. */
export function bootstrap(options: BootstrapOptions): JsonObject {
  const { proxy, admin, accessLog, settings } = options;
  const { endpoints, clusters } = endpointsOf(options);
  const folder = settings.text('envoy_telemetry_collector_bind_socket_dir');
  const collector = folder === '' ? undefined : telemetryCollector(folder, proxy);
  const sinks = statsSinks(settings, options.env);
  const flushed = settings.text('envoy_stats_flush_interval') || (collector && sinks.length === 0 ? '60s' : '');
  const allSinks = [...sinks, ...(collector ? [collector.sink] : [])];
  const listeners = [...settings.objects('envoy_extra_static_listeners_json'), ...endpoints.map(localListener)];
  const tls = endpoints.find((one) => one.tls)?.tls;
  const tracing = settings.object('envoy_tracing_json');
  return {
    admin: { access_log: accessLog, address: { socket_address: { address: admin.host, port_value: admin.port } } },
    node: {
      cluster: proxy.cluster,
      id: proxy.id,
      metadata: {
        ...(proxy.node !== '' && { node_name: proxy.node }),
        namespace: proxy.namespace,
        partition: proxy.partition,
      },
    },
    layered_runtime: {
      layers: [{ name: 'base', static_layer: { 're2.max_program_size.error_level': 1_048_576 } }],
    },
    static_resources: {
      clusters: [agentCluster(options), ...clusters, ...(collector ? [collector.cluster] : [])],
      ...(listeners.length > 0 && { listeners }),
      ...(tls && { secrets: prometheusSecrets(tls) }),
    },
    ...(allSinks.length > 0 && { stats_sinks: allSinks }),
    stats_config: settings.object('envoy_stats_config_json') ?? statsConfig(options),
    ...(flushed !== '' && { stats_flush_interval: flushed }),
    ...(tracing && { tracing }),
    dynamic_resources: dynamicResources(options.agent.token),
  };
}

function agentCluster({ agent: { address, authorities } }: BootstrapOptions): JsonObject {
  const validation = { validation_context: { trusted_ca: { inline_string: authorities ?? '' } } };
  const type = 'type.googleapis.com/envoy.extensions.transport_sockets.tls.v3.UpstreamTlsContext';
  return {
    name: AGENT,
    ignore_health_on_host_removal: false,
    connect_timeout: '1s',
    type: 'STATIC',
    ...(authorities !== undefined && {
      transport_socket: { name: 'tls', typed_config: { '@type': type, common_tls_context: validation } },
    }),
    ...http('http2_protocol_options'),
    ...loadAssignment(
      AGENT,
      'path' in address
        ? { pipe: { path: address.path } }
        : { socket_address: { address: address.host, port_value: address.port } },
    ),
  };
}

function statsConfig({ proxy, settings, omitsDeprecatedTags }: BootstrapOptions): JsonObject {
  const tags = statsTags({
    own: settings.texts('envoy_stats_tags'),
    omitsDeprecated: omitsDeprecatedTags,
    fixed: {
      local_cluster: proxy.cluster,
      'consul.source.service': proxy.source,
      'consul.source.namespace': proxy.namespace,
      'consul.source.partition': proxy.partition,
      'consul.source.datacenter': proxy.datacenter,
    },
  });
  return { stats_tags: tags, use_all_default_tags: true };
}

/** What Envoy itself serves: metrics, and whether it is ready. */
function endpointsOf({ settings, prometheus, readyAddress, admin }: BootstrapOptions): {
  readonly endpoints: readonly LocalEndpoint[];
  readonly clusters: readonly JsonObject[];
} {
  const backend = prometheus.backendPort > 0 ? 'prometheus_backend' : SELF_ADMIN;
  const all: readonly LocalEndpoint[] = [
    {
      bind: settings.text('envoy_prometheus_bind_addr'),
      name: 'envoy_prometheus_metrics',
      match: { path: prometheus.path },
      rewrite: '/stats/prometheus',
      cluster: backend,
      tls: prometheus.tls,
    },
    {
      bind: settings.text('envoy_stats_bind_addr'),
      name: 'envoy_metrics',
      match: { prefix: '/stats' },
      rewrite: '/stats',
      cluster: SELF_ADMIN,
    },
    { bind: readyAddress, name: 'envoy_ready', match: { path: '/ready' }, rewrite: '/ready', cluster: SELF_ADMIN },
  ];
  const endpoints = all.filter(({ bind }) => bind !== '');
  const own = settings.objects('envoy_extra_static_clusters_json');
  const needed = [...new Set(endpoints.map(({ cluster }) => cluster))].filter(
    (name) => !own.some((cluster) => cluster['name'] === name),
  );
  const portOf = (name: string): number => (name === SELF_ADMIN ? admin.port : prometheus.backendPort);
  return { endpoints, clusters: [...own, ...needed.map((name) => localCluster(name, admin.host, portOf(name)))] };
}

function dynamicResources(token: string): JsonObject {
  const byAds = { ads: {}, initial_fetch_timeout: '0s', resource_api_version: 'V3' };
  return {
    lds_config: byAds,
    cds_config: byAds,
    ads_config: {
      api_type: 'DELTA_GRPC',
      transport_api_version: 'V3',
      grpc_services: {
        initial_metadata: [{ key: 'x-consul-token', value: token }],
        envoy_grpc: { cluster_name: AGENT },
      },
    },
  };
}
