/** Consul's Go structures in MessagePack, for its RPC protocol and its snapshots. */
export * from './described';
export * from './entries';
export * from './form';
export * from './free-edition';
export * from './go-time';
export * from './record-forms';
