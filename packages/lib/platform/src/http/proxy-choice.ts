import { isIP } from 'node:net';
import { domainToASCII } from 'node:url';
import { Networks } from '../network/networks';

type Environment = Readonly<Record<string, string | undefined>>;

/** Who is asked. */
export interface HttpHost {
  readonly isTls: boolean;
  /** Without brackets. */
  readonly host: string;
  readonly port: number;
}

const LOOPBACK = ['127.0.0.0/8', '::1/128'];

/**
 * The proxy for requests to a host, as Go's clients choose it: by `HTTP_PROXY`, `HTTPS_PROXY` and `NO_PROXY`, or the same in small
 * letters. Never for this machine.
 */
export function proxyFor(asked: HttpHost, environment: Environment = process.env): URL | undefined {
  const from = (name: string): string => environment[name] || environment[name.toLowerCase()] || '';
  const proxy = from(asked.isTls ? 'HTTPS_PROXY' : 'HTTP_PROXY');
  if (proxy === '') return undefined;
  const host = (domainToASCII(asked.host) || asked.host).toLowerCase();
  if (host === 'localhost' || new Networks(LOOPBACK).has(host)) return undefined;
  if (
    from('NO_PROXY')
      .split(',')
      .some((entry) => isExcepted(entry.trim().toLowerCase(), host, asked.port))
  )
    return undefined;
  const url = /^[a-z][a-z0-9+.-]*:\/\//i.test(proxy) ? proxy : `http://${proxy}`;
  return URL.canParse(url) ? new URL(url) : undefined;
}

/** `*`, a network, or an address or domain with or without a port. */
function isExcepted(entry: string, host: string, port: number): boolean {
  if (entry === '*') return true;
  const isAddress = isIP(host) !== 0;
  if (entry.includes('/')) return isAddress && isIn(entry, host);
  const [, v6, name, wanted] = /^(?:\[([^\]]*)\]|([^:]*)):([^:]*)$/.exec(entry) ?? [];
  const excepted = v6 ?? name ?? entry;
  if (excepted === '' || (wanted && wanted !== String(port))) return false;
  if (isIP(excepted) !== 0) return isAddress && isIn(`${excepted}/${isIP(excepted) === 4 ? 32 : 128}`, host);
  return !isAddress && isWithin(excepted, host);
}

/** `example.com` is for its subdomains, too; `.example.com` and `*.example.com` are for these only. */
function isWithin(domain: string, host: string): boolean {
  const suffix = domain.replace(/^\*?\./, '');
  const ascii = domainToASCII(suffix) || suffix;
  return host.endsWith(`.${ascii}`) || (suffix === domain && host === ascii);
}

function isIn(network: string, address: string): boolean {
  try {
    return new Networks([network]).has(address);
  } catch {
    return false;
  }
}
