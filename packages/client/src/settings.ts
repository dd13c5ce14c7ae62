import { readFileSync } from 'node:fs';
import type { ConnectionOptions } from 'node:tls';
import { variable, type Environment } from './environment';
import { TribuneError } from './errors';
import { nodeFetch } from './transport/node-fetch';

export type Fetch = (url: string, init: RequestInit) => Promise<Response>;

export interface TribuneOptions {
  /**
   * The HTTP address of an agent, such as `https://tribune.example:8501`. If one of several fails, the next is used.
   * Default: `TRIBUNE_HTTP_ADDR`, `CONSUL_HTTP_ADDR`, then `http://127.0.0.1:8500`.
   */
  readonly address?: string | readonly string[];
  /** Default: `TRIBUNE_HTTP_TOKEN`, `CONSUL_HTTP_TOKEN`, or the file that `…_HTTP_TOKEN_FILE` names. */
  readonly token?: string;
  /** Default: that of the agent. */
  readonly datacenter?: string;
  /** The namespace of all calls. Default: `TRIBUNE_NAMESPACE`, `CONSUL_NAMESPACE`, then that of the token. */
  readonly namespace?: string;
  /** The admin partition of all calls. Default: `TRIBUNE_PARTITION`, `CONSUL_PARTITION`, then that of the token. */
  readonly partition?: string;
  /** Default: the files that `…_CACERT`, `…_CLIENT_CERT` and `…_CLIENT_KEY` name. */
  readonly tls?: Pick<ConnectionOptions, 'ca' | 'cert' | 'key' | 'servername' | 'rejectUnauthorized'>;
  /** The longest time for a call, including what is repeated. Default: 10 s. */
  readonly timeoutMs?: number;
  /** In place of Node's. */
  readonly fetch?: Fetch;
  /** Called with errors that the client deals with itself, such as a lost connection of a watch. */
  readonly onWarning?: (error: Error) => void;
}

export interface Settings extends Pick<TribuneOptions, 'token' | 'datacenter' | 'namespace' | 'partition'> {
  /** Without a slash at the end. */
  readonly addresses: readonly string[];
  readonly timeoutMs: number;
  readonly fetch: Fetch;
  readonly fetchOnNewConnection?: Fetch;
  readonly onWarning: (error: Error) => void;
}

/** Options win over the environment, `TRIBUNE_…` wins over `CONSUL_…`. */
export function settingsFrom(options: TribuneOptions, environment: Environment = process.env): Settings {
  const from = (name: string): string | undefined => variable(name, environment);
  const address = options.address ?? from('HTTP_ADDR')?.split(',') ?? '127.0.0.1:8500';
  const scheme = from('HTTP_SSL') === 'true' ? 'https' : 'http';
  const tls = options.tls ?? tlsFrom(from);
  const addresses = [address].flat().map((one) => originOf(one.trim(), scheme));
  if (addresses.length === 0) throw new TribuneError('INVALID', 'address: the list is empty');
  const { timeoutMs = 10_000 } = options;
  if (!(timeoutMs > 0)) throw new TribuneError('INVALID', `timeoutMs: ${timeoutMs} is not a positive number`);
  return {
    addresses,
    token: options.token ?? tokenFrom(from),
    datacenter: options.datacenter,
    namespace: (options.namespace ?? from('NAMESPACE')) || undefined,
    partition: (options.partition ?? from('PARTITION')) || undefined,
    timeoutMs,
    fetch: options.fetch ?? (tls ? nodeFetch(tls, { keepAlive: true }) : (url, init) => fetch(url, init)),
    fetchOnNewConnection: options.fetch ?? nodeFetch(tls, { keepAlive: false }),
    onWarning: options.onWarning ?? (() => undefined),
  };
}

function originOf(address: string, scheme: string): string {
  const url = address.includes('://') ? address : `${scheme}://${address}`;
  if (!/^https?:/.test(url) || !URL.canParse(url))
    throw new TribuneError(
      'INVALID',
      `address: ${JSON.stringify(address)} is not an HTTP address such as 127.0.0.1:8500`,
    );
  return url.replace(/\/+$/, '');
}

export function tokenFrom(from: (name: string) => string | undefined): string | undefined {
  const file = from('HTTP_TOKEN_FILE');
  return file ? readFileSync(file, 'utf8').trim() : from('HTTP_TOKEN');
}

export function tlsFrom(from: (name: string) => string | undefined): TribuneOptions['tls'] {
  const files = { ca: from('CACERT'), cert: from('CLIENT_CERT'), key: from('CLIENT_KEY') };
  const isUnverified = from('HTTP_SSL_VERIFY') === 'false';
  const servername = from('TLS_SERVER_NAME');
  if (!isUnverified && !servername && Object.values(files).every((path) => path === undefined)) return undefined;
  const contents = Object.entries(files).flatMap(([name, path]) => (path ? [[name, readFileSync(path)]] : []));
  return { ...Object.fromEntries(contents), ...(servername && { servername }), rejectUnauthorized: !isUnverified };
}
