import { bool, duration, int, list, omitEmpty, optional, quoteGo, record, text, type ValueOf } from '@tribune/http-api';
import { firstProblem, head, listOf, meta, metaProblems, type Kind } from '../kind';
import { uriProblem } from '../settings/uri';

const localKeys = record('LocalJWKS', { JWKS: omitEmpty(text), Filename: omitEmpty(text) });

const trustedCa = record('JWKSTLSCertTrustedCA', {
  Filename: omitEmpty(text),
  EnvironmentVariable: omitEmpty(text),
  InlineString: omitEmpty(text),
  /** Base64. It stays as it was written, whereas Consul encodes it again in each answer. */
  InlineBytes: omitEmpty(text),
});

const cluster = record('JWKSCluster', {
  DiscoveryType: omitEmpty(text),
  TLSCertificates: optional(
    record('JWKSTLSCertificate', {
      CaCertificateProviderInstance: optional(
        record('JWKSTLSCertProviderInstance', { InstanceName: omitEmpty(text), CertificateName: omitEmpty(text) }),
      ),
      TrustedCA: optional(trustedCa),
    }),
  ),
  ConnectTimeout: omitEmpty(duration),
});

const remoteKeys = record('RemoteJWKS', {
  URI: omitEmpty(text),
  RequestTimeoutMs: omitEmpty(int),
  CacheDuration: omitEmpty(duration),
  FetchAsynchronously: omitEmpty(bool),
  UseSNI: omitEmpty(bool),
  RetryPolicy: optional(
    record('JWKSRetryPolicy', {
      NumRetries: omitEmpty(int),
      RetryPolicyBackOff: optional(
        record('RetryPolicyBackOff', { BaseInterval: omitEmpty(duration), MaxInterval: omitEmpty(duration) }),
      ),
    }),
  ),
  JWKSCluster: optional(cluster),
});

const location = record('JWTLocation', {
  Header: optional(
    record('JWTLocationHeader', { Name: omitEmpty(text), ValuePrefix: omitEmpty(text), Forward: omitEmpty(bool) }),
  ),
  QueryParam: optional(record('JWTLocationQueryParam', { Name: omitEmpty(text) })),
  Cookie: optional(record('JWTLocationCookie', { Name: omitEmpty(text) })),
});

const type = record('JWTProviderConfigEntry', {
  ...head,
  JSONWebKeySet: optional(record('JSONWebKeySet', { Local: optional(localKeys), Remote: optional(remoteKeys) })),
  Issuer: omitEmpty(text),
  Audiences: omitEmpty(list(text)),
  Locations: omitEmpty(list(location)),
  Forwarding: optional(record('JWTForwardingConfig', { HeaderName: omitEmpty(text), PadForwardPayloadHeader: bool })),
  ClockSkewSeconds: omitEmpty(int),
  CacheConfig: optional(record('JWTCacheConfig', { Size: omitEmpty(int) })),
  ...meta,
});
export type JwtProvider = ValueOf<typeof type>;

const CLOCK_SKEW_SECONDS = 30;

/** Who signs the JSON web tokens of requests, and where proxies find the keys. */
export const jwtProvider: Kind<JwtProvider> = {
  kind: 'jwt-provider',
  scope: 'partition',
  type,
  normalize: (entry) => ({ ...entry, ClockSkewSeconds: entry.ClockSkewSeconds || CLOCK_SKEW_SECONDS }),
  problemOf: ({ Name, Meta, JSONWebKeySet, Locations, Forwarding }) =>
    firstProblem(
      () => (Name === '' ? 'Name is required' : undefined),
      () => listOf(metaProblems(Meta)),
      () => (JSONWebKeySet ? keySetProblem(JSONWebKeySet) : 'JSONWebKeySet is required'),
      () => listOf((Locations ?? []).map(locationProblem).filter((problem) => problem !== undefined)),
      () => (Forwarding?.HeaderName === '' ? 'Header name required for forwarding config' : undefined),
    ),
};

const given = (...values: readonly unknown[]): number => values.filter(Boolean).length;

function keySetProblem({ Local, Remote }: NonNullable<JwtProvider['JSONWebKeySet']>): string | undefined {
  if (given(Local, Remote) !== 1) return 'must specify exactly one of Local or Remote JSON Web key set';
  return Remote ? remoteProblem(Remote) : localProblem(Local!);
}

function localProblem({ JWKS, Filename }: ValueOf<typeof localKeys>): string | undefined {
  if (given(JWKS, Filename) !== 1) return 'must specify exactly one of String or filename for local keyset';
  return isBase64(JWKS) ? undefined : 'JWKS must be valid base64 encoded string';
}

function isBase64(value: string): boolean {
  const characters = value.replace(/[\r\n]/g, '');
  return characters.length % 4 === 0 && /^[A-Za-z0-9+/]*={0,2}$/.test(characters);
}

function remoteProblem({ URI, RetryPolicy, JWKSCluster }: ValueOf<typeof remoteKeys>): string | undefined {
  if (URI === '') return 'Remote JWKS URI is required';
  const problem = uriProblem(URI, true);
  if (problem !== undefined) return `Remote JWKS URI is invalid: ${problem}, uri: ${URI}`;
  const { BaseInterval = 0, MaxInterval = 0 } = RetryPolicy?.RetryPolicyBackOff ?? {};
  if (MaxInterval !== 0 && BaseInterval > MaxInterval)
    return "retry policy backoff's MaxInterval should be greater or equal to BaseInterval";
  return JWKSCluster ? clusterProblem(JWKSCluster) : undefined;
}

const DISCOVERY_TYPES = ['', 'STRICT_DNS', 'STATIC', 'LOGICAL_DNS', 'EDS', 'ORIGINAL_DST'];

function clusterProblem({ DiscoveryType, TLSCertificates }: ValueOf<typeof cluster>): string | undefined {
  if (!DISCOVERY_TYPES.includes(DiscoveryType))
    return `unsupported jwks cluster discovery type: ${quoteGo(DiscoveryType)}`;
  if (!TLSCertificates) return undefined;
  const { CaCertificateProviderInstance, TrustedCA } = TLSCertificates;
  if (given(CaCertificateProviderInstance, TrustedCA) !== 1)
    return "must specify exactly one of: CaCertificateProviderInstance or TrustedCA for JKWS' TLSCertificates";
  return TrustedCA && given(...Object.values(TrustedCA)) !== 1
    ? "must specify exactly one of: Filename, EnvironmentVariable, InlineString or InlineBytes for JWKS' TrustedCA"
    : undefined;
}

function locationProblem({ Header, QueryParam, Cookie }: ValueOf<typeof location>): string | undefined {
  if (given(Header, QueryParam, Cookie) !== 1)
    return 'must set exactly one of: JWT location header, query param or cookie';
  if (Header?.Name === '') return 'JWT location header name must be specified';
  if (Cookie?.Name === '') return 'JWT location cookie name must be specified';
  return QueryParam?.Name === '' ? 'JWT location query param name must be specified' : undefined;
}
