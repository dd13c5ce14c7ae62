import type { Intention, JwtProvider } from '@tribune/config-entry';
import { extension, milliseconds, seconds, type Message } from '../message';
import { JWT_FILTER, payloadKey } from './jwt-conditions';

/** The cluster of the server that has a provider's keys. */
export const keysCluster = (provider: string): string => `jwks_cluster_${provider}`;

/**
 * Verifies the tokens of requests. It lets those without a valid one pass, since other intentions may need none: the rules of the
 * intentions decide. Undefined when no intention asks for a token.
 */
export function jwtAuthentication(
  intentions: readonly Intention[],
  providers: readonly JwtProvider[],
): Message | undefined {
  const names = new Set(intentions.flatMap(requiredProviders));
  const required = [...names].flatMap((name) => providers.find(({ Name }) => Name === name) ?? []);
  if (required.length === 0) return undefined;
  const requirements = required.map(({ Name }) => ({
    requiresAny: { requirements: [{ providerName: Name }, { allowMissingOrFailed: {} }] },
  }));
  return extension(JWT_FILTER, 'envoy.extensions.filters.http.jwt_authn.v3.JwtAuthentication', {
    providers: Object.fromEntries(required.map((provider) => [provider.Name, providerMessage(provider)])),
    rules: [
      {
        match: { prefix: '/' },
        requires: requirements.length === 1 ? requirements[0] : { requiresAll: { requirements } },
      },
    ],
  });
}

const requiredProviders = ({ JWT, Permissions }: Intention): readonly string[] =>
  [...(Permissions ?? []).map((permission) => permission.JWT), JWT].flatMap((requirement) =>
    (requirement?.Providers ?? []).map(({ Name }) => Name),
  );

export function providerMessage(provider: JwtProvider): Message {
  const { Name, Issuer, Audiences, Forwarding, Locations } = provider;
  const headers = (Locations ?? []).flatMap(({ Header }) => Header ?? []);
  const parameters = (Locations ?? []).flatMap(({ QueryParam }) => QueryParam?.Name ?? []);
  const cookies = (Locations ?? []).flatMap(({ Cookie }) => Cookie?.Name ?? []);
  return {
    issuer: Issuer || undefined,
    audiences: Audiences?.length ? Audiences : undefined,
    ...keySource(provider),
    payloadInMetadata: payloadKey(Name),
    forwardPayloadHeader: Forwarding?.HeaderName || undefined,
    padForwardPayloadHeader: Forwarding?.PadForwardPayloadHeader || undefined,
    forward: headers.at(-1)?.Forward || undefined,
    fromHeaders:
      headers.length > 0
        ? headers.map((one) => ({ name: one.Name, valuePrefix: one.ValuePrefix || undefined }))
        : undefined,
    fromParams: parameters.length > 0 ? parameters : undefined,
    fromCookies: cookies.length > 0 ? cookies : undefined,
  };
}

function keySource({ Name, JSONWebKeySet }: JwtProvider): Message {
  const { Local, Remote } = JSONWebKeySet ?? {};
  if (Local?.JWKS) return { localJwks: { inlineString: Buffer.from(Local.JWKS, 'base64').toString() } };
  if (Local) return { localJwks: { filename: Local.Filename } };
  if (!Remote) return {};
  const { URI, RequestTimeoutMs, CacheDuration, FetchAsynchronously, RetryPolicy } = Remote;
  return {
    remoteJwks: {
      httpUri: { uri: URI, cluster: keysCluster(Name), timeout: milliseconds(RequestTimeoutMs) },
      cacheDuration: CacheDuration > 0 ? seconds(CacheDuration) : undefined,
      asyncFetch: { fastListener: FetchAsynchronously || undefined },
      retryPolicy: RetryPolicy ? retryPolicy(RetryPolicy) : undefined,
    },
  };
}

type RetryPolicy = NonNullable<NonNullable<NonNullable<JwtProvider['JSONWebKeySet']>['Remote']>['RetryPolicy']>;

const retryPolicy = ({ NumRetries, RetryPolicyBackOff }: RetryPolicy): Message => ({
  numRetries: NumRetries,
  retryBackOff: RetryPolicyBackOff
    ? { baseInterval: seconds(RetryPolicyBackOff.BaseInterval), maxInterval: seconds(RetryPolicyBackOff.MaxInterval) }
    : undefined,
});
