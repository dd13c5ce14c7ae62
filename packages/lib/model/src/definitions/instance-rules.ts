import { tenantNameProblem, type Local } from '@tribune/tenancy';
import type { JsonObject, JsonValue, Locality, ServiceInstance, ServicePort, Unindexed, Weights } from '../catalog';

/** The fields that the rules check. */
export type InstanceDraft = Omit<Unindexed<ServiceInstance>, 'node'>;

const GATEWAY_KINDS = ['mesh-gateway', 'terminating-gateway', 'ingress-gateway', 'api-gateway'];
const ANY_ADDRESSES = ['0.0.0.0', '::', '[::]'];
/** A weight is the weight of a DNS SRV record, 16 bits (RFC 2782). */
const WEIGHT_MAX = 65_535;

/** These mean "any address" and cannot be used to connect. */
export const isAnyAddress = (address: string): boolean => ANY_ADDRESSES.includes(address);

export function weightsProblem({ passing, warning }: Weights): string | undefined {
  if (passing < 1) return 'Passing must be greater than 0';
  if (warning < 0) return 'Warning must be greater or equal than 0';
  return passing > WEIGHT_MAX || warning > WEIGHT_MAX ? 'DNS Weight must be between 0 and 65535' : undefined;
}

/**
 * Why an instance of its kind cannot be registered: the rules about ports, proxies and gateways, with the sentences of
 * Consul. The HTTP API, public gRPC and configuration files all come here. `port` is the one that was given, without the
 * default of `ports`.
 */
export function instanceProblems(instance: Local<InstanceDraft>, hasTenants: boolean): string[] {
  return [
    ...localityProblems(instance.locality),
    ...(instance.kind === 'connect-proxy' ? proxyProblems(instance, hasTenants) : []),
    ...(GATEWAY_KINDS.includes(instance.kind) ? gatewayProblems(instance) : []),
    ...nativeProblems(instance),
    ...portsProblems(instance),
  ];
}

const localityProblems = (locality: Locality | null | undefined): string[] =>
  locality && locality.region === '' && locality.zone !== '' ? ['zone cannot be set without region'] : [];

const hasListener = ({ port, socketPath }: Local<InstanceDraft>): boolean => port !== 0 || Boolean(socketPath);

const nativeProblems = (instance: Local<InstanceDraft>): string[] =>
  instance.connectNative && !hasListener(instance)
    ? ['Port or SocketPath must be set for a Connect native service.']
    : [];

function portsProblems({ ports, port }: Local<InstanceDraft>): string[] {
  if (!ports || ports.length === 0) return [];
  const problem = namedPortsProblem(ports);
  return [...(port === 0 ? [] : ['Cannot set both Port and Ports']), ...(problem === undefined ? [] : [problem])];
}

function namedPortsProblem(ports: readonly ServicePort[]): string | undefined {
  const names = new Set<string>();
  let hasDefault = false;
  for (const { name, port, isDefault } of ports) {
    if (name.trim() === '') return 'Ports.Name cannot be empty';
    if (port <= 0) return 'Ports.Port must be greater than zero';
    if (names.has(name)) return `Ports.Name ${JSON.stringify(name)} has to be unique`;
    if (hasDefault && isDefault) return 'Only one port can be marked as default';
    names.add(name);
    hasDefault ||= isDefault;
  }
  return hasDefault ? undefined : 'One of the Ports must be marked as Default';
}

function proxyProblems(instance: Local<InstanceDraft>, hasTenants: boolean): string[] {
  const { proxy, kind } = instance;
  const destination = text(proxy?.DestinationServiceName);
  const rules: [broken: boolean, text: string][] = [
    [Boolean(instance.ports?.length), `Ports cannot be set for a ${kind}`],
    [!hasListener(instance), `Port or SocketPath must be set for a ${kind}`],
    [destination.trim() === '', 'Proxy.DestinationServiceName must be non-empty for Connect proxy services'],
    [destination === '*', 'Proxy.DestinationServiceName must not be a wildcard for Connect proxy services'],
    [instance.connectNative, 'A Proxy cannot also be Connect Native, only typical services'],
  ];
  return [...broken(rules), ...upstreamsProblems(objects(proxy?.Upstreams), hasTenants), ...exposeProblems(proxy)];
}

function upstreamsProblems(upstreams: readonly JsonObject[], hasTenants: boolean): string[] {
  const targets = new Set<string>();
  const listeners = new Set<string>();
  return upstreams.flatMap((upstream) => {
    const problem = upstreamProblem(upstream, hasTenants);
    if (problem !== undefined) return [problem];
    const target = targetOf(upstream);
    if (targets.has(target)) return [`upstreams cannot contain duplicates of ${target}`];
    targets.add(target);
    const listener = listenerOf(upstream);
    if (listeners.has(listener)) {
      const twice = `${JSON.stringify(listener)} is specified twice`;
      return [`upstreams cannot contain duplicates by local bind address and port or unix path; ${twice}`];
    }
    listeners.add(listener);
    return [];
  });
}

function upstreamProblem(upstream: JsonObject, hasTenants: boolean): string | undefined {
  const type = text(upstream.DestinationType);
  const name = text(upstream.DestinationName);
  const hasPort = number(upstream.LocalBindPort) !== 0;
  const hasSocket = text(upstream.LocalBindSocketPath) !== '';
  if (!['', 'service', 'prepared_query'].includes(type)) {
    return `unknown upstream destination type: ${JSON.stringify(type)}`;
  }
  if (name === '') return 'upstream destination name cannot be empty';
  if (name === '*') return 'upstream destination name cannot be a wildcard';
  const wrongTenant = hasTenants ? tenantProblem(upstream) : undefined;
  if (wrongTenant !== undefined) return wrongTenant;
  if (text(upstream.DestinationPeer) !== '' && text(upstream.Datacenter) !== '') {
    return 'upstream cannot specify both destination peer and datacenter';
  }
  if (!hasPort && !hasSocket) return 'upstream local bind port or local socket path must be defined and nonzero';
  return hasPort && hasSocket
    ? 'only one of upstream local bind port or local socket path can be defined and nonzero'
    : undefined;
}

/** Without tenants these members have no effect, and Consul accepts any text in them. */
function tenantProblem({ DestinationNamespace, DestinationPartition }: JsonObject): string | undefined {
  const parts = Object.entries({ namespace: text(DestinationNamespace), partition: text(DestinationPartition) });
  for (const [part, name] of parts) {
    const problem = name && tenantNameProblem(name);
    if (problem) return `upstream destination ${part} ${problem}`;
  }
  return undefined;
}

function targetOf(upstream: JsonObject): string {
  const part = (label: string, name: string): string => `${label}=${JSON.stringify(text(upstream[name]))}`;
  const parts = [
    part('type', 'DestinationType'),
    part('name', 'DestinationName'),
    part('partition', 'DestinationPartition'),
    part('namespace', 'DestinationNamespace'),
    part('peer', 'DestinationPeer'),
    part('datacenter', 'Datacenter'),
  ];
  return `[${parts.join(', ')}]`;
}

function listenerOf(upstream: JsonObject): string {
  const port = number(upstream.LocalBindPort);
  return port === 0 ? text(upstream.LocalBindSocketPath) : `${text(upstream.LocalBindAddress) || '127.0.0.1'}:${port}`;
}

function exposeProblems(proxy: JsonObject | null): string[] {
  const listeners = new Set<number>();
  const { Paths: paths } = (proxy?.Expose ?? {}) as JsonObject;
  return objects(paths).flatMap((exposed) => {
    const path = text(exposed.Path);
    const port = number(exposed.ListenerPort);
    const protocol = text(exposed.Protocol).toLowerCase();
    const isRepeated = listeners.has(port);
    listeners.add(port);
    return broken([
      [path === '', 'expose.paths: empty path exposed'],
      [isRepeated, 'expose.paths: duplicate listener ports exposed'],
      [port <= 0 || port > 65_535, `expose.paths: invalid listener port: ${port}`],
      [
        !['', 'http', 'http2'].includes(protocol),
        `protocol '${protocol}' not supported for path: ${path}, must be in: [http http2]`,
      ],
    ]);
  });
}

function gatewayProblems({ kind, port, ports, proxy }: Local<InstanceDraft>): string[] {
  // The listeners of the other two come from their configuration.
  const needsPort = kind !== 'ingress-gateway' && kind !== 'api-gateway';
  const forbidden = [
    'DestinationServiceName',
    'DestinationServiceID',
    'LocalServiceAddress',
    'LocalServicePort',
    'LocalServiceSocketPath',
    'Upstreams',
  ];
  return broken([
    [Boolean(ports?.length), `Ports cannot be set for a ${kind}`],
    [port === 0 && needsPort, `Port must be non-zero for a ${kind}`],
    ...forbidden.map((name): [boolean, string] => [
      isSet(proxy?.[name]),
      `The Proxy.${name} configuration is invalid for a ${kind}`,
    ]),
  ]);
}

const broken = (rules: readonly (readonly [broken: boolean, text: string])[]): string[] =>
  rules.filter(([isBroken]) => isBroken).map(([, sentence]) => sentence);

const text = (value: JsonValue | undefined): string => (typeof value === 'string' ? value : '');
const number = (value: JsonValue | undefined): number => Number(value ?? 0);
const objects = (value: JsonValue | undefined): readonly JsonObject[] =>
  Array.isArray(value) ? (value as readonly JsonObject[]) : [];
const isSet = (value: JsonValue | undefined): boolean => (Array.isArray(value) ? value.length > 0 : Boolean(value));

/** Several problems as one text, in the form of HashiCorp's go-multierror that Consul prints; undefined for none. */
export function multiError(problems: readonly string[]): string | undefined {
  if (problems.length === 0) return undefined;
  const head = problems.length === 1 ? '1 error occurred:' : `${problems.length} errors occurred:`;
  return `${head}\n${problems.map((problem) => `\t* ${problem}\n`).join('')}\n`;
}
