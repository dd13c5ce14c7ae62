import { SocketAddress } from 'node:net';
import { addressBytes } from '../../wire/ip-address';
import type { Query } from '../../wire/query';

/** These are offsets in the Client Subnet option (RFC 7871, section 6). */
const SUBNET = { family: 1, sourceBits: 2, scopeBits: 3, address: 4 } as const;

/** The sender of one DNS query. Only the results of prepared queries depend on it. */
export class QueryClient {
  hasRunPreparedQuery = false;
  private readonly subnet: Uint8Array | undefined;

  constructor(
    private readonly sender: string,
    subnet: Uint8Array | undefined,
  ) {
    // The socket reuses the packet's memory.
    this.subnet = subnet && Uint8Array.from(subnet);
  }

  /** A resolver can name the subnet of the client that it asks for. */
  get address(): string {
    const { subnet } = this;
    const bytes = subnet ? new Uint8Array(subnet[SUBNET.family] === 1 ? 4 : 16) : addressBytes(this.sender);
    if (subnet) bytes?.set(subnet.subarray(SUBNET.address));
    return bytes ? addressText(bytes) : '';
  }

  /** Tells resolvers to cache the result of a prepared query only for the subnet that has asked. */
  scoped(query: Query): Query {
    const { subnet } = this;
    if (!this.hasRunPreparedQuery || !subnet || !query.edns) return query;
    const clientSubnet = subnet.with(SUBNET.scopeBits, subnet[SUBNET.sourceBits]!);
    return { ...query, edns: { ...query.edns, clientSubnet } };
  }
}

function addressText(bytes: Uint8Array): string {
  if (bytes.length === 4) return bytes.join('.');
  const address = Buffer.from(bytes)
    .toString('hex')
    .replace(/.{4}(?!$)/g, '$&:');
  return new SocketAddress({ address, family: 'ipv6' }).address;
}
