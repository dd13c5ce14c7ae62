import type { IncomingHttpHeaders, IncomingMessage } from 'node:http';
import { isIP } from 'node:net';
import { splitHostPort } from '@tribune/platform';
import { text, type Reply } from './reply';

/** A proxy on this machine sets one of these. A page's script can set them too, apart from `via`. */
const OF_PROXIES = ['x-forwarded-for', 'x-forwarded-host', 'x-real-ip', 'forwarded', 'via'];

/** Nobody can register these names on the internet. */
const PRIVATE_NAME = /^[^.]*$|\.(localhost|local|internal|lan|test|home\.arpa)$/;

export const isBrowser = (headers: IncomingHttpHeaders): boolean =>
  headers['user-agent']?.startsWith('Mozilla/') === true;

/**
 * Pages of other sites can send requests to an agent on the same machine or network. Browsers protect most of them: a page
 * cannot read the answer, nor use other methods than GET and POST. This refuses the two that remain.
 *
 * - POST from a page of another origin.
 * - DNS rebinding: a page whose own name has been pointed to this machine. Its requests name that host.
 */
export class BrowserRules {
  private readonly hosts: ReadonlySet<string>;
  private readonly origin: string;

  /** @param hosts further names of this agent; names below them are allowed, too */
  constructor(hosts: readonly string[], responseHeaders: Readonly<Record<string, string>>) {
    this.hosts = new Set(hosts.map((host) => host.toLowerCase()));
    const allowed = Object.entries(responseHeaders).find(
      ([name]) => name.toLowerCase() === 'access-control-allow-origin',
    );
    this.origin = allowed?.[1] ?? '';
  }

  /** Undefined for a request that may pass, and for all clients that are no browser. */
  refusal(request: IncomingMessage): Reply | undefined {
    const { headers } = request;
    if (!isBrowser(headers)) return undefined;
    if (request.method === 'POST' && this.isForeign(request))
      return text(403, `Requests from ${headers.origin} are not allowed. See http_config.response_headers.`);
    if (!this.isRebound(request)) return undefined;
    return text(403, `This agent is not known as ${headers.host}. See http_config.allowed_hosts.`);
  }

  private isForeign({ headers }: IncomingMessage): boolean {
    const { origin } = headers;
    if (origin === undefined || this.origin === '*' || this.origin === origin) return false;
    const site = headers['sec-fetch-site'];
    if (site !== undefined) return site !== 'same-origin' && site !== 'none';
    const own = [headers.host, headers['x-forwarded-host']];
    return !URL.canParse(origin) || !own.includes(new URL(origin).host);
  }

  /** Only for connections from this machine: others come through proxies and load balancers with names of their own. */
  private isRebound({ headers, socket }: IncomingMessage): boolean {
    const { remoteAddress = '' } = socket;
    if (!/^(::ffff:)?127\.|^::1$/.test(remoteAddress)) return false;
    if (OF_PROXIES.some((name) => headers[name] !== undefined)) return false;
    const given = headers.host ?? '';
    const host = (splitHostPort(given)?.host ?? given).toLowerCase().replace(/^\[|\]$/g, '');
    return host !== '' && isIP(host) === 0 && !PRIVATE_NAME.test(host) && !this.isOwn(host);
  }

  private isOwn(host: string): boolean {
    return [...this.hosts].some((own) => host === own || host.endsWith(`.${own}`));
  }
}
