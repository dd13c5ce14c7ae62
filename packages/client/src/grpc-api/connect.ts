import { type ChannelCredentials, type ChannelOptions, Client, credentials, Metadata } from '@grpc/grpc-js';
import { fromJSON, type ServiceDefinition } from '@grpc/proto-loader';
import { variable } from '../environment';
import { TribuneError } from '../errors';
import { callOf, type Connection, type Method } from './call';
import type { Catalog } from './proto/catalog';
import { DEFINITIONS } from './proto/definitions';
import type { KV } from './proto/kv';
import type { Leases } from './proto/lease';

export interface GrpcApiOptions {
  /** Default: `TRIBUNE_GRPC_ADDR`, `CONSUL_GRPC_ADDR`, then `127.0.0.1:8502`. */
  readonly address?: string;
  /** Default: `TRIBUNE_HTTP_TOKEN`, then `CONSUL_HTTP_TOKEN`. */
  readonly token?: string;
  /** The namespace of all calls. Default: `TRIBUNE_NAMESPACE`, `CONSUL_NAMESPACE`, then that of the token. */
  readonly namespace?: string;
  /** The admin partition of all calls. Default: `TRIBUNE_PARTITION`, `CONSUL_PARTITION`, then that of the token. */
  readonly partition?: string;
  /** Default: no TLS. */
  readonly credentials?: ChannelCredentials;
}

/** Errors are those of `@grpc/grpc-js`; the comments of each API tell what their codes mean. */
export interface GrpcApi {
  readonly catalog: Catalog;
  readonly kv: KV;
  readonly leases: Leases;
  /** Ends the connection and all calls. */
  close(): void;
}

/** A lost agent is tried again within a second, not after gRPC's two minutes, and noticed when it no longer answers. */
const CHANNEL: ChannelOptions = {
  'grpc.max_reconnect_backoff_ms': 1_000,
  'grpc.keepalive_time_ms': 30_000,
  // The agent is reached directly, whatever `http_proxy` says.
  'grpc.enable_http_proxy': 0,
};

/** Tribune's gRPC API, which Consul does not have. It connects with the first call. */
export function connectGrpc(options: GrpcApiOptions = {}): GrpcApi {
  const address = options.address ?? variable('GRPC_ADDR') ?? '127.0.0.1:8502';
  const client = new Client(address, options.credentials ?? credentials.createInsecure(), CHANNEL);
  const metadata = metadataOf(options);

  const decoding = { longs: String, enums: String, defaults: true, oneofs: true };
  const definitions = fromJSON(DEFINITIONS as Parameters<typeof fromJSON>[0], decoding);
  const api = (name: string, check?: Connection['check']): unknown => {
    const methods = Object.values(definitions[`tribune.${name}`] as ServiceDefinition) as Method[];
    return Object.fromEntries(
      methods.map((method) => [method.originalName, callOf({ client, metadata, check }, method)]),
    );
  };
  const check = namesTenant(metadata) ? tenantCheck(api('catalog.v1.Catalog') as Catalog) : undefined;
  return {
    catalog: api('catalog.v1.Catalog', check) as Catalog,
    kv: api('kv.v1.KV', check) as KV,
    leases: api('lease.v1.Leases', check) as Leases,
    close: () => client.close(),
  };
}

function metadataOf(options: GrpcApiOptions): Metadata {
  const values = {
    'x-consul-token': options.token ?? variable('HTTP_TOKEN'),
    'x-consul-namespace': options.namespace ?? variable('NAMESPACE'),
    'x-consul-partition': options.partition ?? variable('PARTITION'),
  };
  const metadata = new Metadata();
  for (const [name, value] of Object.entries(values)) if (value) metadata.set(name, value);
  return metadata;
}

const namesTenant = (metadata: Metadata): boolean =>
  [...metadata.get('x-consul-namespace'), ...metadata.get('x-consul-partition')].some((name) => name !== 'default');

/** An earlier agent would ignore the tenant and use `default`, so calls are made only after the agent has confirmed that it has tenants. */
function tenantCheck(catalog: Catalog): Connection['check'] {
  let isConfirmed = false;
  return async (options) => {
    isConfirmed ||= (await catalog.listDatacenters({}, options)).hasTenants;
    if (!isConfirmed)
      throw new TribuneError('UNSUPPORTED', 'Namespaces and admin partitions are not enabled at this agent');
  };
}
