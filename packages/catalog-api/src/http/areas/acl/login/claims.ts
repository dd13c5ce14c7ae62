import type { JwtConfig } from './method-config';
import type { Identity } from './identity';

type Claims = Readonly<Record<string, unknown>>;

/** The claims that an auth method maps to names of its own. */
export function identityOf(claims: Claims, config: Pick<JwtConfig, 'ClaimMappings' | 'ListClaimMappings'>): Identity {
  const value: Record<string, string> = {};
  for (const [source, target] of Object.entries(config.ClaimMappings)) {
    const claim = claimAt(claims, source);
    if (claim === undefined || claim === null) continue;
    const text = textOf(claim);
    if (text === undefined) throw new Error(`error converting claim '${source}' to string from unknown type`);
    value[target] = text;
  }
  const list: Record<string, readonly string[]> = {};
  for (const [source, target] of Object.entries(config.ListClaimMappings)) {
    const claim = claimAt(claims, source);
    if (claim !== undefined && claim !== null) list[target] = listOf(claim, source);
  }
  const variables = new Map(Object.entries(value).map(([name, text]) => [`value.${name}`, text]));
  return { selectable: { value, list }, variables };
}

/** A name, or a JSON pointer such as `/org/team`. */
function claimAt(claims: Claims, source: string): unknown {
  if (!source.startsWith('/')) return Object.hasOwn(claims, source) ? claims[source] : undefined;
  let at: unknown = claims;
  for (const part of source.slice(1).split('/')) {
    const key = part.replaceAll('~1', '/').replaceAll('~0', '~');
    if (typeof at !== 'object' || at === null || !Object.hasOwn(at, key)) return undefined;
    at = (at as Claims)[key];
  }
  return at;
}

function listOf(claim: unknown, source: string): readonly string[] {
  const items = Array.isArray(claim) ? (claim as unknown[]) : [claim];
  if (!Array.isArray(claim) && textOf(claim) === undefined)
    throw new Error(`"${source}" list claim could not be converted to string list`);
  return items.flatMap((item) => {
    const text = textOf(item);
    if (text === undefined) throw new Error(`value in "${source}" list claim could not be parsed as string`);
    return text === '' ? [] : [text];
  });
}

/** As in Consul, numbers lose their fraction. */
function textOf(claim: unknown): string | undefined {
  if (typeof claim === 'number') return String(Math.trunc(claim));
  return typeof claim === 'string' || typeof claim === 'boolean' ? String(claim) : undefined;
}
