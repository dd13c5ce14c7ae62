/**
 * Nothing says which part of a request is a credential. So all parts count that can carry one: the user information and the query
 * of the URL, the values of headers, and the body.
 */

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
