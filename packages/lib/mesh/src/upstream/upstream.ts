import type { DiscoveryChain } from '@tribune/config-entry';
import type { StoredName } from '@tribune/tenancy';
import type { Endpoint } from '../endpoint/endpoint';
import type { UpstreamSettings } from '../registration/settings';
import type { Trust } from '../trust';
import type { LambdaFunction } from './function';

/** Where the application connects to, to reach an upstream. */
export type Binding =
  /** An empty address: the proxy's own machine. */
  { readonly address: string; readonly port: number } | { readonly socketPath: string; readonly socketMode: string };

/** How much an instance gets, and when it gets nothing for a while. */
export type UpstreamLimits = Pick<UpstreamSettings, 'Limits' | 'PassiveHealthCheck'>;

/** Instances that a discovery chain can lead to. They must have their certificates from the cluster that is named here. */
export interface UpstreamTarget extends Trust {
  /** The name of its cluster. */
  readonly name: string;
  /** The peered cluster that it is in. @default this one */
  readonly peer?: string | undefined;
  /** The name that the proxy asks for in the TLS handshake. */
  readonly sni: string;
  /** A named port of the service, in lower case. @default that of the service itself */
  readonly port?: string | undefined;
  /** The other side must have one of these in its certificate. */
  readonly spiffeIds: readonly string[];
  /** In the place of those of the whole upstream. */
  readonly limits?: UpstreamLimits | undefined;
  /**
   * Undefined while another datacenter has not answered. In a live state, one list of IP addresses can replace another, so
   * nothing that is kept may contain such a list or a copy of this member.
   */
  readonly endpoints: readonly Endpoint[] | undefined;
  /** Callers use the endpoints near them first. */
  readonly isNearestFirst?: boolean | undefined;
  /** Of its instances, if they are in another datacenter or cluster. */
  readonly regions?: readonly string[] | undefined;
}

/** Another service, as the proxy reaches it for its own. */
export interface Upstream {
  /** `api`, with `?dc=dc2` or `?peer=cloud` if it is registered for another datacenter or cluster. Names the listener and the routes. */
  readonly id: string;
  readonly protocol: string;
  /** Its instances are those that a prepared query finds. */
  readonly isQuery?: boolean | undefined;
  /** Peered clusters reach it through this gateway. */
  readonly isExported?: boolean | undefined;
  readonly settings: UpstreamSettings;
  readonly chain: DiscoveryChain;
  /** The peered cluster that it is registered for. @default this one */
  readonly peer?: string | undefined;
  /** Called instead of instances. */
  readonly function?: LambdaFunction | undefined;
  /** By the id of the chain's target. */
  readonly targets: ReadonlyMap<string, UpstreamTarget>;
}

/** An upstream with a listener of its own. */
export interface BoundUpstream extends Upstream {
  readonly binding: Binding;
}

/** An upstream before anything is known of its instances. */
export interface WantedUpstream {
  readonly id: string;
  readonly service: StoredName;
  readonly datacenter: string;
  /** The peered cluster that it is registered for. @default this one */
  readonly peer?: string | undefined;
  /** `service` is the name of a prepared query. @default false */
  readonly isQuery?: boolean | undefined;
  /** Peered clusters reach it through this gateway. */
  readonly isExported?: boolean | undefined;
  readonly settings: UpstreamSettings;
  /** Whether connections to other datacenters go through gateways: `local`, `remote`, `none`, or as entries say. */
  readonly gatewayMode: string;
}
