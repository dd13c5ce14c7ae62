import type { JwtProvider, JwtRequirement } from '@tribune/config-entry';
import type { Message } from '../message';

export const JWT_FILTER = 'envoy.filters.http.jwt_authn';

/** Under this name, the filter for tokens keeps the content of a provider's token for the filters behind it. */
export const payloadKey = (provider: string): string => `jwt_payload_${provider}`;

/**
 * What the content of a token must have, for each provider that will do: its issuer, then the claims. The filter for tokens has
 * verified the signature.
 */
export const tokenConditions = (
  requirement: JwtRequirement | null,
  providers: readonly JwtProvider[],
): readonly (readonly Message[])[] =>
  (requirement?.Providers ?? []).map(({ Name, VerifyClaims }) => [
    claim(Name, ['iss'], providers.find((provider) => provider.Name === Name)?.Issuer ?? ''),
    ...(VerifyClaims ?? []).map(({ Path, Value }) => claim(Name, Path ?? [], Value)),
  ]);

const claim = (provider: string, path: readonly string[], exact: string): Message => ({
  sourcedMetadata: {
    metadataMatcher: {
      filter: JWT_FILTER,
      path: [payloadKey(provider), ...path].map((key) => ({ key })),
      value: { stringMatch: { exact } },
    },
  },
});
