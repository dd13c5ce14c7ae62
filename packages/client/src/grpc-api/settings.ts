import { isIP } from 'node:net';
import { createSecureContext } from 'node:tls';
import { type ChannelCredentials, type ChannelOptions, credentials, Metadata } from '@grpc/grpc-js';
import { variable } from '../environment';
import { TribuneError } from '../errors';
import { tlsFrom, tokenFrom, type TribuneOptions } from '../settings';
import { expectedServer } from '../transport/node-fetch';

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
}

export interface Endpoint {
  readonly target: string;
  readonly credentials: ChannelCredentials;
  readonly channel: ChannelOptions;
  /** It is set if only the environment asks for TLS, and says what to do if the port has none. */
  readonly plainText?: 'allowed' | 'refused';
}

const LOOPBACK =
  /^(?:dns:(?:\/\/\/)?|ipv[46]:)?(?:localhost|127(?:\.(?:25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d)){3}|\[::1\])(?::\d+)?$/i;

const CHANNEL: ChannelOptions = {
  // A lost agent is tried again within a second, not after gRPC's two minutes.
  'grpc.max_reconnect_backoff_ms': 1_000,
  'grpc.dns_min_time_between_resolutions_ms': 1_000,
  'grpc.keepalive_time_ms': 10_000,
  'grpc.max_receive_message_length': -1,
  // The agent is reached directly, whatever `http_proxy` says.
  'grpc.enable_http_proxy': 0,
};

/** If there is another agent, a silent one is left before a lease with the default TTL can expire. */
const FAILOVER: ChannelOptions = { ...CHANNEL, 'grpc.keepalive_time_ms': 2_000, 'grpc.keepalive_timeout_ms': 5_000 };

export function metadataOf(options: GrpcApiOptions): Metadata {
  const values = {
    'x-consul-token': options.token ?? tokenFrom(variable),
    'x-consul-namespace': options.namespace ?? variable('NAMESPACE'),
    'x-consul-partition': options.partition ?? variable('PARTITION'),
  };
  const metadata = new Metadata();
  for (const [name, value] of Object.entries(values)) if (value) metadata.set(name, value);
  return metadata;
}

export function endpointsOf(options: GrpcApiOptions, metadata: Metadata): readonly Endpoint[] {
  const addresses = [options.address ?? variable('GRPC_ADDR') ?? '127.0.0.1:8502']
    .flat()
    // One target in gRPC's own syntax can have commas, too.
    .flatMap((one) => (/^ipv[46]:/.test(one) ? one : one.split(',')))
    .map((one) => one.trim())
    .filter(Boolean);
  if (addresses.length === 0) throw new TribuneError('INVALID', 'address: the list is empty');
  const hasToken = metadata.get('x-consul-token').length > 0;
  return addresses.map((address) => endpointOf(address, options, hasToken, addresses.length > 1 ? FAILOVER : CHANNEL));
}

function endpointOf(address: string, options: GrpcApiOptions, hasToken: boolean, channel: ChannelOptions): Endpoint {
  const target = address.replace(/^https?:\/\/|\/+$/g, '');
  if (options.credentials) return { target, credentials: options.credentials, channel };
  const tls = tlsOf(address, options);
  if (!tls) return { target, credentials: credentials.createInsecure(), channel };
  const { servername = target.replace(/^\[|\]?:\d+$/g, ''), rejectUnauthorized, ...files } = tls;
  const secure = credentials.createFromSecureContext(createSecureContext(files), {
    ...expectedServer(servername),
    rejectUnauthorized,
  });
  // `@grpc/grpc-js` always sends a server name, and Node refuses an IP address as one. The certificate must still have that address.
  const sentName = isIP(servername) ? 'tribune.invalid' : tls.servername;
  const named = sentName ? { ...channel, 'grpc.ssl_target_name_override': sentName } : channel;
  const endpoint = { target, credentials: secure, channel: named };
  if (options.tls || address.startsWith('https://')) return endpoint;
  const isSafe = LOOPBACK.test(target) || (!hasToken && !variable('GRPC_CACERT'));
  return { ...endpoint, plainText: isSafe ? 'allowed' : 'refused' };
}

/** The environment's settings may be meant only for HTTP, so they apply neither to the usual plain-text port nor to a Unix socket. */
function tlsOf(address: string, options: GrpcApiOptions): TribuneOptions['tls'] {
  if (address.startsWith('http://')) return undefined;
  if (options.tls) return options.tls;
  const isHttps = address.startsWith('https://');
  if (!isHttps && /^unix:|:8502$/.test(address)) return undefined;
  const tls = tlsFrom((name) => (name === 'CACERT' && variable('GRPC_CACERT')) || variable(name));
  return tls ?? (isHttps || variable('HTTP_SSL') === 'true' ? {} : undefined);
}
