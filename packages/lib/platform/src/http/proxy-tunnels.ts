import { Agent, type AgentOptions } from 'node:http';
import type { Duplex } from 'node:stream';
import { connect, type ConnectionOptions } from 'node:tls';
import { timeoutSignal } from '../clock/clock';
import { joinHostPort } from '../errors/dial-error';
import { openRequest, type Asked } from './send-request';
import { addressOf, isSocks, proxyHeaders, type Destination } from './through-proxy';

type Connected = (error: Error | null, connection: Duplex) => void;

/** A proxy that has not made the connection after this time does not answer. Milliseconds. */
const TUNNEL_MS = 60_000;

/** Connections through a proxy that passes on all bytes. */
export class ProxyTunnels extends Agent {
  constructor(
    private readonly proxy: URL,
    private readonly isTls: boolean,
    /** Whose connections they replace. */
    replaced: Asked['agent'],
  ) {
    super(replaced ? (replaced as Agent & { readonly options: AgentOptions }).options : {});
    // Node compares it with that of the request.
    Object.assign(this, isTls ? { protocol: 'https:', defaultPort: 443 } : {});
  }

  override createConnection(options: ConnectionOptions, connected?: Connected): undefined {
    const { host = '', port = 0 } = options;
    tunnelTo(this.proxy, { host, port: Number(port) }, timeoutSignal(TUNNEL_MS)).then(
      (socket) => connected!(null, this.isTls ? connect({ ...options, socket }) : socket),
      // Without a connection, as Node's own agent.
      (error: Error) => connected!(error, undefined as never),
    );
  }
}

export const tunnelTo = (proxy: URL, to: Destination, signal: AbortSignal): Promise<Duplex> =>
  isSocks(proxy) ? dialSocks(proxy, to) : openTunnel(proxy, joinHostPort(to.host, to.port), signal);

/** The proxy also looks up the name. */
async function dialSocks(proxy: URL, destination: Destination): Promise<Duplex> {
  const { SocksClient } = require('socks') as typeof import('socks');
  const [userId, password] = [decodeURIComponent(proxy.username), decodeURIComponent(proxy.password)];
  const address = { host: proxy.hostname.replace(/^\[|\]$/g, ''), port: Number(proxy.port) || 1080 };
  const options = { proxy: { ...address, type: 5, userId, password }, destination, timeout: TUNNEL_MS } as const;
  const { socket } = await SocksClient.createConnection({ ...options, command: 'connect' }).catch((error: Error) => {
    // The library's error carries the password.
    throw new Error(`the SOCKS proxy does not connect to ${destination.host}: ${error.message}`);
  });
  return socket;
}

/** By an HTTP proxy (RFC 9110, 9.3.6). As in Go, its refusal is an error, and never the response of the target. */
function openTunnel(proxy: URL, target: string, signal: AbortSignal): Promise<Duplex> {
  return new Promise((resolve, reject) => {
    const asked = { ...addressOf(proxy), headers: { host: target, ...proxyHeaders(proxy) } };
    openRequest({ ...asked, method: 'CONNECT', path: target, agent: false, signal })
      .once('connect', ({ statusCode, statusMessage }, socket) => {
        if (statusCode === 200) return resolve(socket);
        socket.destroy();
        reject(new Error(`the proxy refuses to connect to ${target}: ${statusCode} ${statusMessage}`));
      })
      .once('error', reject)
      .end();
  });
}
