/**
 * A client that speaks as Consul's agents do.
 * @packageDocumentation
 */
export { ConsulClient, type Answer } from './consul-client';
export { grpcBridge } from './grpc-bridge';
export { Metadata } from '@grpc/grpc-js';
