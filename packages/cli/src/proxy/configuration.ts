import type { Tenancy } from '@tribune/agent-client/tenancy';
import type { HostPort } from '../network/address';

/** What a proxy does for its service. */
export interface ProxyConfiguration {
  /** Its name. The certificate is one of this service. */
  readonly service: string;
  /** Undefined: nobody can connect to the service through this proxy. */
  readonly inbound?: Inbound;
  readonly upstreams: readonly Upstream[];
}

/** Connections of other services. */
export interface Inbound {
  readonly listen: HostPort;
  readonly application: HostPort | { readonly path: string };
  readonly connectMs: number;
  readonly handshakeMs: number;
  /** 0: any number. */
  readonly connectionsMax: number;
}

/** Connections of the service to another one. */
export interface Upstream {
  readonly listen: HostPort;
  /** Of the other service, or of a prepared query. */
  readonly name: string;
  readonly isQuery: boolean;
  /** '': that of the agent. */
  readonly datacenter: string;
  /** Without it, the upstream is in the tenant of the proxy. */
  readonly tenancy?: Tenancy;
  /** Time to find an instance and to connect to it. */
  readonly connectMs: number;
}

/** Consul's. */
export const inboundDefaults = { connectMs: 1_000, handshakeMs: 10_000, connectionsMax: 0 };
export const UPSTREAM_CONNECT_MS = 10_000;

/** Time between two attempts to ask the agent. Without a certificate the service is cut off, and agents often start later than proxies. */
export const RETRY_MAX_MS = 5_000;
