/**
 * MessagePack as Consul and its agents write it.
 * @packageDocumentation
 */
export { MsgpackError } from './msgpack-error';
export { MsgpackWriter } from './msgpack-writer';
export { unpackAt, unpackFirst, type PackedMap, type PackedValue, type Unpacked } from './packed-value';
