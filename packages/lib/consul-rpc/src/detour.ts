import type { Socket } from 'node:net';
import type { PackedValue } from '@tribune/formats/msgpack';

/** The first byte of a connection. That of an enrolment, which follows TLS without a certificate, belongs to the first call. */
export const PROTOCOL = { calls: 0x00, streams: 0x04, snapshot: 0x05, grpc: 0x08, enrolment: 0x82 } as const;

export interface RelayedCall {
  readonly method: string;
  readonly request: PackedValue;
  /** The header and the request, as the agent has sent them. */
  readonly message: Buffer;
  readonly signal: AbortSignal;
  readonly answerHere: (request: PackedValue) => Promise<Buffer>;
}

/** Decides who answers Consul's agents while this server follows Consul's leader. */
export interface Detour {
  /** False if this server is to serve the connection itself. */
  takes(connection: Socket, protocol: number): Promise<boolean>;
  answer(call: RelayedCall): Promise<Buffer>;
}
