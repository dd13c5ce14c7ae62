import type { AccessLogs } from '@tribune/mesh';
import { typed, type Message } from '../message';

const LOGGERS = 'envoy.extensions.access_loggers';

/** Logs connections that no filter chain takes. */
export const listenerLog = (logs: AccessLogs): readonly Message[] | undefined =>
  logs.Enabled && !logs.DisableListenerLogs
    ? [{ name: 'Consul Listener Log', filter: { responseFlagFilter: { flags: ['NR'] } }, typedConfig: logger(logs) }]
    : undefined;

/** Logs requests and connections. */
export const filterLog = (logs: AccessLogs): readonly Message[] | undefined =>
  logs.Enabled ? [{ name: 'Consul Listener Filter Log', typedConfig: logger(logs) }] : undefined;

/** Of `AccessLogs` in a registration or `proxy-defaults`. */
export function envoyAccessLog(given: Message): readonly Message[] {
  const defaults = { Enabled: false, DisableListenerLogs: false, Type: '', Path: '', JSONFormat: '', TextFormat: '' };
  return filterLog({ ...defaults, ...given }) ?? [];
}

function logger(logs: AccessLogs): Message {
  const logFormat = format(logs);
  if (logs.Type === 'file') return typed(`${LOGGERS}.file.v3.FileAccessLog`, { path: logs.Path, logFormat });
  const name = logs.Type === 'stderr' ? 'StderrAccessLog' : 'StdoutAccessLog';
  return typed(`${LOGGERS}.stream.v3.${name}`, { logFormat });
}

function format({ TextFormat, JSONFormat }: AccessLogs): Message {
  if (TextFormat === '')
    return { jsonFormat: JSONFormat === '' ? DEFAULT_FORMAT : (JSON.parse(JSONFormat) as Message) };
  return { textFormatSource: { inlineString: TextFormat.endsWith('\n') ? TextFormat : `${TextFormat}\n` } };
}

const DEFAULT_FORMAT: Message = {
  start_time: '%START_TIME%',
  route_name: '%ROUTE_NAME%',
  method: '%REQ(:METHOD)%',
  path: '%REQ(X-ENVOY-ORIGINAL-PATH?:PATH)%',
  protocol: '%PROTOCOL%',
  response_code: '%RESPONSE_CODE%',
  response_flags: '%RESPONSE_FLAGS%',
  response_code_details: '%RESPONSE_CODE_DETAILS%',
  connection_termination_details: '%CONNECTION_TERMINATION_DETAILS%',
  bytes_received: '%BYTES_RECEIVED%',
  bytes_sent: '%BYTES_SENT%',
  duration: '%DURATION%',
  upstream_service_time: '%RESP(X-ENVOY-UPSTREAM-SERVICE-TIME)%',
  x_forwarded_for: '%REQ(X-FORWARDED-FOR)%',
  user_agent: '%REQ(USER-AGENT)%',
  request_id: '%REQ(X-REQUEST-ID)%',
  authority: '%REQ(:AUTHORITY)%',
  upstream_host: '%UPSTREAM_HOST%',
  upstream_cluster: '%UPSTREAM_CLUSTER%',
  upstream_local_address: '%UPSTREAM_LOCAL_ADDRESS%',
  downstream_local_address: '%DOWNSTREAM_LOCAL_ADDRESS%',
  downstream_remote_address: '%DOWNSTREAM_REMOTE_ADDRESS%',
  requested_server_name: '%REQUESTED_SERVER_NAME%',
  upstream_transport_failure_reason: '%UPSTREAM_TRANSPORT_FAILURE_REASON%',
};
