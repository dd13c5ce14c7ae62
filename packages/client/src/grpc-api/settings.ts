import { isIP } from 'node:net';
import { createSecureContext } from 'node:tls';
import { type ChannelCredentials, type ChannelOptions, credentials } from '@grpc/grpc-js';
import { tlsFrom, type Current, type Tls } from '../credentials';
import { variable } from '../environment';
import { expectedServer } from '../http/node-fetch';
import { requireConsent } from '../plain-text';
import type { TribuneOptions } from '../settings';
import { HEARTBEAT, isLoopback } from '../transport/rotation';

export interface GrpcApiOptions extends Pick<
  TribuneOptions,
  'token' | 'namespace' | 'partition' | 'tls' | 'onWarning'
> {
  /**
   * The gRPC address of an agent, such as `https://tribune.example:8503`. If one of several fails, the next is used.
   * Default: `TRIBUNE_GRPC_ADDR`, `CONSUL_GRPC_ADDR`, then `127.0.0.1:8502`.
   */
  readonly address?: string | readonly string[];
  /** Replaces `tls` and the environment's TLS settings. */
  readonly credentials?: ChannelCredentials;
  /** The deadline of a call at each agent. Streams and the wait for a lock have none. Default: 30 s, or none for a call with a `signal`. */
  readonly timeoutMs?: number;
}

export interface Endpoint {
  readonly target: string;
  readonly credentials: Current<ChannelCredentials>;
  readonly channel: ChannelOptions;
  /** It is set if only the environment asks for TLS, and says what to do if the port has none. */
  readonly plainText?: 'allowed' | 'refused';
}

const CHANNEL: ChannelOptions = {
  // A lost agent is tried again within a second, not after gRPC's two minutes.
  'grpc.max_reconnect_backoff_ms': 1_000,
  'grpc.dns_min_time_between_resolutions_ms': 1_000,
  'grpc.keepalive_time_ms': 10_000,
  'grpc.max_receive_message_length': -1,
  // The agent is reached directly, whatever `http_proxy` says.
  'grpc.enable_http_proxy': 0,
};

/** A silent agent is left before a lease with the default TTL can expire. */
const FAILOVER: ChannelOptions = {
  ...CHANNEL,
  'grpc.keepalive_time_ms': HEARTBEAT.intervalMs,
  'grpc.keepalive_timeout_ms': HEARTBEAT.timeoutMs,
};

export const addressesOf = ({ address = variable('GRPC_ADDR') ?? '127.0.0.1:8502' }: GrpcApiOptions): string[] =>
  [address]
    .flat()
    // One target in gRPC's own syntax can have commas, too.
    .flatMap((one) => (/^ipv[46]:/.test(one) ? one : one.split(',')))
    .map((one) => one.trim())
    .filter(Boolean);

export function endpointOf(
  address: string,
  options: GrpcApiOptions,
  { hasToken, leavesSilence }: { readonly hasToken: boolean; readonly leavesSilence: boolean },
): Endpoint {
  const [target, channel] = [address.replace(/^https?:\/\/|\/+$/g, ''), leavesSilence ? FAILOVER : CHANNEL];
  const tls = options.credentials ? undefined : tlsOf(address, options);
  if (!tls && !options.credentials) requireConsent(address, hasToken);
  if (!tls) return { target, credentials: constant(options.credentials ?? credentials.createInsecure()), channel };
  const { servername: given } = tls();
  const servername = given ?? target.replace(/^\[|\]?:\d+$/g, '');
  // `@grpc/grpc-js` always sends a server name, and Node refuses an IP address as one. The certificate must still have that address.
  const sentName = isIP(servername) ? 'tribune.invalid' : given;
  const named = sentName ? { ...channel, 'grpc.ssl_target_name_override': sentName } : channel;
  const endpoint = { target, credentials: secureCredentials(tls, servername), channel: named };
  if (options.tls || address.startsWith('https://')) return endpoint;
  return { ...endpoint, plainText: isLoopback(target) ? 'allowed' : 'refused' };
}

function secureCredentials(tls: Current<Tls>, servername: string): Current<ChannelCredentials> {
  const made = new WeakMap<Tls, ChannelCredentials>();
  return () => {
    const settings = tls();
    if (!made.has(settings)) {
      const { servername: _, rejectUnauthorized, ...files } = settings;
      const checks = { ...expectedServer(servername), rejectUnauthorized };
      made.set(settings, credentials.createFromSecureContext(createSecureContext(files), checks));
    }
    return made.get(settings)!;
  };
}

const constant =
  <T>(value: T): Current<T> =>
  () =>
    value;

/** The environment's settings may be meant only for HTTP, so they apply neither to the usual plain-text port on loopback nor to a Unix socket. */
function tlsOf(address: string, options: GrpcApiOptions): Current<Tls> | undefined {
  if (address.startsWith('http://')) return undefined;
  if (options.tls) return constant(options.tls);
  const isHttps = address.startsWith('https://');
  if (address.startsWith('unix:') || (!isHttps && address.endsWith(':8502') && isLoopback(address))) return undefined;
  const tls = tlsFrom((name) => (name === 'CACERT' && variable('GRPC_CACERT')) || variable(name), options.onWarning);
  return tls ?? (isHttps || variable('HTTP_SSL') === 'true' ? constant({}) : undefined);
}
