import type { ExtensionNamed } from '@tribune/config-entry';
import type { ProxyState } from '@tribune/mesh';
import { extension, seconds, type Message } from '../message';
import type { ResourceLists } from '../resource-lists';
import { changed, withHttpManagers } from './filters';
import { grpcService, localClusters, targetCluster } from './target';

type Logging = ExtensionNamed<'builtin/otel-access-logging'>;
type Config = Logging['given']['Config'];

const OWN_CLUSTER = 'local_access_log';
const SECOND_NS = 1e9;

/** An OpenTelemetry collector gets a record of each request. */
export function withCollectedLogs(resources: ResourceLists, { given }: Logging, state: ProxyState): ResourceLists {
  const { Config, ListenerType } = given;
  const direction = ListenerType || 'inbound';
  const clusters = localClusters(OWN_CLUSTER, Config.GrpcService!.Target!, { isGrpc: true });
  const log = accessLog({ ...Config, LogName: Config.LogName || direction }, state);
  return withHttpManagers({ ...resources, clusters: [...resources.clusters, ...clusters] }, direction, (manager) =>
    changed(manager, 'accessLog', (logs) => [...logs, log]),
  );
}

const accessLog = (config: Config, state: ProxyState): Message =>
  extension(
    'envoy.access_loggers.open_telemetry',
    'envoy.extensions.access_loggers.open_telemetry.v3.OpenTelemetryAccessLogConfig',
    {
      ...collector(config, state),
      body: config.Body === null ? undefined : anyValue(config.Body),
      attributes: keyValues(config.Attributes),
      resourceAttributes: keyValues(config.ResourceAttributes),
    },
  );

const collector = (config: Config, state: ProxyState): Message => ({
  logName: config.LogName,
  grpcService: {
    ...grpcService(targetCluster(OWN_CLUSTER, config.GrpcService!.Target!, state), config.GrpcService!),
    retryPolicy: config.RetryPolicy ? retryPolicy(config.RetryPolicy) : undefined,
  },
  bufferFlushInterval: config.BufferFlushInterval === null ? undefined : seconds(config.BufferFlushInterval),
  bufferSizeBytes: config.BufferSizeBytes,
  filterStateObjectsToLog: config.FilterStateObjectsToLog ?? undefined,
});

const retryPolicy = ({ RetryBackOff, NumRetries }: NonNullable<Config['RetryPolicy']>): Message => ({
  retryBackOff: RetryBackOff
    ? {
        baseInterval: seconds(RetryBackOff.BaseInterval ?? SECOND_NS),
        maxInterval: seconds(RetryBackOff.MaxInterval ?? 30 * SECOND_NS),
      }
    : undefined,
  numRetries: NumRetries,
});

const keyValues = (given: Readonly<Record<string, unknown>> | null): Message => ({
  values: Object.entries(given ?? {}).map(([key, value]) => ({ key, value: anyValue(value) })),
});

/** OpenTelemetry's form of a value. */
function anyValue(value: unknown): Message {
  if (typeof value === 'boolean') return { boolValue: value };
  if (typeof value === 'number') return Number.isInteger(value) ? { intValue: value } : { doubleValue: value };
  return { stringValue: typeof value === 'string' ? value : JSON.stringify(value) };
}
