import type { IncomingHttpHeaders, IncomingMessage } from 'node:http';
import { isIP } from 'node:net';
import type { TLSSocket } from 'node:tls';
import { splitHostPort } from '@tribune/platform';
import { text, type Reply } from './reply';

/** Nobody can register these names on the internet. */
const PRIVATE_NAME = /^[^.]*$|\.(consul|svc|localhost|localdomain|local|internal|lan|corp|home|test|home\.arpa)$/;

/** Programs that begin with a browser's name, such as PowerShell, add their own. */
const BROWSER_NAME = /^Mozilla\/(?!.*(?:PowerShell|compatible;))/;

/**
 * A page can give `Accept-Language` any value, but cannot remove it, and cannot set `Sec-Fetch-*`. Browsers send both of those headers or
 * neither, whereas Node's `fetch` sends only the mode. A page can replace `User-Agent`, which matters only behind a proxy that drops
 * the language.
 */
const isBrowser = (headers: IncomingHttpHeaders): boolean =>
  headers['accept-language'] === undefined
    ? BROWSER_NAME.test(headers['user-agent'] ?? '')
    : headers['sec-fetch-mode'] === undefined || headers['sec-fetch-site'] !== undefined;

export interface BrowserRefusal {
  readonly reply: Reply;
  /** A stranger's page has no valid token, so a request with one may pass. */
  readonly yieldsToToken: boolean;
}

/**
 * Pages of other sites can send requests to an agent on the same machine or network. Browsers protect most of them: a page
 * cannot read the answer, nor use other methods than GET and POST. This refuses the two that remain.
 *
 * - POST from a page of another origin.
 * - DNS rebinding: a page whose own name has been pointed to this agent. Its requests name that host.
 */
export class BrowserRules {
  private readonly hosts: readonly string[];
  private readonly origin: string;

  /**
   * @param nodeName allowed only as a whole, because it can equal a public domain such as `dev`
   * @param hosts further names of this agent; names below them are allowed, too
   */
  constructor(
    private readonly nodeName: string,
    hosts: readonly string[],
    responseHeaders: Readonly<Record<string, string>>,
  ) {
    this.hosts = hosts.map(plainName);
    const allowed = Object.entries(responseHeaders).find(
      ([name]) => name.toLowerCase() === 'access-control-allow-origin',
    );
    this.origin = allowed?.[1] ?? '';
  }

  /** Returns undefined for a request to the API that may pass, and for all clients that are no browser. */
  refusal(request: IncomingMessage): BrowserRefusal | undefined {
    const { headers } = request;
    if (!isBrowser(headers)) return undefined;
    if (request.method === 'POST' && this.isForeign(request)) {
      const reply = text(403, `Requests from ${headers.origin} are not allowed. See http_config.response_headers.`);
      return { reply, yieldsToToken: false };
    }
    if (!this.isRebound(request)) return undefined;
    const reply = text(403, `This agent is not known as ${headers.host}. Add the name to http_config.allowed_hosts.`);
    return { reply, yieldsToToken: true };
  }

  private isForeign({ headers }: IncomingMessage): boolean {
    const { origin } = headers;
    if (origin === undefined || this.origin === '*' || this.origin === origin) return false;
    const site = headers['sec-fetch-site'];
    if (site !== undefined) return site !== 'same-origin' && site !== 'none';
    const own = [headers.host, headers['x-forwarded-host']];
    return !URL.canParse(origin) || !own.includes(new URL(origin).host);
  }

  /** Over TLS, the browser itself refuses a certificate for another name. Only then does it send `Sec-Fetch-Site` to a public name. */
  private isRebound({ headers, socket }: IncomingMessage): boolean {
    if ((socket as Partial<TLSSocket>).encrypted || headers['sec-fetch-site'] !== undefined) return false;
    const given = headers.host ?? '';
    const host = plainName(splitHostPort(given)?.host ?? given);
    return isIP(host) === 0 && !PRIVATE_NAME.test(host) && !this.isOwn(host);
  }

  private isOwn(host: string): boolean {
    return host === plainName(this.nodeName) || this.hosts.some((own) => host === own || host.endsWith(`.${own}`));
  }
}

const plainName = (host: string): string => host.toLowerCase().replace(/^\[|[\].]$/g, '');
