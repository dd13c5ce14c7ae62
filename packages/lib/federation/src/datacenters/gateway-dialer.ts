import { checkServerIdentity, connect, type PeerCertificate, type TLSSocket } from 'node:tls';
import { splitHostPort, type Clock, type TransportSecurity } from '@tribune/platform';
import { GOSSIP_PROTOCOLS, serverNameOf } from '@tribune/model';
import type { GatewayRoutes } from './gateway-routes';

export interface GatewayDialerOptions {
  readonly datacenter: string;
  /** The DNS domain, which is part of the names in certificates. */
  readonly domain: string;
  readonly security: TransportSecurity;
}

/** A gateway that has failed is not the first choice for this time. Milliseconds. */
const AVOIDED_MS = 10_000;
const HANDSHAKE_MS = 10_000;

/** Connects to single servers of other datacenters through mesh gateways, for gossip. */
export class GatewayDialer {
  private readonly avoidedUntilMs = new Map<string, number>();

  constructor(
    private readonly options: GatewayDialerOptions,
    private readonly routes: GatewayRoutes,
    private readonly clock: Clock,
  ) {}

  /** `member`: `<node>.<datacenter>`. */
  isFar(member: string): boolean {
    return placeOf(member).datacenter !== this.options.datacenter;
  }

  /** With `*` in the place of the node, any server of the datacenter. */
  connect(member: string, kind: keyof typeof GOSSIP_PROTOCOLS): TLSSocket {
    const { node, datacenter } = placeOf(member);
    const gateway = this.choose(datacenter);
    const { domain, security } = this.options;
    const role = serverNameOf(datacenter, domain);
    const servername = node === '*' ? role : serverNameOf(datacenter, domain, node);
    const socket = connect({
      ...security.clientOptions(),
      ...splitHostPort(gateway)!,
      ...{ servername, ALPNProtocols: [GOSSIP_PROTOCOLS[kind]], minVersion: security.settings.minVersion },
      // Either name proves that it is a server of the datacenter.
      checkServerIdentity: (_host: string, certificate: PeerCertificate) =>
        checkServerIdentity(role, certificate) && checkServerIdentity(servername, certificate),
    });
    socket.setNoDelay(true);
    socket.setTimeout(HANDSHAKE_MS, () => socket.destroy(new Error('the mesh gateway does not answer')));
    socket.once('secureConnect', () => socket.setTimeout(0));
    socket.once('close', () => this.closed(gateway, socket));
    return socket;
  }

  private choose(datacenter: string): string {
    const gateways = this.routes.to(datacenter);
    const nowMs = this.clock.monotonicMs();
    const chosen = gateways.find((one) => (this.avoidedUntilMs.get(one) ?? 0) <= nowMs) ?? gateways[0];
    if (chosen === undefined) throw new Error(`no mesh gateway to the datacenter ${datacenter} is known`);
    return chosen;
  }

  private closed(gateway: string, socket: TLSSocket): void {
    if (socket.authorized) this.avoidedUntilMs.delete(gateway);
    else this.avoidedUntilMs.set(gateway, this.clock.monotonicMs() + AVOIDED_MS);
  }
}

function placeOf(member: string): { readonly node: string; readonly datacenter: string } {
  const dot = member.lastIndexOf('.');
  return { node: member.slice(0, dot), datacenter: member.slice(dot + 1) };
}
