import { hasIpv6Mesh, type Node } from '@tribune/model';

/** Addresses that stand for the machine of a proxy. As in Consul, machines with IPv6 use it everywhere. */
export interface OwnHosts {
  readonly loopback: '127.0.0.1' | '::1';
  /** All addresses. */
  readonly any: '0.0.0.0' | '::';
}

const IPV4: OwnHosts = { loopback: '127.0.0.1', any: '0.0.0.0' };
const IPV6: OwnHosts = { loopback: '::1', any: '::' };

export const ownHosts = (node: Node | undefined): OwnHosts => (node && hasIpv6Mesh(node) ? IPV6 : IPV4);

export const hasIpv6 = (hosts: OwnHosts): boolean => hosts === IPV6;
