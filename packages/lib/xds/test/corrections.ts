import type { Message } from '../src';

/** Where Envoy gets something else than Consul sends, and why. */
interface Correction {
  readonly recording: string;
  readonly reason: string;
  /** The members that lead to the value. */
  readonly path: readonly (string | number)[];
  /** Undefined: it is missing. */
  readonly value: unknown;
}

const INBOUND = ['listeners', 'public_listener:0.0.0.0:21000', 'filterChains', 0, 'filters', 0, 'typedConfig'] as const;
const KEYS = ['clusters', 'jwks_cluster_remote'] as const;
const REMOTE_KEYS = [...INBOUND, 'httpFilters', 0, 'typedConfig', 'providers', 'remote', 'remoteJwks'] as const;

const IDENTITY = '.*URI=spiffe://([^/]+.[^/]+)(?:/ap/([^/]+))?/ns/([^/]+)/dc/([^/]+)/svc/([^/;,]+).*';
const FILTERS = 'type.googleapis.com/envoy.extensions.filters.http';
const CALLER_METADATA = {
  name: 'envoy.filters.http.header_to_metadata',
  typedConfig: {
    '@type': `${FILTERS}.header_to_metadata.v3.Config`,
    requestRules: ['trust-domain', 'partition', 'namespace', 'datacenter', 'service'].map((key, place) => ({
      header: 'x-forwarded-client-cert',
      onHeaderPresent: {
        metadataNamespace: 'consul',
        key,
        regexValueRewrite: { pattern: { regex: IDENTITY }, substitution: `\\${place + 1}` },
      },
    })),
  },
};

const isOfGrpcService = (value: Message): boolean =>
  value.statPrefix === 'public_listener' && JSON.stringify(value.httpFilters ?? []).includes('grpc_stats');

/** Since Consul 2.0.3, the filters of gRPC services know who calls, too. */
const knowingCallers = (manager: Message): Message => ({
  ...manager,
  forwardClientCertDetails: 'APPEND_FORWARD',
  setCurrentClientCertDetails: { subject: true, cert: true, chain: true, dns: true, uri: true },
  httpFilters: (manager.httpFilters as readonly Message[]).toSpliced(-1, 0, CALLER_METADATA),
});

const CORRECTIONS: readonly Correction[] = [
  {
    recording: 'intentions-wildcard-destination',
    reason: 'The intention that denies all sources is more exact, and `intention check` says denied.',
    path: [...INBOUND, 'rules', 'policies'],
    value: undefined,
  },
  {
    recording: 'intentions-jwt',
    reason: 'Envoy refuses a cluster of the type STATIC whose address is a name.',
    path: [...KEYS, 'type'],
    value: 'STRICT_DNS',
  },
  {
    recording: 'intentions-jwt',
    reason: 'As for other clusters that are found by name.',
    path: [...KEYS, 'dnsLookupFamily'],
    value: 'V4_PREFERRED',
  },
  {
    recording: 'intentions-jwt',
    reason: 'Consul takes nanoseconds for seconds: the keys would be kept for 9,500 years.',
    path: [...REMOTE_KEYS, 'cacheDuration'],
    value: '300s',
  },
  {
    recording: 'intentions-jwt',
    reason: 'Consul cuts off what is less than a second.',
    path: [...REMOTE_KEYS, 'httpUri', 'timeout'],
    value: '1.500s',
  },
  {
    recording: 'escape-hatches',
    reason: 'What users write stays as it is: protobuf accepts both forms of a name.',
    path: ['listeners', 'own-public', 'address'],
    value: { socket_address: { address: '127.0.0.1', port_value: 21_999 } },
  },
];

/** Gateways read the path of requests as sidecars do. So does Consul 2.0, apart from ingress gateways. */
const isGateway = (value: object): boolean =>
  'httpFilters' in value &&
  ('forwardClientCertDetails' in value || String((value as Message).statPrefix).startsWith('ingress_upstream_'));

/** Consul's patterns for callers: a dot stands for any character, and a name can contain what follows it in a header. */
const callers = (pattern: string): string => pattern.replace('.consul/', '\\.consul/').replaceAll('[^/]+', '[^/;,]+');

/** As in Consul 2.1, where TLS 1.3 is the minimum. */
const CURVES = ['X25519MLKEM768', 'X25519', 'P-256'];

/** gRPC services do not get the certificates of callers, which can make messages larger than they accept. So is it in Consul 2.0. */
const withoutCallers = (manager: Message): Message =>
  JSON.parse(JSON.stringify(manager), (_, value: unknown) =>
    typeof value === 'object' && value && 'route' in value
      ? { ...value, requestHeadersToRemove: ['x-forwarded-client-cert'] }
      : value,
  ) as Message;

const parametersOf = ({ commonTlsContext }: Message): Message | undefined =>
  (commonTlsContext as Message | undefined)?.tlsParams as Message | undefined;

/** Envoy would offer TLS 1.2 at most, which is less than its minimum. */
const isClientOfNewestTls = (context: Message): boolean =>
  'sni' in context && parametersOf(context)?.tlsMinimumProtocolVersion === 'TLSv1_3';

function offeringNewestTls(context: Message): Message {
  const tlsParams = { tlsMaximumProtocolVersion: 'TLSv1_3', ...parametersOf(context) };
  return { ...context, commonTlsContext: { ...(context.commonTlsContext as Message), tlsParams } };
}

/** What is corrected wherever it occurs. */
function everywhere(_: string, value: unknown): unknown {
  if (typeof value === 'string') return value.startsWith('^spiffe://') ? callers(value) : value;
  if (typeof value !== 'object' || !value) return value;
  // Deprecated in Envoy.
  if ('dnsRefreshRate' in value) return { ...value, dnsRefreshRate: undefined };
  if ('metadata' in value && 'filter' in (value.metadata as object))
    return { sourcedMetadata: { metadataMatcher: value.metadata } };
  if (isClientOfNewestTls(value as Message)) return offeringNewestTls(value as Message);
  if (isOfGrpcService(value as Message)) return withoutCallers(knowingCallers(value as Message));
  if (isGateway(value)) return { ...value, normalizePath: true };
  return 'tlsMinimumProtocolVersion' in value && value.tlsMinimumProtocolVersion === 'TLSv1_3'
    ? { ...value, ecdhCurves: CURVES }
    : value;
}

/** In these recordings, access depends on the path, so `//admin` and `/%2Fadmin` must not evade a rule for `/admin`. */
const GUARDING_PATHS = ['api-gateway', 'intentions-jwt', 'intentions-l7', 'intentions-l7-default-allow'];

const withPlainSlashes = (_: string, value: unknown): unknown =>
  (value as Message | null)?.normalizePath
    ? { ...(value as Message), mergeSlashes: true, pathWithEscapedSlashesAction: 'UNESCAPE_AND_FORWARD' }
    : value;

/** A recorded answer as it should be. */
export function corrected<T>(recording: string, answer: T): T {
  const common = JSON.stringify(JSON.parse(JSON.stringify(answer), everywhere));
  const copy = JSON.parse(common, GUARDING_PATHS.includes(recording) ? withPlainSlashes : undefined) as T;
  for (const { path, value } of CORRECTIONS.filter((one) => one.recording === recording)) {
    const last = path.at(-1)!;
    const owner = path.slice(0, -1).reduce((at, name) => (at as never)[name], copy as unknown) as Record<
      string,
      unknown
    >;
    if (value === undefined) delete owner[last];
    else owner[last] = value;
  }
  return copy;
}
