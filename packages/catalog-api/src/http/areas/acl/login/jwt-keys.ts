import { createPublicKey, type KeyObject } from 'node:crypto';
import type { RemoteJson } from '@tribune/platform/remote-json';
import type { CompactVerifyResult } from 'jose' with { 'resolution-mode': 'import' };
import { jose } from './jose';
import { KeySet } from './key-set';
import type { JwtConfig } from './method-config';

/** Only signatures with a private key: nobody can sign with what is public. */
const ALGORITHMS = ['RS', 'ES', 'PS'].flatMap((family) => ['256', '384', '512'].map((bits) => family + bits));

/** Checks the signature of a token. Throws with Consul's text if it is not valid. */
export type VerifySignature = (token: string) => Promise<CompactVerifyResult>;

const algorithmsOf = ({ JWTSupportedAlgs: given }: Pick<JwtConfig, 'JWTSupportedAlgs'>): string[] =>
  given.length > 0 ? [...given] : [...ALGORITHMS, 'EdDSA'];

export function checkAlgorithms({ JWTSupportedAlgs: given }: Pick<JwtConfig, 'JWTSupportedAlgs'>): void {
  const unknown = given.find((one) => !ALGORITHMS.includes(one));
  if (unknown !== undefined) throw new Error(`Invalid supported algorithm: ${unknown}`);
}

/** Any of these keys may have signed. */
export function byPublicKeys(config: JwtConfig): VerifySignature {
  const keys = config.JWTValidationPubKeys.map(publicKey);
  const algorithms = algorithmsOf(config);
  return async (token) => {
    if (token.split('.').length !== 3)
      throw new Error('error parsing token: go-jose/go-jose: compact JWS format must have three parts');
    for (const key of keys) {
      const verified = await jose()
        .compactVerify(token, key, { algorithms })
        .catch(() => undefined);
      if (verified) return verified;
    }
    throw new Error('no known key successfully validated the token signature');
  };
}

function publicKey(pem: string, at: number): KeyObject {
  try {
    return createPublicKey(pem);
  } catch (error) {
    throw new Error(
      `error parsing public key JWTValidationPubKeys[${at}]: data does not contain any valid RSA, ECDSA, or ED25519 public keys`,
      { cause: error },
    );
  }
}

/** The keys at an address. */
export function byKeySet(
  url: string,
  remote: RemoteJson,
  config: Pick<JwtConfig, 'JWTSupportedAlgs'>,
): { readonly keys: KeySet; readonly verify: VerifySignature } {
  const keys = new KeySet(() => remote.ask(url));
  const algorithms = algorithmsOf(config);
  const verify: VerifySignature = async (token) => {
    try {
      return await keys.verify(token, algorithms);
    } catch (error) {
      throw new Error(`error verifying token: failed to verify signature: ${(error as Error).message}`, {
        cause: error,
      });
    }
  };
  return { keys, verify };
}

/** What a provider of OpenID Connect tells about itself. */
export interface Provider {
  readonly issuer: string;
  readonly jwks_uri: string;
  readonly authorization_endpoint: string;
  readonly token_endpoint: string;
  readonly userinfo_endpoint: string;
  /** Where the browser ends the session at the provider; '' if it cannot. */
  readonly end_session_endpoint: string;
  /** How it takes the secret of a client; empty if it does not tell. */
  readonly token_endpoint_auth_methods_supported: readonly unknown[];
}

export async function discover(url: string, remote: RemoteJson): Promise<Provider> {
  const base = url.replace(/\/$/, '');
  const found = await remote.ask(`${base}/.well-known/openid-configuration`);
  const textAt = (name: string): string => (typeof found[name] === 'string' ? found[name] : '');
  const { token_endpoint_auth_methods_supported: methods } = found;
  const provider = {
    issuer: textAt('issuer'),
    jwks_uri: textAt('jwks_uri'),
    authorization_endpoint: textAt('authorization_endpoint'),
    token_endpoint: textAt('token_endpoint'),
    userinfo_endpoint: textAt('userinfo_endpoint'),
    end_session_endpoint: textAt('end_session_endpoint'),
    token_endpoint_auth_methods_supported: Array.isArray(methods) ? methods : [],
  };
  if (provider.issuer !== url)
    throw new Error(
      `oidc: issuer did not match the issuer returned by provider, expected "${url}" got "${provider.issuer}"`,
    );
  if (provider.jwks_uri === '') throw new Error(`${url}: the provider has no jwks_uri`);
  return provider;
}
