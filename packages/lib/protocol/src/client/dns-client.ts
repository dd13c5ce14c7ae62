import type { DnsApi } from '../api/dns';
import { ApiCaller } from '../grpc/api-unary';
import { openClient, type ChannelSettings } from '../grpc/channel';
import { DNS_SERVICE } from '../grpc/load-service';
import type { DnsProto } from '../grpc/messages';

/** Longer than a DNS client waits. */
const TIMEOUT_MS = 10_000;

/** The {@link DnsApi} of another process. */
export function connectDns(settings: ChannelSettings): DnsApi & { close(): void } {
  const stub = openClient(DNS_SERVICE, settings);
  return {
    async answer(msg, transport, token, sender) {
      const protocol = transport === 'tcp' ? 'PROTOCOL_TCP' : 'PROTOCOL_UDP';
      // Only the address that this process has seen: anybody could say for whom they ask.
      const client = sender && { node: '', address: sender.address, hasKnownToken: sender.hasKnownToken };
      const caller = new ApiCaller<DnsProto['DNSService']>(stub, TIMEOUT_MS, () => token, client, sender?.tenant);
      return (await caller.read('query', { msg, protocol })).msg;
    },
    close: () => stub.close(),
  };
}
