// Made by bin/proto-types.mjs from the files in proto/.

import type { CallOptions, Given } from '../call';

export interface Leases {
  /**
   * Registers an instance, or changes it. To make the first call safe to retry, choose its `id`, and a UUID as `lease`. The agent
   * first pings the client, and drops a call that nobody waits for.
   */
  register(request: Given<Registration>, options?: CallOptions): Promise<Instance>;
  /** Restarts the TTL. Call it after each third of the TTL. It is safe to retry. */
  renew(request: Given<Lease>, options?: CallOptions): Promise<Instance>;
  /** Removes the instance. */
  release(request: Given<ReleaseRequest>, options?: CallOptions): Promise<ReleaseResponse>;
  /** Keeps requests away from the instance, or lets it have them again. */
  suspend(request: Given<SuspendRequest>, options?: CallOptions): Promise<SuspendResponse>;
  /**
   * The agent renews the lease for as long as the stream is open. The first message registers, and later ones change the
   * registration. Each gets a response, and another one is sent when the instance has a new address. When the client sends
   * `release` or closes the stream, the instance is removed. Send a `heartbeat` at once, and then after each third of the TTL. The
   * instance of a silent client is gone within twice the TTL, and returns with its next message. Until the first heartbeat, answers to
   * HTTP/2 pings count instead, which a proxy gives itself.
   *
   * An agent that cannot renew the lease ends the stream with UNAVAILABLE while a third of the TTL remains. Then, or when the
   * connection breaks, open a stream to another agent and send the registration with the `id` and `lease` of the last response.
   * Older streams of that lease then have no effect, and end with FAILED_PRECONDITION. At an agent that is stopping, only `release`
   * removes the instance.
   */
  hold(request: AsyncIterable<Given<HoldRequest>>, options?: CallOptions): AsyncIterable<Instance>;
}

export interface Registration {
  /** Name of the service. */
  readonly service: string;
  /** Unique in the datacenter. Empty: the name with eight random characters. */
  readonly id: string;
  /** Empty: that of the connection. */
  readonly address: string;
  readonly port: number;
  /** Several named ports; `port` is then left out. */
  readonly ports: readonly Port[];
  readonly tags: readonly string[];
  readonly meta: Readonly<Record<string, string>>;
  readonly weights: Weights | null;
  readonly taggedAddresses: Readonly<Record<string, Address>>;
  readonly locality: Locality | null;
  /** 1000 (1 s) to 86400000 (24 h); 0: 15 s. */
  readonly ttlMs: number;
  /** Of the holder who changes its registration. Empty: the registration takes the instance over from whoever has it. */
  readonly lease: string;
  readonly checks: readonly Check[];
}

export interface Port {
  readonly name: string;
  readonly port: number;
  /** True for exactly one. */
  readonly default: boolean;
}

export interface Weights {
  readonly passing: number;
  readonly warning: number;
}

export interface Address {
  readonly address: string;
  readonly port: number;
}

export interface Locality {
  readonly region: string;
  readonly zone: string;
}

export interface Check {
  /** Empty: its place in the list. */
  readonly id: string;
  readonly name: string;
  readonly http?: string;
  readonly tcp?: string;
  readonly udp?: string;
  readonly grpc?: string;
  readonly h2ping?: string;
  /** At least 1000. */
  readonly intervalMs: number;
  /** 0: 10 s. */
  readonly timeoutMs: number;
  /** For TCP, GRPC and H2PING. An HTTP target begins with `https://` instead, such as `https://:8443/health`. */
  readonly tls: boolean;
  readonly tlsSkipVerify: boolean;
  readonly tlsServerName: string;
  /** Until the first result: `passing`, `warning` or `critical`. Empty: critical. */
  readonly status: string;
  readonly successBeforePassing: number;
  readonly failuresBeforeCritical: number;
  /** For HTTP: the status codes that pass, such as `200-299,401`. Empty: 2xx. */
  readonly expectedStatus: string;
  /** For HTTP: a regular expression in RE2's syntax that the body must contain. */
  readonly expectedBody: string;
  /** Failures before the first success do not count for this long. */
  readonly startPeriodMs: number;
}

export interface Lease {
  /** Of the instance. */
  readonly id: string;
  readonly lease: string;
  /** Only agents set this, to the `revision` of the stream for which they renew. The stream with the highest one has the lease. */
  readonly hold?: string;
}

export interface Instance {
  readonly id: string;
  readonly lease: string;
  readonly ttlMs: number;
  readonly address: string;
  /** The revision of the registration. Only `Register` returns it. */
  readonly revision?: string;
  /** A renewal has this while the instance is in maintenance. It is the reason, which can be empty. */
  readonly maintenanceReason?: string;
  /** A renewal has the revision of the instance's last change. If it falls, a restore has undone changes. */
  readonly modifyIndex?: string;
}

export interface ReleaseRequest {
  readonly id: string;
  readonly lease: string;
  /** The instance gets no new requests at once, and is removed after this time. 0: it is removed at once. */
  readonly drainMs: number;
}

export interface ReleaseResponse {}

export interface SuspendRequest {
  readonly id: string;
  readonly lease: string;
  /** Why the instance is in maintenance, in at most 1,024 characters. Absent: the maintenance ends. */
  readonly reason?: string;
}

export interface SuspendResponse {}

export interface HoldRequest {
  /** Absent: the registration stays as it is. */
  readonly registration: Registration | null;
  /** For the release; as in ReleaseRequest. The last message counts. */
  readonly drainMs: number;
  /** The client is alive, and will send a message after each third of the TTL. */
  readonly heartbeat: boolean;
  /**
   * Removes the instance and ends the stream. Unlike the end of the requests, it cannot be mistaken for a client that moves to
   * another agent.
   */
  readonly release: boolean;
}
