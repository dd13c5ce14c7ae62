import type { ConnectionOptions } from 'node:tls';
import { dispatcherOfHttp1 } from './balancing/dispatcher';
import { expectsToken, tlsFrom, tokenFrom } from './credentials';
import { variable, type Environment } from './environment';
import { TribuneError } from './errors';
import { nodeFetch } from './http/node-fetch';
import { requireConsent } from './plain-text';
import type { Transport, TransportSettings } from './transport/transport';

export type Fetch = (url: string, init: RequestInit) => Promise<Response>;

export interface TribuneOptions {
  /** `grpcTransport` of `@tribune/client/grpc-api` makes the client use gRPC alone. Default: HTTP. */
  readonly transport?: (options: TribuneOptions) => Transport;
  /**
   * The address of an agent, such as `https://tribune.example:8501`. If one of several fails, the next is used.
   * Default: `TRIBUNE_HTTP_ADDR`, `CONSUL_HTTP_ADDR`, then `http://127.0.0.1:8500`; with gRPC, as for `connectGrpc`.
   */
  readonly address?: string | readonly string[];
  /** Default: `TRIBUNE_HTTP_TOKEN`, `CONSUL_HTTP_TOKEN`, or the file that `…_HTTP_TOKEN_FILE` names, which is read again when it changes. */
  readonly token?: string;
  /** Default: that of the agent. */
  readonly datacenter?: string;
  /** The namespace of all calls. Default: `TRIBUNE_NAMESPACE`, `CONSUL_NAMESPACE`, then that of the token. */
  readonly namespace?: string;
  /** The admin partition of all calls. Default: `TRIBUNE_PARTITION`, `CONSUL_PARTITION`, then that of the token. */
  readonly partition?: string;
  /** Default: the files that `…_CACERT`, `…_CLIENT_CERT` and `…_CLIENT_KEY` name, which are read again when they change. */
  readonly tls?: Pick<ConnectionOptions, 'ca' | 'cert' | 'key' | 'servername' | 'rejectUnauthorized'>;
  /** The longest time for a call, including what is repeated. Default: 10 s. */
  readonly timeoutMs?: number;
  /** In place of Node's, for HTTP. */
  readonly fetch?: Fetch;
  /** Called with errors that the client deals with itself, such as a lost connection of a watch. */
  readonly onWarning?: (error: Error) => void;
}

/** The addresses have no slash at the end, and `token` is the present one. */
export interface Settings
  extends TransportSettings, Pick<TribuneOptions, 'token' | 'datacenter' | 'namespace' | 'partition'> {
  readonly fetch: Fetch;
  readonly fetchOnNewConnection: Fetch;
}

/** Options win over the environment, `TRIBUNE_…` wins over `CONSUL_…`. */
export function settingsFrom(options: TribuneOptions, environment: Environment = process.env): Settings {
  const from = (name: string): string | undefined => variable(name, environment);
  const address = options.address ?? from('HTTP_ADDR')?.split(',') ?? '127.0.0.1:8500';
  const scheme = from('HTTP_SSL') === 'true' ? 'https' : 'http';
  const { tls: given } = options;
  const tls = given ? () => given : tlsFrom(from, options.onWarning);
  const token = tokenFrom(options, from);
  const named = [address].flat().map((one) => one.trim());
  const addresses = named.map((one) => originOf(one, scheme));
  for (const [at, one] of named.entries())
    if (addresses[at]!.startsWith('http:')) requireConsent(one, expectsToken(options, from));
  return {
    ...transportSettings(addresses, options),
    get token() {
      return token();
    },
    datacenter: options.datacenter,
    namespace: (options.namespace ?? from('NAMESPACE')) || undefined,
    partition: (options.partition ?? from('PARTITION')) || undefined,
    fetch: options.fetch ?? (tls ? nodeFetch(tls, { keepAlive: true }) : defaultFetch),
    fetchOnNewConnection: options.fetch ?? nodeFetch(tls, { keepAlive: false }),
  };
}

const defaultFetch: Fetch = (url, init) =>
  fetch(url, url.startsWith('https:') ? { ...init, dispatcher: dispatcherOfHttp1() } : init);

export function transportSettings(
  addresses: readonly string[],
  { timeoutMs = 10_000, onWarning = () => undefined }: Pick<TribuneOptions, 'timeoutMs' | 'onWarning'>,
): TransportSettings {
  if (addresses.length === 0) throw new TribuneError('INVALID', 'address: the list is empty');
  if (!(timeoutMs > 0)) throw new TribuneError('INVALID', `timeoutMs: ${timeoutMs} is not a positive number`);
  return { addresses, timeoutMs, onWarning };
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
