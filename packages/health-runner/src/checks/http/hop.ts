import { validateHeaderName } from 'node:http';
import { unescape } from 'node:querystring';
import { headerText, percentDecode, redirectOf } from '@tribune/platform/http';
import type { Address } from '../connection/dial';

/** The names are in lower case. */
export type Header = Readonly<Record<string, string | string[]>>;

interface Request {
  readonly url: URL;
  readonly method: string;
  /** It has neither `Host` nor the credentials of the URL. */
  readonly header: Header;
  /** The `Host` that the check names instead of the URL's. */
  readonly host: string | undefined;
  readonly body: string;
}

/** One request in a chain of redirects. The rules are those of Go's client. */
export interface Hop extends Request {
  readonly address: Address;
  readonly isTls: boolean;
  readonly path: string;
  /** All headers as HTTP/1 sends them. */
  readonly sent: Header;
}

export interface HopOptions {
  readonly url: string;
  readonly method: string;
  readonly header: Readonly<Record<string, readonly string[]>>;
  readonly body: string;
}

/** These go only to the first host and its subdomains, on any port (CVE-2024-45336). */
const SECRET = ['authorization', 'cookie', 'cookie2', 'www-authenticate', 'proxy-authorization', 'proxy-authenticate'];
const OF_BODY = ['content-encoding', 'content-language', 'content-location', 'content-type'];
/** These follow from the URL and the body. */
const DERIVED = ['host', 'content-length', 'transfer-encoding', 'trailer'];

/** Throws if the request cannot be sent. */
export function firstHop({ url, method, header, body }: HopOptions): Hop {
  for (const name of Object.keys(header)) validateHeaderName(name);
  const given = Object.fromEntries(Object.entries(header).map(([name, values]) => [name.toLowerCase(), [...values]]));
  const defaults = {
    ...(!given['user-agent']?.[0] && { 'user-agent': 'Consul Health Check' }),
    ...(!given.accept?.[0] && { accept: 'text/plain, text/*, */*' }),
    ...(!(given.upgrade && given.connection) && { connection: 'close' }),
  };
  const own = { ...without(given, DERIVED), ...defaults };
  return hopOf({ url: new URL(url), method, header: own, host: given.host?.[0] || undefined, body });
}

/** Returns the request that follows a response, or nothing if the response is final. */
export function hopAfter(first: Hop, hop: Hop, status: number, given: string | undefined): Hop | undefined {
  if (status < 300 || status > 399 || !given) return undefined;
  const location = headerText(given);
  if (!URL.canParse(location, hop.url.href)) throw new Error('failed to parse Location header');
  const next = redirectOf(hop, { statusCode: status, headers: { location } });
  if (!next) return undefined;
  const { url, method, keepsBody } = next;
  const isTrusted = isWithin(url.hostname, first.url.hostname);
  const kept = without(hop.header, ['referer', ...(isTrusted ? [] : SECRET), ...(keepsBody ? [] : OF_BODY)]);
  const referer = first.header.referer ?? (hop.isTls && url.protocol === 'http:' ? undefined : refererOf(hop));
  const isRelative = !/^[a-z][a-z\d+.-]*:/i.test(location);
  const host = isRelative && hop.host !== hop.url.host ? hop.host : undefined;
  return hopOf({
    url,
    method,
    header: { ...kept, ...(referer && { referer }) },
    host,
    body: keepsBody ? hop.body : '',
  });
}

function hopOf(request: Request): Hop {
  const { url, header, host = url.host } = request;
  if (url.protocol !== 'http:' && url.protocol !== 'https:')
    throw new Error(`unsupported protocol scheme "${url.protocol.slice(0, -1)}"`);
  const isTls = url.protocol === 'https:';
  const address = { host: url.hostname.replace(/^\[|\]$/g, ''), port: Number(url.port || (isTls ? 443 : 80)) };
  const user = (url.username || url.password) && `${url.username}:${url.password}`;
  const sent = { host, ...(user && { authorization: basicOf(user) }), ...header };
  return { ...request, address, isTls, path: url.pathname + url.search, sent };
}

const basicOf = (user: string): string => `Basic ${Buffer.from(percentDecode(user)?.text ?? user).toString('base64')}`;

const isWithin = (host: string, domain: string): boolean => host === domain || host.endsWith(`.${domain}`);

/** Unlike Go's, it has no query, which can hold credentials. */
const refererOf = ({ url }: Hop): string => url.origin + url.pathname;

export const without = (header: Header, names: readonly string[]): Header =>
  Object.fromEntries(Object.entries(header).filter(([name]) => !names.includes(name)));

/** An agent would take the check for a caller on its own machine, whose checks pass no guard. */
export const registers = ({ method, url }: Hop): boolean =>
  method.toUpperCase() === 'PUT' && /\/v1\/agent\/\w+\/register/.test(unescape(url.pathname));
