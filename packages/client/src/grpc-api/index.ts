import type * as catalog from './proto/catalog';
import type * as kv from './proto/kv';
import type * as lease from './proto/lease';
import type * as session from './proto/session';

export type { CallOptions, Given } from './call';
export { connectGrpc, type GrpcApi } from './connect';
export type { OpenSession } from './open-sessions';
export type { GrpcApiOptions } from './settings';
export { grpcTransport } from './transport/grpc-transport';
/** The messages of each API. */
export type { catalog, kv, lease, session };
