import type { JwtConfig } from './method-config';

export interface RegisteredClaims {
  readonly iss?: unknown;
  readonly aud?: unknown;
  /** Seconds since the Unix epoch, as the others. */
  readonly iat?: unknown;
  readonly nbf?: unknown;
  readonly exp?: unknown;
}

/** How long a token without an end is valid, and how much earlier one without a start. Seconds. */
const DEFAULT_LEEWAY_S = 150;
const DEFAULT_SKEW_S = 60;

const failed = (problem: string): Error =>
  new Error(`error validating claims: go-jose/go-jose/jwt: validation failed, ${problem}`);

/** Checks issuer and times, with the texts of Consul's library. */
export function checkClaims(claims: RegisteredClaims, config: JwtConfig, nowS: number): void {
  if (config.BoundIssuer !== '' && claims.iss !== config.BoundIssuer) throw failed('invalid issuer claim (iss)');
  const [issued, start, end] = [claims.iat, claims.nbf, claims.exp].map(secondsOf) as [number, number, number];
  if (issued === 0 && start === 0 && end === 0)
    throw new Error('no issue time, notbefore, or expiration time encoded in token');
  const until = end || Math.max(issued, start) + leeway(config.ExpirationLeeway, DEFAULT_LEEWAY_S);
  const from = start || issued || until - leeway(config.NotBeforeLeeway, DEFAULT_LEEWAY_S);
  const skew = leeway(config.ClockSkewLeeway, DEFAULT_SKEW_S);
  if (nowS + skew < from) throw failed('token not valid yet (nbf)');
  if (nowS - skew > until) throw failed('token is expired (exp)');
  if (issued > 0 && nowS + skew < issued) throw failed('token issued in the future (iat)');
}

/** @param isStrict a token for an audience is refused if the method expects none */
export function checkAudience({ aud }: RegisteredClaims, bound: readonly string[], isStrict: boolean): void {
  const given = [aud].flat().filter((one) => typeof one === 'string');
  if (isStrict && bound.length === 0 && given.length > 0)
    throw new Error('error validating claims: audience claim found in JWT but no audiences are bound');
  if (bound.length > 0 && !bound.some((one) => given.includes(one)))
    throw new Error('error validating claims: aud claim does not match any bound audience');
}

const secondsOf = (claim: unknown): number => (typeof claim === 'number' && Number.isFinite(claim) ? claim : 0);

/** @param given nanoseconds; 0 for the default, negative for none */
function leeway(given: number, fallback: number): number {
  return given === 0 ? fallback : Math.max(0, given / 1e9);
}
