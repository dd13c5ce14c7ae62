import { isIPv4 } from 'node:net';
import type { DnsQuestion } from './question';
import type { Subjects } from './subjects';

/** Applications cannot resolve other names. */
const HOST_NAME = /^(?=.{1,253}$)[\w-]{1,63}(\.[\w-]{1,63})*$/;

const ask = (name: string, ...types: DnsQuestion['type'][]): readonly DnsQuestion[] =>
  HOST_NAME.test(name) ? types.map((type) => ({ kind: 'dns', name: name.toLowerCase(), type })) : [];

/** Returns the queries for every name in the domain, and for the nodes' IPv4 addresses. */
export function dnsQuestions(
  { nodes, services, hasIngress, queries }: Subjects,
  domain: string,
): readonly DnsQuestion[] {
  const addresses = new Set(nodes.map(({ address }) => address).filter((address) => isIPv4(address)));
  return [
    ...nodes.flatMap(({ node }) => ask(`${node}.node.${domain}`, 'A', 'AAAA', 'TXT')),
    ...[...addresses].flatMap((address) => ask(`${address.split('.').reverse().join('.')}.in-addr.arpa`, 'PTR')),
    ...[...services].flatMap(([service, tags]) => [
      ...ask(`${service}.service.${domain}`, 'A', 'AAAA', 'SRV'),
      ...[...tags].flatMap((tag) => ask(`${tag}.${service}.service.${domain}`, 'SRV')),
      ...ask(`${service}.connect.${domain}`, 'SRV'),
      ...ask(`${service}.virtual.${domain}`, 'A'),
      ...(hasIngress ? ask(`${service}.ingress.${domain}`, 'SRV') : []),
    ]),
    ...queries.flatMap(({ name, ...reach }) =>
      ask(`${name}.query.${domain}`, 'A', 'SRV').map((question) => ({ ...question, ...reach })),
    ),
  ];
}
