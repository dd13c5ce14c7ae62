/**
 * Nothing says which part of a request is a credential. So all parts count that can carry one: the user information and the query
 * of the URL, the values of headers, and the body.
 */
import type { HealthCheck, JsonObject, JsonValue } from './catalog';

/** This stands in the place of a credential. */
export const MASK = '***';

const PUBLIC_HEADERS: ReadonlySet<string> = new Set(['host', 'accept', 'content-type', 'user-agent']);

export const isPublicHeader = (name: string): boolean => PUBLIC_HEADERS.has(name.toLowerCase());

const USER = /^([a-z][a-z\d+.-]*:\/\/)?[^/?#]*@/i;
/** A password with an unescaped `/`, `?` or `#` makes a URL invalid. */
const USER_OF_INVALID_URL = /^([a-z][a-z\d+.-]*:\/\/)?.*@/is;

/** Returns the URL as in `http://***@host/path?key=***`. */
export function maskedUrl(url: string): string {
  return url
    .replace(URL.canParse(url) ? USER : USER_OF_INVALID_URL, `$1${MASK}@`)
    .replace(/(?<=[?#]).+/s, (query) => query.split('&').map(maskedParameter).join('&'));
}

/** A word without a value can be a credential itself, and one in Base64 can end with `=`. */
const maskedParameter = (parameter: string): string => (/^[^=]+=(?!=*$)/.exec(parameter)?.[0] ?? '') + MASK;

/** Consul and earlier releases begin the output of an HTTP check with its whole URL. */
const URL_IN_OUTPUT = /^(HTTP \S+ |\w+ ")(https?:\/\/[^\s@?#]*[@?#].*?)(?="?: )/i;

export const maskedOutput = (output: string): string =>
  output.replace(URL_IN_OUTPUT, (_all, start: string, url: string) => start + maskedUrl(url));

function maskedHeaders(headers: JsonValue): JsonValue {
  const masked = ([name, values]: [string, JsonValue]) => [name, isPublicHeader(name) ? values : [MASK]] as const;
  return typeof headers === 'object' && headers ? Object.fromEntries(Object.entries(headers).map(masked)) : MASK;
}

const maskedDefinition = (definition: JsonObject): JsonObject => ({
  ...definition,
  ...(typeof definition.HTTP === 'string' && { HTTP: maskedUrl(definition.HTTP) }),
  ...(definition.Header ? { Header: maskedHeaders(definition.Header) } : {}),
  ...(definition.Body ? { Body: MASK } : {}),
});

/** Caches of encoded rows rely on getting the same object for the same row. */
const maskedRows = new WeakMap<HealthCheck, HealthCheck>();

/** Returns the row itself if it has no credentials. */
export function withoutCredentials(check: HealthCheck): HealthCheck {
  const { HTTP, Header, Body } = check.definition;
  if (!HTTP && !Header && !Body && !(check.type === 'http' && URL_IN_OUTPUT.test(check.output))) return check;
  if (!maskedRows.has(check)) maskedRows.set(check, maskedCheck(check));
  return maskedRows.get(check)!;
}

function maskedCheck(check: HealthCheck): HealthCheck {
  const [output, definition] = [maskedOutput(check.output), maskedDefinition(check.definition)];
  const isSame = output === check.output && JSON.stringify(definition) === JSON.stringify(check.definition);
  return isSame ? check : { ...check, output, definition };
}

/** Returns an instance with the checks that any token may see. */
export const instanceWithoutCredentials = <Instance extends { readonly checks: readonly HealthCheck[] }>(
  instance: Instance,
): Instance => ({ ...instance, checks: instance.checks.map(withoutCredentials) });
