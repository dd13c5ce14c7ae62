import type { AddressGuard } from '@tribune/platform';
import { RemoteJson } from '@tribune/platform/remote-json';
import { identityOf } from './claims';
import type { Verifier } from './identity';
import { byKeySet, byPublicKeys, checkAlgorithms, discover, type VerifySignature } from './jwt-keys';
import { checkAudience, checkClaims, type RegisteredClaims } from './jwt-times';
import type { JwtConfig } from './method-config';

const STRINGS = { kind: 'map', item: { kind: 'string' } } as const;
const LISTS = { kind: 'map', item: { kind: 'strings' } } as const;

/** What binding rules can refer to. */
export const claimFields = ({ ClaimMappings }: Pick<JwtConfig, 'ClaimMappings'>): Omit<Verifier, 'verify'> => ({
  fields: { value: STRINGS, list: LISTS },
  variables: Object.values(ClaimMappings).map((name) => `value.${name}`),
});

/** Auth methods of type `jwt`: a token that another system has signed. Throws if the configuration is wrong. */
export async function jwtVerifier(config: JwtConfig, nowMs: () => number, guard?: AddressGuard): Promise<Verifier> {
  checkConfig(config);
  const verifySignature = await signatureVerifier(config, guard);
  return {
    ...claimFields(config),
    async verify(token) {
      if (token === '') throw new Error('missing jwt');
      const { payload } = await verifySignature(token);
      const claims = JSON.parse(Buffer.from(payload).toString('utf8')) as RegisteredClaims & Record<string, unknown>;
      checkClaims(claims, config, nowMs() / 1000);
      checkAudience(claims, config.BoundAudiences, config.OIDCDiscoveryURL === '');
      return identityOf(claims, config);
    },
  };
}

async function signatureVerifier(config: JwtConfig, guard: AddressGuard | undefined): Promise<VerifySignature> {
  if (config.JWTValidationPubKeys.length > 0) return byPublicKeys(config);
  if (config.JWKSURL !== '') {
    const { keys, verify } = byKeySet(config.JWKSURL, new RemoteJson({ ca: config.JWKSCACert }, guard), config);
    await keys.refresh().catch((error: Error) => fail('JWKSURL', error));
    return verify;
  }
  const { OIDCDiscoveryURL: url, OIDCDiscoveryCACert: ca } = config;
  const remote = new RemoteJson({ ca }, guard);
  const provider = await discover(url, remote).catch((error: Error) => fail('OIDCDiscoveryURL', error));
  const { verify } = byKeySet(provider.jwks_uri, remote, config);
  return async (token) => {
    const verified = await verify(token);
    const { iss } = JSON.parse(Buffer.from(verified.payload).toString('utf8')) as RegisteredClaims;
    if (iss !== provider.issuer) throw new Error('error validating signature: id token issued by a different provider');
    return verified;
  };
}

/** The identity provider has failed or cannot be reached, so the configuration may still be right. */
export class ProviderError extends Error {}

export function fail(setting: string, error: Error): never {
  throw new ProviderError(`error checking ${setting}: ${error.message}`, { cause: error });
}

function checkConfig(config: JwtConfig): void {
  const sources = [config.JWTValidationPubKeys.length > 0, config.JWKSURL !== '', config.OIDCDiscoveryURL !== ''];
  if (sources.filter(Boolean).length !== 1)
    throw new Error(
      `exactly one of 'JWTValidationPubKeys', 'JWKSURL', or 'OIDCDiscoveryURL' must be set for type "jwt"`,
    );
  if (config.JWKSCACert !== '' && config.JWKSURL === '')
    throw new Error("'JWKSCACert' should not be set unless 'JWKSURL' is set");
  checkMappings(config);
}

export function checkMappings(
  config: Pick<
    JwtConfig,
    'ClaimMappings' | 'ListClaimMappings' | 'JWTSupportedAlgs' | 'OIDCDiscoveryURL' | 'OIDCDiscoveryCACert'
  >,
): void {
  if (config.OIDCDiscoveryCACert !== '' && config.OIDCDiscoveryURL === '')
    throw new Error("'OIDCDiscoveryCACert' should not be set unless 'OIDCDiscoveryURL' is set");
  checkAlgorithms(config);
  for (const setting of ['ClaimMappings', 'ListClaimMappings'] as const) {
    const targets = Object.values(config[setting]);
    const twice = targets.find((name, at) => targets.indexOf(name) !== at);
    if (twice !== undefined) throw new Error(`${setting} contains multiple mappings for key "${twice}"`);
  }
}
