import { Agent, type AgentOptions } from 'node:http';
import type { Duplex } from 'node:stream';
import { connect, type ConnectionOptions } from 'node:tls';
import { timeoutSignal } from '../clock/clock';
import { joinHostPort } from '../errors/dial-error';
import { openRequest, type Asked } from './send-request';
import { dialSocks } from './socks';
import { addressOf, isSocks, proxyHeaders } from './through-proxy';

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
    const limit = timeoutSignal(TUNNEL_MS);
    const opened = isSocks(this.proxy)
      ? dialSocks(this.proxy, { host, port: Number(port) }, limit)
      : openTunnel(this.proxy, joinHostPort(host, Number(port)), limit);
    opened.then(
      (socket) => connected!(null, this.isTls ? connect({ ...options, socket }) : socket),
      // Without a connection, as Node's own agent.
      (error: Error) => connected!(error, undefined as never),
    );
  }
}

/** By an HTTP proxy (RFC 9110, 9.3.6). */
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
