import { isIP } from 'node:net';

/** Which connections a transparent proxy takes over. */
export interface Redirection {
  /** Of the user that the proxy runs as: its own connections are left alone. */
  readonly proxyUser: string;
  readonly inboundPort: number;
  readonly outboundPort: number;
  /** Where questions to DNS go; '' and 0: nowhere else. */
  readonly dnsAddress: string;
  readonly dnsPort: number;
  /** What the proxy does not take over. */
  readonly excluded: {
    readonly inboundPorts: readonly string[];
    readonly outboundPorts: readonly string[];
    readonly outboundNetworks: readonly string[];
    readonly users: readonly string[];
  };
}

export type IpVersion = 4 | 6;

/** The names of Consul: other tools look for them. */
const INBOUND = 'CONSUL_PROXY_INBOUND';
const TO_INBOUND = 'CONSUL_PROXY_IN_REDIRECT';
const OUTBOUND = 'CONSUL_PROXY_OUTPUT';
const TO_OUTBOUND = 'CONSUL_PROXY_REDIRECT';
const DNS = 'CONSUL_DNS_REDIRECT';

/** The arguments of `iptables`, or `ip6tables`, one call after another. Texts without spaces. */
export function redirectionRules(redirection: Redirection, version: IpVersion, hasDns: boolean): readonly string[] {
  const { proxyUser, inboundPort, outboundPort, excluded } = redirection;
  const loopback = version === 4 ? '127.0.0.1/32' : '::1/128';
  const rules = [
    ...[INBOUND, TO_INBOUND, OUTBOUND, TO_OUTBOUND, DNS].map((chain) => `-N ${chain}`),
    `-A ${TO_OUTBOUND} -p tcp -j REDIRECT --to-port ${outboundPort}`,
    ...(hasDns ? dnsRules(redirection, version) : []),
    `-A OUTPUT -p tcp -j ${OUTBOUND}`,
    `-A ${OUTBOUND} -m owner --uid-owner ${proxyUser} -j RETURN`,
    `-A ${OUTBOUND} -d ${loopback} -j RETURN`,
    `-A ${OUTBOUND} -j ${TO_OUTBOUND}`,
    // Inserted before those above.
    ...excluded.outboundPorts.map((port) => `-I ${OUTBOUND} -p tcp --dport ${port} -j RETURN`),
    ...excluded.outboundNetworks
      .filter((network) => isOfVersion(network, version))
      .map((network) => `-I ${OUTBOUND} -d ${network} -j RETURN`),
    ...excluded.users.map((user) => `-I ${OUTBOUND} -m owner --uid-owner ${user} -j RETURN`),
    `-A ${TO_INBOUND} -p tcp -j REDIRECT --to-port ${inboundPort}`,
    `-A PREROUTING -p tcp -j ${INBOUND}`,
    `-A ${INBOUND} -p tcp -j ${TO_INBOUND}`,
    ...excluded.inboundPorts.map((port) => `-I ${INBOUND} -p tcp --dport ${port} -j RETURN`),
  ];
  return rules.map((rule) => `-t nat ${rule}`);
}

/** A host name can have addresses of both versions. */
const isOfVersion = (network: string, version: IpVersion): boolean =>
  [0, version].includes(isIP(network.split('/')[0]!));

/** They come before the rule that takes over all TCP connections. */
function dnsRules({ dnsAddress, dnsPort }: Redirection, version: IpVersion): readonly string[] {
  if (dnsAddress === '' && dnsPort === 0) return [];
  const address = dnsAddress || (version === 4 ? '127.0.0.1' : '::1');
  const withPort = version === 4 ? `${address}:${dnsPort}` : `[${address}]:${dnsPort}`;
  // With a port, only questions to this address are meant.
  const [only, target] = dnsPort === 0 ? ['', address] : [`-d ${address} `, withPort];
  return [`-A ${DNS}`, '-A OUTPUT'].flatMap((chain) =>
    ['udp', 'tcp'].map((protocol) => {
      const jump = chain === '-A OUTPUT' ? DNS : `DNAT --to-destination ${target}`;
      return `${chain} -p ${protocol} ${only}--dport 53 -j ${jump}`;
    }),
  );
}
