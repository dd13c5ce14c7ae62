import type { Duplex } from 'node:stream';
import { joinHostPort } from '../errors/dial-error';
import { proxyFor } from './proxy-choice';
import type { Asked } from './send-request';

type Environment = Readonly<Record<string, string | undefined>>;

/** The request as it is sent through the proxy that the environment names for its host; the same without one. */
export function throughProxy(asked: Asked, environment?: Environment): Asked {
  const proxy = proxyOf(asked, environment);
  if (!proxy) return asked;
  const isTls = asked.protocol === 'https:';
  if (isTls || isSocks(proxy)) {
    const { ProxyTunnels } = require('./proxy-tunnels') as typeof import('./proxy-tunnels');
    return { ...asked, agent: new ProxyTunnels(proxy, isTls, asked.agent) };
  }
  const { host, port } = hostOf(asked);
  const authority = port === 80 ? joinHostPort(host, 80).replace(/:80$/, '') : joinHostPort(host, port);
  const headers = { host: authority, ...proxyHeaders(proxy), ...asked.headers };
  return { ...asked, ...addressOf(proxy), headers, path: `http://${authority}${asked.path ?? '/'}` };
}

export interface Destination {
  readonly host: string;
  readonly port: number;
}

/** Opens a connection through the proxy, for a caller that begins TLS itself. */
export function tunnelThrough(proxy: URL, to: Destination, signal: AbortSignal): Promise<Duplex> {
  return (require('./proxy-tunnels') as typeof import('./proxy-tunnels')).tunnelTo(proxy, to, signal);
}

/** Undefined: the host is asked directly. */
export function proxyOf(asked: Omit<Asked, 'headers'>, environment?: Environment): URL | undefined {
  return asked.socketPath ? undefined : proxyFor({ isTls: asked.protocol === 'https:', ...hostOf(asked) }, environment);
}

function hostOf({ protocol, hostname, host, port }: Omit<Asked, 'headers'>): Destination {
  const name = (hostname ?? host ?? 'localhost').replace(/^\[|\]$/g, '');
  return { host: name, port: Number(port) || (protocol === 'https:' ? 443 : 80) };
}

export const isSocks = ({ protocol }: URL): boolean => /^socks5h?:$/.test(protocol);

/** Where an HTTP proxy is reached. */
export function addressOf({ protocol, hostname, port }: URL): Pick<Asked, 'protocol' | 'host' | 'hostname' | 'port'> {
  if (protocol !== 'http:' && protocol !== 'https:')
    throw new Error(`unsupported protocol scheme of the proxy: ${protocol.slice(0, -1)}`);
  const host = hostname.replace(/^\[|\]$/g, '');
  return { protocol, host, hostname: host, port: port || (protocol === 'https:' ? 443 : 80) };
}

export function proxyHeaders({ username, password }: URL): Readonly<Record<string, string>> {
  if (username === '') return {};
  const secret = Buffer.from(`${decodeURIComponent(username)}:${decodeURIComponent(password)}`).toString('base64');
  return { 'proxy-authorization': `Basic ${secret}` };
}
