import { isIP } from 'node:net';
import {
  Client,
  Metadata,
  status,
  type ChannelCredentials,
  type ChannelOptions,
  type ServiceError,
} from '@grpc/grpc-js';
import { splitHostPort, systemClock, TransportSecurity, withinTimerRange, type Security } from '@tribune/platform';
import type { ServedCall } from '../api/origin';
import { channelCredentials } from './channel-security';
import { loadService, type ServiceName } from './load-service';
import { RpcError } from './rpc-error';

/** With open calls, a ping every `timeMs`; without a response within `timeoutMs` the connection is closed. Milliseconds. */
export interface Keepalive {
  readonly timeMs: number;
  readonly timeoutMs: number;
}

export interface ChannelSettings {
  /** `host:port` of the peer. */
  readonly address: string;
  /** Own credentials are for clients of services that are not Tribune's. */
  readonly security: Security | ChannelCredentials;
  readonly keepalive?: Keepalive;
  /** A server calls another one of its datacenter. @default false */
  readonly isAmongServers?: boolean;
  /** Bytes of one message that is received. @default no limit: it comes from an agent of this cluster */
  readonly messageBytesMax?: number;
  /** Of another client, which is used instead of a new one. Only that client closes it. */
  readonly channel?: ReturnType<Client['getChannel']>;
  /** Further options of grpc-js. */
  readonly options?: ChannelOptions;
}

/** Reconnects within a second (gRPC's default back-off of up to two minutes is far too slow for a control plane). */
const CHANNEL_OPTIONS: ChannelOptions = {
  'grpc.initial_reconnect_backoff_ms': 50,
  'grpc.min_reconnect_backoff_ms': 50,
  'grpc.max_reconnect_backoff_ms': 1000,
  // A container that is replaced keeps its name, and gets another address.
  'grpc.dns_min_time_between_resolutions_ms': 1000,
  // grpc-js would otherwise query a TXT record with each lookup, and take retry policies from whoever answers.
  'grpc.service_config_disable_resolution': 1,
  'grpc.keepalive_time_ms': 30_000,
  'grpc.keepalive_timeout_ms': 20_000,
  'grpc.max_receive_message_length': -1,
  'grpc.max_send_message_length': -1,
  'grpc.use_local_subchannel_pool': 1,
  'grpc.enable_channelz': 0,
  // grpc-js would otherwise send the cluster's own traffic to the machine's `http_proxy`.
  'grpc.enable_http_proxy': 0,
};

/** A client stub of one service; the only place where grpc-js channels are configured. Close it with `client.close()`. */
export function openClient<Stub extends Client>(name: ServiceName, settings: ChannelSettings): Stub {
  const { address, security, keepalive, channel, messageBytesMax } = settings;
  const Constructor = loadService(name).client;
  const own = security === 'plain' || security instanceof TransportSecurity;
  const credentials = own ? channelCredentials(security, settings.isAmongServers) : security;
  return new Constructor(targetOf(address), credentials, {
    ...(channel && { channelOverride: channel }),
    ...CHANNEL_OPTIONS,
    ...settings.options,
    ...(messageBytesMax !== undefined && { 'grpc.max_receive_message_length': messageBytesMax }),
    ...(keepalive && {
      'grpc.keepalive_time_ms': withinTimerRange(keepalive.timeMs),
      'grpc.keepalive_timeout_ms': withinTimerRange(keepalive.timeoutMs),
    }),
  }) as unknown as Stub;
}

/** Without a scheme, grpc-js would set up a DNS resolver for each channel, which takes as long as all the rest. */
function targetOf(address: string): string {
  const host = splitHostPort(address)?.host ?? '';
  // The scheme of IPv6 knows no zones.
  const family = host.includes('%') ? 0 : isIP(host);
  return family === 0 ? address : `ipv${family}:${address}`;
}

/** Why a call did not reach its service, in the words of the system; undefined for every other error. */
export function unreachableReason(thrown: unknown): string | undefined {
  const { code, details = '' } = thrown as Partial<ServiceError>;
  if (code !== status.UNAVAILABLE && code !== status.DEADLINE_EXCEEDED) return undefined;
  return /Last error: (?:Error: )?(.*?)\. Resolution note/.exec(details)?.[1] ?? details;
}

type UnaryMethod<Request, Response> = (
  request: Request,
  metadata: Metadata,
  options: { deadline: number },
  callback: (error: ServiceError | null, response?: Response) => void,
) => { cancel(): void };

/** Calls a unary method of a stub as a promise. Rejects with grpc-js' ServiceError. It is cancelled with the call that it `serves`. */
export function callUnary<Request, Response>(
  client: Client,
  method: string,
  request: Request,
  timeoutMs = 10_000,
  metadata = new Metadata(),
  serves?: ServedCall,
): Promise<Response> {
  const call = (client as unknown as Record<string, UnaryMethod<Request, Response>>)[method]!.bind(client);
  return new Promise((resolve, reject) => {
    // grpc-js would still send a call that is cancelled in the turn in which it is made.
    if (serves?.cancelled) return reject(new RpcError(status.CANCELLED, 'the client has left'));
    const cancel = (): void => own.cancel();
    const own = call(
      request,
      metadata,
      { deadline: timeoutMs === Infinity ? Infinity : systemClock.wallMs() + withinTimerRange(timeoutMs) },
      (error, response) => {
        // A stream serves any number of calls.
        serves?.off('cancelled', cancel);
        return error ? reject(error) : resolve(response!);
      },
    );
    serves?.once('cancelled', cancel);
  });
}
