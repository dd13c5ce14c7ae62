import type { Transport } from '../resolvers/forward/forwarder';

/** What listeners give their packets to. */
export interface Answering {
  /** Never throws and never rejects; undefined means that nothing is sent. `address`: of the client. */
  handle(packet: Buffer, transport: Transport, address: string): Buffer | undefined | Promise<Buffer | undefined>;
}
