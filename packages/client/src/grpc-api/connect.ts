import type { Client, Metadata } from '@grpc/grpc-js';
import { fromJSON, type ServiceDefinition } from '@grpc/proto-loader';
import { TribuneError } from '../errors';
import { Agents } from './agents';
import { answered, attempt, type CallOptions, type Connection, type Given, locked, type Method } from './call';
import { held } from './hold';
import { openSession, type OpenSession } from './open-session';
import type { Catalog, ListDatacentersResponse } from './proto/catalog';
import { DEFINITIONS } from './proto/definitions';
import type { KV } from './proto/kv';
import type { Leases } from './proto/lease';
import type { CreateRequest, Sessions } from './proto/session';
import { endpointsOf, type GrpcApiOptions, metadataOf } from './settings';
import { watched } from './watch';

/**
 * Watches, held leases and waits for a lock resume after an interruption, at any of the addresses. Errors are those of
 * `@grpc/grpc-js`; the comments of each API tell what their codes mean.
 */
export interface GrpcApi {
  readonly catalog: Catalog;
  readonly kv: KV;
  readonly leases: Leases;
  readonly sessions: Sessions;
  /** Creates a session, and renews it until it is ended. */
  openSession(request?: Given<CreateRequest>, options?: CallOptions): Promise<OpenSession>;
  /** Ends the connections, streams and renewals. */
  close(): void;
}

/** Tribune's gRPC API, which Consul does not have. It connects with the first call. */
export function connectGrpc(options: GrpcApiOptions = {}): GrpcApi {
  const metadata = metadataOf(options);
  const agents = new Agents(endpointsOf(options, metadata), options.onWarning);
  const decoding = { longs: String, enums: String, defaults: true, oneofs: true };
  const definitions = fromJSON(DEFINITIONS as Parameters<typeof fromJSON>[0], decoding);
  const methodsOf = (name: string) => definitions[`tribune.${name}`] as ServiceDefinition as Record<string, Method>;
  const check = namesTenant(metadata)
    ? tenantCheck({ agents, metadata }, methodsOf('catalog.v1.Catalog').ListDatacenters!)
    : undefined;
  const api = (name: string): unknown =>
    Object.fromEntries(
      Object.values(methodsOf(name)).map((method) => [
        method.originalName,
        callOf({ agents, metadata, check }, method),
      ]),
    );
  const sessions = api('session.v1.Sessions') as Sessions;
  return {
    catalog: api('catalog.v1.Catalog') as Catalog,
    kv: api('kv.v1.KV') as KV,
    leases: api('lease.v1.Leases') as Leases,
    sessions,
    openSession: (...given) => openSession(sessions, agents, ...given),
    close: () => agents.close(),
  };
}

/** Returns the method as a function, whose result is a promise or, for a stream, an `AsyncIterable`. */
function callOf(connection: Connection, method: Method): unknown {
  const stream = method.requestStream ? held : watched;
  const unary = method.originalName === 'lock' ? locked : answered;
  const call = method.responseStream ? stream : unary;
  return (request: never, options?: CallOptions) => call(connection, method, request, options);
}

const namesTenant = (metadata: Metadata): boolean =>
  [...metadata.get('x-consul-namespace'), ...metadata.get('x-consul-partition')].some((name) => name !== 'default');

/** An earlier agent would ignore the tenant and use `default`, so each agent must first confirm that it has tenants. */
function tenantCheck(connection: Connection, listDatacenters: Method): Connection['check'] {
  const confirmed = new Set<Client>();
  return async (client, signal) => {
    if (confirmed.has(client)) return;
    const { hasTenants } = (await attempt(connection, client, listDatacenters, {}, signal)) as ListDatacentersResponse;
    if (!hasTenants)
      throw new TribuneError('UNSUPPORTED', 'Namespaces and admin partitions are not enabled at this agent');
    confirmed.add(client);
  };
}
