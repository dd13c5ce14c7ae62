import type { Proxy } from '../description/records';
import { schema, type JsonSchema } from '../description/json-schema';
import type { JsonObject, JsonValue } from '../json/json-value';
import {
  bool,
  int,
  JsonReading,
  list,
  named,
  omitEmpty,
  omitUnset,
  record,
  settings,
  text,
  unselected,
  type RecordOptions,
  type Type,
} from '../type';

/** Consul decodes them by code of its own. */
const CUSTOM: RecordOptions = { isCustom: true, hasSnakeCase: true };
const PLAIN: RecordOptions = { hasSnakeCase: true };

const meshGateway = record('MeshGatewayConfig', { Mode: omitEmpty(named('structs.MeshGatewayMode')) }, PLAIN);
const transparentProxy = record(
  'TransparentProxyConfig',
  { OutboundListenerPort: omitEmpty(int), DialedDirectly: omitEmpty(bool) },
  PLAIN,
);
const accessLogs = record(
  'AccessLogsConfig',
  {
    Enabled: omitEmpty(bool),
    DisableListenerLogs: omitEmpty(bool),
    Type: omitEmpty(named('structs.LogSinkType')),
    Path: omitEmpty(text),
    JSONFormat: omitEmpty(text),
    TextFormat: omitEmpty(text),
  },
  PLAIN,
);
const envoyExtension = record(
  'EnvoyExtension',
  { Name: text, Required: bool, Arguments: settings, ConsulVersion: text, EnvoyVersion: text },
  PLAIN,
);
const upstream = record(
  'Upstream',
  {
    DestinationType: text,
    DestinationNamespace: omitEmpty(text),
    DestinationPartition: omitEmpty(text),
    DestinationPeer: omitEmpty(text),
    DestinationName: text,
    DestinationPort: omitEmpty(text),
    Datacenter: text,
    LocalBindAddress: omitEmpty(text),
    LocalBindPort: omitEmpty(int),
    LocalBindSocketPath: omitEmpty(text),
    LocalBindSocketMode: omitEmpty(text),
    Config: omitEmpty(settings),
    MeshGateway: meshGateway,
    CentrallyConfigured: unselected(omitEmpty(bool)),
  },
  CUSTOM,
);
/** Named ports of the service beside the proxy. */
const servicePort = record('ServicePort', { Name: text, Port: int, Default: omitEmpty(bool) }, PLAIN);
const exposePath = record(
  'ExposePath',
  {
    ListenerPort: omitEmpty(int),
    Path: omitEmpty(text),
    LocalPathPort: omitEmpty(int),
    Protocol: omitEmpty(text),
    ParsedFromCheck: omitEmpty(bool),
  },
  CUSTOM,
);

const table = record(
  'ConnectProxyConfig',
  {
    TransparentProxy: omitUnset(transparentProxy),
    AccessLogs: omitUnset(accessLogs),
    EnvoyExtensions: omitEmpty(list(envoyExtension)),
    DestinationServiceName: omitEmpty(text),
    DestinationServiceID: omitEmpty(text),
    LocalServiceAddress: omitEmpty(text),
    LocalServicePort: omitEmpty(int),
    LocalServicePorts: omitEmpty(list(servicePort, 'structs.ServicePorts')),
    LocalServiceSocketPath: omitEmpty(text),
    Mode: named('structs.ProxyMode'),
    Config: omitEmpty(settings),
    Upstreams: omitEmpty(list(upstream, 'structs.Upstreams')),
    MeshGateway: meshGateway,
    Expose: record('ExposeConfig', { Checks: omitEmpty(bool), Paths: omitEmpty(list(exposePath)) }, PLAIN),
  },
  CUSTOM,
);

export const proxySchema = (): JsonSchema => schema.titled('Proxy', table.schema());

/** How an instance that is no proxy is printed. */
const NO_PROXY: JsonObject = { Mode: '', MeshGateway: {}, Expose: {} };

/** The `Proxy` of an instance, kept as the JSON that Consul prints. Null when nothing in it is set. */
export const proxyRecord: Type<JsonObject | null, unknown, Proxy> = {
  ...table,
  zero: null,
  schema: () => schema.nullable(proxySchema()),
  printedSchema: () => schema.record('Proxy'),
  read(given, reading) {
    const printed = table.print(table.read(given, reading), false) as JsonObject;
    return isUnset(printed) ? null : printed;
  },
  // Rows written by earlier versions have no `Mode`.
  print: (value) => (value === null ? NO_PROXY : 'Mode' in value ? value : { Mode: '', ...value }),
};

/**
 * The same in answers about this agent, which are made by Consul's client library: other members are left out, and those that configuration
 * entries add. Null for an instance that is no proxy.
 */
export const clientProxy: Type<JsonObject | null, unknown, Proxy | undefined> = {
  ...proxyRecord,
  print: (value) => (value === null ? undefined : clientJson(value)),
};

function clientJson(proxy: JsonObject): JsonObject {
  const {
    TransparentProxy,
    AccessLogs,
    EnvoyExtensions: _,
    Mode,
    Config,
    Upstreams,
    MeshGateway,
    Expose,
    ...rest
  } = proxy;
  return {
    ...rest,
    ...present({ Mode, TransparentProxy, Config }),
    ...(Array.isArray(Upstreams) ? { Upstreams: (Upstreams as readonly JsonObject[]).map(clientUpstream) } : {}),
    MeshGateway: MeshGateway ?? {},
    Expose: clientExpose((Expose ?? {}) as JsonObject),
    ...present({ AccessLogs }),
  };
}

const clientUpstream = ({ CentrallyConfigured: _, ...upstream }: JsonObject): JsonObject => present(upstream);

function clientExpose({ Checks, Paths }: JsonObject): JsonObject {
  const withOrigin = (path: JsonObject): JsonObject => ({ ...path, ParsedFromCheck: path['ParsedFromCheck'] ?? false });
  return {
    ...present({ Checks }),
    ...(Array.isArray(Paths) ? { Paths: (Paths as readonly JsonObject[]).map(withOrigin) } : {}),
  };
}

/** The members that are not zero. */
function present(members: Readonly<Record<string, JsonValue | undefined>>): JsonObject {
  return Object.fromEntries(Object.entries(members).filter(([, value]) => Boolean(value))) as JsonObject;
}

function isUnset({ Mode: mode, MeshGateway: gateway, Expose: expose, ...rest }: JsonObject): boolean {
  return !mode && [gateway, expose, rest].every((part) => Object.keys(part ?? {}).length === 0);
}

/** A proxy with these members, in the order in which Consul prints them and with those that it always prints. */
export const proxyOf = (members: JsonObject): JsonObject =>
  table.print(table.read(members, new JsonReading(false)), false) as JsonObject;
