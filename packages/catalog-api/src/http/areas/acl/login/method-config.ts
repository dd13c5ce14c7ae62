import { parseGoDuration } from '@tribune/http-api';
import type { JsonValue } from '@tribune/model';

export interface JwtConfig {
  readonly JWTSupportedAlgs: readonly string[];
  readonly BoundAudiences: readonly string[];
  /** Claim → name. */
  readonly ClaimMappings: Readonly<Record<string, string>>;
  readonly ListClaimMappings: Readonly<Record<string, string>>;
  readonly OIDCDiscoveryURL: string;
  readonly OIDCDiscoveryCACert: string;
  readonly JWKSURL: string;
  readonly JWKSCACert: string;
  /** PEM. */
  readonly JWTValidationPubKeys: readonly string[];
  readonly BoundIssuer: string;
  /** Nanoseconds, as the others. 0: the default; negative: none. */
  readonly ExpirationLeeway: number;
  readonly NotBeforeLeeway: number;
  readonly ClockSkewLeeway: number;
}

export interface OidcConfig extends Pick<
  JwtConfig,
  | 'JWTSupportedAlgs'
  | 'BoundAudiences'
  | 'ClaimMappings'
  | 'ListClaimMappings'
  | 'OIDCDiscoveryURL'
  | 'OIDCDiscoveryCACert'
> {
  readonly OIDCClientID: string;
  readonly OIDCClientSecret: string;
  readonly OIDCScopes: readonly string[];
  readonly OIDCACRValues: readonly string[];
  readonly AllowedRedirectURIs: readonly string[];
  readonly OIDCClientUsePKCE: boolean;
  readonly VerboseOIDCLogging: boolean;
  /** For providers that do not tell where a logout ends their session. */
  readonly OIDCLogoutURL: string;
  /** Where the provider may send the browser after it; the first one is used. */
  readonly OIDCPostLogoutRedirectURIs: readonly string[];
}

export interface KubernetesConfig {
  readonly Host: string;
  /** PEM. */
  readonly CACert: string;
  readonly ServiceAccountJWT: string;
}

export interface AwsConfig {
  /** Exact, or with `*` at the end. */
  readonly BoundIAMPrincipalARNs: readonly string[];
  /** Whether logins also contain a request for the role or user, with its path and tags. */
  readonly EnableIAMEntityDetails: boolean;
  readonly IAMEntityTags: readonly string[];
  /** What logins must say, so that they are of no use elsewhere. */
  readonly ServerIDHeaderValue: string;
  readonly MaxRetries: number;
  /** '' for those of Amazon. */
  readonly IAMEndpoint: string;
  readonly STSEndpoint: string;
  /** '' for any. */
  readonly STSRegion: string;
  readonly AllowedSTSHeaderValues: readonly string[];
}

const text = '';
const texts: readonly string[] = [];
const names: Readonly<Record<string, string>> = {};

/** The value of each setting that is not given, which also tells its type. Durations are zero. */
const COMMON = {
  JWTSupportedAlgs: texts,
  BoundAudiences: texts,
  ClaimMappings: names,
  ListClaimMappings: names,
  OIDCDiscoveryURL: text,
  OIDCDiscoveryCACert: text,
};

export const JWT: JwtConfig = {
  ...COMMON,
  JWKSURL: text,
  JWKSCACert: text,
  JWTValidationPubKeys: texts,
  BoundIssuer: text,
  ExpirationLeeway: 0,
  NotBeforeLeeway: 0,
  ClockSkewLeeway: 0,
};

export const OIDC: OidcConfig = {
  ...COMMON,
  OIDCClientID: text,
  OIDCClientSecret: text,
  OIDCScopes: texts,
  OIDCACRValues: texts,
  AllowedRedirectURIs: texts,
  OIDCClientUsePKCE: true,
  VerboseOIDCLogging: false,
  OIDCLogoutURL: text,
  OIDCPostLogoutRedirectURIs: texts,
};

export const KUBERNETES: KubernetesConfig = { Host: text, CACert: text, ServiceAccountJWT: text };

export const AWS: AwsConfig = {
  BoundIAMPrincipalARNs: texts,
  EnableIAMEntityDetails: false,
  IAMEntityTags: texts,
  ServerIDHeaderValue: text,
  MaxRetries: 0,
  IAMEndpoint: text,
  STSEndpoint: text,
  STSRegion: text,
  AllowedSTSHeaderValues: texts,
};

/** Reads the `Config` of an auth method. As in Consul, a single text can stand for a list, or for a boolean. */
export function readConfig<T extends object>(given: Readonly<Record<string, JsonValue>>, defaults: T): T {
  const byLower = new Map(Object.keys(defaults).map((key) => [key.toLowerCase(), key as keyof T & string]));
  const unknown = Object.keys(given).filter((key) => !byLower.has(key.toLowerCase()));
  if (unknown.length > 0) throw invalid(`'' has invalid keys: ${unknown.sort().join(', ')}`);
  const config: T = { ...defaults };
  for (const [name, value] of Object.entries(given)) {
    const key = byLower.get(name.toLowerCase())!;
    if (value !== null) config[key] = settingOf(key, value, defaults[key]) as T[typeof key];
  }
  return config;
}

function settingOf(key: string, given: JsonValue, fallback: unknown): unknown {
  if (Array.isArray(fallback)) {
    const items = [given].flat() as unknown[];
    if (items.every((item) => typeof item === 'string')) return items;
  } else if (typeof fallback === 'number') {
    const ns = typeof given === 'string' ? parseGoDuration(given) : given;
    if (typeof ns === 'number') return ns;
  } else if (typeof fallback === 'object') {
    const isMap = typeof given === 'object' && !Array.isArray(given);
    if (isMap && Object.values(given!).every((item) => typeof item === 'string')) return given;
  } else if (typeof fallback === 'boolean' && (given === 'true' || given === 'false')) {
    return given === 'true';
  } else if (typeof given === typeof fallback) return given;
  throw invalid(`'${key}' has a value of a wrong type`);
}

const invalid = (problem: string): Error =>
  new Error(`error decoding config: decoding failed due to the following error(s):\n\n${problem}`);
