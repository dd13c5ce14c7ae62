import { invalidArgument } from '../api/api-error';
import type { DnsApi, DnsTransport } from '../api/dns';
import { apiUnary } from './api-unary';
import type { DnsProto, Implementation } from './messages';

const TRANSPORTS: Readonly<Record<string, DnsTransport>> = { PROTOCOL_TCP: 'tcp', PROTOCOL_UDP: 'udp' };

/** `hashicorp.consul.dns.DNSService`. `knows` verifies tokens for the rate limits of a gateway in another process. */
export const dnsService = (
  api: DnsApi,
  knows?: (token: string) => boolean | undefined,
): Implementation<DnsProto['DNSService']> => ({
  query: apiUnary(async ({ msg, protocol }, token, sender) => {
    const transport = TRANSPORTS[protocol];
    if (!transport) throw invalidArgument('protocol', 'must be PROTOCOL_TCP or PROTOCOL_UDP');
    const from = token !== '' && knows?.(token) ? { ...sender, hasKnownToken: true } : sender;
    const answer = await api.answer(msg, transport, token, from);
    if (!answer) throw invalidArgument('msg', 'is no DNS query');
    return { msg: answer };
  }),
});
