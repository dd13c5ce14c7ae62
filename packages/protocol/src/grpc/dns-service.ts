import { invalidArgument } from '../api/api-error';
import type { DnsApi, DnsTransport } from '../api/dns';
import { apiUnary } from './api-unary';
import type { DnsProto, Implementation } from './messages';

const TRANSPORTS: Readonly<Record<string, DnsTransport>> = { PROTOCOL_TCP: 'tcp', PROTOCOL_UDP: 'udp' };

/** `hashicorp.consul.dns.DNSService`. */
export const dnsService = (api: DnsApi): Implementation<DnsProto['DNSService']> => ({
  query: apiUnary(async ({ msg, protocol }, token, sender) => {
    const transport = TRANSPORTS[protocol];
    if (!transport) throw invalidArgument('protocol', 'must be PROTOCOL_TCP or PROTOCOL_UDP');
    const answer = await api.answer(msg, transport, token, sender);
    if (!answer) throw invalidArgument('msg', 'is no DNS query');
    return { msg: answer };
  }),
});
