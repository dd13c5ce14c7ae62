import type { IncomingMessage, OutgoingHttpHeaders } from 'node:http';
import { unescape } from 'node:querystring';
import { urlToHttpOptions } from 'node:url';
import { maskedUrl } from '@tribune/model';
import { dialErrorText, joinHostPort, messageOf, tlsReason, withTimeLimit, type AddressGuard } from '@tribune/platform';
import {
  acceptSloppyAnswer,
  expectedServer,
  proxyOf,
  redirectOf,
  REQUESTS_MAX,
  sendRequest,
  throughProxy,
} from '@tribune/platform/http';
import { cutHead } from '../../core/output';
import { critical, passing, type AgentTls, type Probe, warning, withLocalHost } from '../probe';
import { Expectations, type ExpectationOptions } from './expectations';
import { secretMasker } from './secrets';
import { urlProblem } from './url-problem';

export interface HttpProbeOptions extends ExpectationOptions {
  readonly url: string;
  /** '' means GET. */
  readonly method: string;
  readonly header: Readonly<Record<string, readonly string[]>>;
  readonly body: string;
  readonly disableRedirects: boolean;
  readonly tlsServerName: string;
  readonly tlsSkipVerify: boolean;
  /** `enable_agent_tls_for_checks` */
  readonly agentTls?: AgentTls;
  /** It is asked before each request, also after a redirect. No proxy is used then, because that would resolve the host again. */
  readonly guard?: AddressGuard | undefined;
  readonly timeoutMs: number;
  /** Bytes of the body that are stored; then the connection is closed. */
  readonly outputBytesMax: number;
}

/** The expected response is passing, 429 warning, everything else critical. Every run uses a new connection (no keep-alive). */
export function httpProbe(options: HttpProbeOptions): Probe {
  const method = options.method || 'GET';
  const url = options.url.startsWith(':') ? options.url : withLocalHost(options.url);
  const shownUrl = maskedUrl(options.url);
  // The problem can quote a part of the URL.
  const problem = urlProblem(url) && (urlProblem(maskedUrl(url)) ?? 'invalid URL');
  const masked = secretMasker({ ...options, url });
  const expected = new Expectations(options);
  return {
    async run(signal) {
      if (problem !== undefined) return critical(`parse "${shownUrl}": ${problem}`);
      const limit = withTimeLimit(signal, options.timeoutMs);
      try {
        const response = await follow(options, firstHop({ ...options, url }, method), expected, limit);
        const body = await readHead(response, Math.max(options.outputBytesMax, expected.bodyBytes));
        const code = response.statusCode!;
        const unmet = await expected.unmetBy(code, body, signal);
        const status = `${code} ${masked(response.statusMessage ?? '')}${unmet ? ` (${unmet})` : ''}`;
        const shown = cutHead(maskedBody(body, masked), options.outputBytesMax).toString();
        const output = `HTTP ${method} ${shownUrl}: ${status} Output: ${shown}`;
        if (expected.accepts(code)) return unmet ? critical(output) : passing(output);
        return code === 429 ? warning(output) : critical(output);
      } catch (thrown) {
        const reason = masked(reasonOf(thrown, url, limit, !options.guard));
        return critical(`${goMethod(method)} "${shownUrl}": ${reason}`);
      }
    },
  };
}

/** This precedes the cut, which could leave the start of a secret. A body without secrets keeps its bytes. */
function maskedBody(body: Buffer, masked: (text: string) => string): Buffer {
  const text = body.toString();
  const shown = masked(text);
  return shown === text ? body : Buffer.from(shown);
}

function firstHop({ url, header, body }: HttpProbeOptions, method: string): Hop {
  const given = Object.fromEntries(Object.entries(header).map(([name, values]) => [name.toLowerCase(), [...values]]));
  return {
    url: new URL(url),
    method,
    header: {
      'user-agent': 'Consul Health Check',
      accept: 'text/plain, text/*, */*',
      ...given,
      // Node would send a list for Host, which servers reject.
      ...(given.host ? { host: given.host[0] } : {}),
      connection: 'close',
    },
    body,
  };
}

async function follow(
  options: HttpProbeOptions,
  first: Hop,
  expected: Expectations,
  signal: AbortSignal,
): Promise<IncomingMessage> {
  let hop = first;
  for (let requests = 1; ; requests++) {
    const response = await send(hop, options, signal);
    const isFinal = options.disableRedirects || expected.accepts(response.statusCode!);
    const next = isFinal ? undefined : hopAfter(hop, response);
    if (!next) return response;
    response.destroy();
    if (requests === REQUESTS_MAX) throw new Error(`stopped after ${REQUESTS_MAX} redirects`);
    hop = next;
  }
}

async function send(hop: Hop, options: HttpProbeOptions, signal: AbortSignal): Promise<IncomingMessage> {
  const { url, method, header, body } = hop;
  if (url.protocol !== 'http:' && url.protocol !== 'https:')
    throw new Error(`unsupported protocol scheme "${url.protocol.slice(0, -1)}"`);
  if (options.guard && registers(hop)) throw new Error('this check may not send a registration');
  const target = urlToHttpOptions(url);
  const address = options.guard && (await options.guard(target.hostname!));
  return new Promise((resolve, reject) => {
    const tls = url.protocol === 'https:' && {
      ...options.agentTls?.(),
      ...expectedServer(options.tlsServerName, url.hostname),
      rejectUnauthorized: !options.tlsSkipVerify,
    };
    const settings = { method, headers: header, agent: false, signal, maxHeaderSize: 64 << 10 } as const;
    const named = { ...target, ...tls, ...settings };
    const asked = address
      ? { ...named, hostname: address, headers: { host: url.host, ...header } }
      : throughProxy(named);
    acceptSloppyAnswer(sendRequest(asked, body, resolve)).on('error', reject);
  });
}

/** An agent would take the check for a caller on its own machine, whose checks pass no guard. */
const registers = ({ method, url }: Hop): boolean =>
  method.toUpperCase() === 'PUT' && /\/v1\/agent\/\w+\/register/.test(unescape(url.pathname));

/** The first bytes of the body, so that an endless one costs no more than a short one. */
async function readHead(response: IncomingMessage, bytesMax: number): Promise<Buffer> {
  const chunks: Buffer[] = [];
  let length = 0;
  try {
    for await (const chunk of response as AsyncIterable<Buffer>) {
      chunks.push(chunk);
      length += chunk.length;
      if (length >= bytesMax) break;
    }
  } catch {
    // The status line determines the result; the body received so far is the output.
  }
  response.destroy();
  return Buffer.concat(chunks);
}

function reasonOf(thrown: unknown, url: string, limit: AbortSignal, mayUseProxy: boolean): string {
  if (limit.aborted) return 'context deadline exceeded (Client.Timeout exceeded while awaiting headers)';
  const { code } = thrown as { code?: string };
  if (code === 'ERR_INVALID_URL') return `unsupported protocol scheme ""`;
  if (code?.startsWith('HPE_')) return `net/http: HTTP/1.x transport connection broken: ${messageOf(thrown)}`;
  if (code === 'EPROTO' && tlsReason(thrown) === 'wrong version number')
    return 'http: server gave HTTP response to HTTPS client';
  if (code === undefined || code.startsWith('ERR_')) return messageOf(thrown);
  const failed = dialErrorText('tcp', targetOf(url), thrown);
  return mayUseProxy && proxyOf(urlToHttpOptions(new URL(url))) ? `proxyconnect tcp: ${failed}` : failed;
}

function targetOf(url: string): string {
  const { hostname, port, protocol } = new URL(url);
  return joinHostPort(hostname.replace(/^\[|\]$/g, ''), Number(port) || (protocol === 'https:' ? 443 : 80));
}

/** Go formats the method as in `Get "http://…": …`. */
const goMethod = (method: string): string => method.slice(0, 1).toUpperCase() + method.slice(1).toLowerCase();

/** One request in a chain of redirects. */
export interface Hop {
  readonly url: URL;
  readonly method: string;
  readonly header: OutgoingHttpHeaders;
  readonly body: string;
}

/** Not sent to another host after a redirect (CVE-2024-45336). */
const SECRET_HEADERS = ['authorization', 'cookie', 'www-authenticate', 'proxy-authorization'];

function hopAfter(hop: Hop, response: IncomingMessage): Hop | undefined {
  const next = redirectOf(hop, response);
  if (!next) return undefined;
  const { url, method, keepsBody } = next;
  const header = without(hop.header, url.host === hop.url.host ? ['host'] : ['host', ...SECRET_HEADERS]);
  return { url, method, header, body: keepsBody ? hop.body : '' };
}

function without(header: Hop['header'], names: readonly string[]): Hop['header'] {
  return Object.fromEntries(Object.entries(header).filter(([name]) => !names.includes(name.toLowerCase())));
}
