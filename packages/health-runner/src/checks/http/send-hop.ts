import { STATUS_CODES, type IncomingHttpHeaders } from 'node:http';
import { connect, type Socket } from 'node:net';
import type { Duplex, Readable } from 'node:stream';
import type { AddressGuard } from '@tribune/platform';
import { headerValue, proxyOf, throughProxy, tunnelThrough, type Asked } from '@tribune/platform/http';
import type { Attempt } from '../connection/attempt';
import { dialTls, tlsOptionsOf, type Address, type TlsChoices } from '../connection/dial';
import { http1Request } from '../connection/http1-request';
import { CLOSED, http2Session } from '../connection/http2-session';
import { registers, without, type Hop } from './hop';

export interface Route extends TlsChoices {
  /** It is asked before each request, also after a redirect. No proxy is used then, because that would resolve the host again. */
  readonly guard?: AddressGuard | undefined;
}

/** The head of a response in either version of HTTP. */
export interface Head {
  readonly status: number;
  readonly reason: string;
  readonly headers: IncomingHttpHeaders;
  /** It has an `rstCode` if it is a stream of HTTP/2 that was reset. */
  readonly body: Readable & { readonly rstCode?: number };
}

const HEAD_BYTES_MAX = 64 << 10;
const ONLY_HTTP1 = ['host', 'connection', 'proxy-connection', 'keep-alive', 'te', 'http2-settings'];

export const proxyFor = ({ url, address }: Hop, { guard }: Route): URL | undefined =>
  guard ? undefined : proxyOf({ protocol: url.protocol, host: address.host, port: address.port });

/** Sends a request on a new connection. With TLS, the target chooses between HTTP/2 and HTTP/1.1. */
export async function sendHop(attempt: Attempt, hop: Hop, route: Route): Promise<Head> {
  const address = route.guard ? await allowedAddress(attempt, hop, route.guard) : hop.address;
  const proxy = proxyFor(hop, route);
  if (!hop.isTls) {
    if (!proxy)
      return overHttp1(
        attempt,
        hop,
        askedOf(hop, () => connect(address)),
      );
    return overHttp1(attempt, hop, throughProxy({ ...askedOf(hop), ...address, agent: false, signal: attempt.signal }));
  }
  const to = proxy ? { socket: await tunnel(attempt, proxy, address) } : address;
  // HTTP/2 has no upgrades.
  const ALPNProtocols = hop.sent.upgrade ? ['http/1.1'] : ['h2', 'http/1.1'];
  const socket = await dialTls(attempt, to, { ...tlsOptionsOf(route, hop.address.host), ALPNProtocols });
  if (socket.alpnProtocol === 'h2') return overHttp2(attempt, hop, socket);
  return overHttp1(
    attempt,
    hop,
    askedOf(hop, () => socket),
  );
}

async function allowedAddress(attempt: Attempt, hop: Hop, guard: AddressGuard): Promise<Address> {
  if (registers(hop)) throw new Error('this check may not send a registration');
  const host = await attempt.step<string>((resolve, reject) => void guard(hop.address.host).then(resolve, reject));
  return { host, port: hop.address.port };
}

/** The connection over the tunnel closes it. */
const tunnel = (attempt: Attempt, proxy: URL, address: Address): Promise<Duplex> =>
  attempt.step((resolve, reject) => {
    const opened = (socket: Duplex): void => resolve(attempt.hold(socket, () => undefined));
    tunnelThrough(proxy, address, attempt.signal).then(opened, reject);
  });

const askedOf = ({ method, path, sent }: Hop, createConnection?: () => Socket): Asked => ({
  method,
  path,
  headers: sent,
  createConnection,
  maxHeaderSize: HEAD_BYTES_MAX,
});

async function overHttp1(attempt: Attempt, hop: Hop, asked: Asked): Promise<Head> {
  const body = await http1Request(attempt, asked, hop.body);
  return { status: body.statusCode!, reason: body.statusMessage ?? '', headers: body.headers, body };
}

const overHttp2 = (attempt: Attempt, hop: Hop, socket: Socket): Promise<Head> =>
  attempt.step((resolve, reject) => {
    const body = http2Session(attempt, socket, reject).request(fieldsOf(hop), { endStream: hop.body === '' });
    if (hop.body !== '') body.end(hop.body);
    body.on('error', reject).on('close', () => reject(CLOSED));
    body.on('response', (headers) => {
      const status = headers[':status']!;
      resolve({ status, reason: STATUS_CODES[status] ?? '', headers, body });
    });
  });

function fieldsOf({ method, path, sent, body }: Hop): Record<string, string | string[]> {
  const own = Object.entries(without(sent, ONLY_HTTP1)).map(([name, values]) => [
    name,
    [values].flat().map(headerValue),
  ]);
  const hasLength = body !== '' || /^(POST|PUT|PATCH)$/i.test(method);
  return {
    ...Object.fromEntries(own),
    ...(hasLength && { 'content-length': String(Buffer.byteLength(body)) }),
    ':method': method.toUpperCase(),
    ':scheme': 'https',
    ':authority': headerValue(String(sent.host)),
    ':path': path,
  };
}
