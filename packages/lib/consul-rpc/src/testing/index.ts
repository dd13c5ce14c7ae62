/**
 * A client that speaks as Consul's agents do.
 * @packageDocumentation
 */
export { ConsulClient, pack, type Answer } from './consul-client';
export { METHOD_NAMES } from './method-names';
export { grpcBridge, type GrpcBridge } from './grpc-bridge';
export { Metadata } from '@grpc/grpc-js';
