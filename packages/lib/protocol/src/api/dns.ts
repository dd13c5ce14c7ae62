import type { CallSender } from './origin';

export type DnsTransport = 'udp' | 'tcp';

/** Answers DNS messages that arrive in another way than as packets. */
export interface DnsApi {
  /**
   * `transport`: how long the answer may be. `token`: whose view of the catalog is used; '' for that of the agent. `sender`: for whose limits the
   * query counts. Undefined if the message is no query.
   */
  answer(
    message: Uint8Array,
    transport: DnsTransport,
    token: string,
    sender?: CallSender,
  ): Promise<Uint8Array | undefined>;
}
