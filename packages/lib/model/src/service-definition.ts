import type { StoredName } from '@tribune/tenancy';
import type { ServiceInstance, Unindexed } from './catalog';

/** How a check is run. Exactly one kind of target is set; durations in nanoseconds, 0 for "the default". */
export interface CheckDefinition {
  readonly checkId: StoredName;
  readonly name: string;
  readonly notes: string;
  /** Initial status; '' means critical. */
  readonly status: string;
  readonly serviceId: StoredName;
  readonly token: string;
  readonly args: readonly string[];
  readonly http: string;
  readonly method: string;
  readonly header: Readonly<Record<string, readonly string[]>>;
  readonly body: string;
  readonly disableRedirects: boolean;
  readonly tcp: string;
  /** After connecting, a TLS handshake must succeed too. */
  readonly tcpUseTls: boolean;
  readonly udp: string;
  readonly grpc: string;
  readonly grpcUseTls: boolean;
  readonly h2ping: string;
  readonly h2pingUseTls: boolean;
  readonly ttlNs: number;
  readonly aliasNode: StoredName;
  readonly aliasService: StoredName;
  readonly dockerContainerId: string;
  readonly shell: string;
  readonly osService: string;
  readonly tlsServerName: string;
  readonly tlsSkipVerify: boolean;
  readonly intervalNs: number;
  readonly timeoutNs: number;
  readonly deregisterCriticalServiceAfterNs: number;
  readonly successBeforePassing: number;
  readonly failuresBeforeWarning: number;
  readonly failuresBeforeCritical: number;
  readonly outputMaxSize: number;
  /** The HTTP status codes that pass instead of 2xx, such as `200-299,401`. */
  readonly expectedStatus?: string | undefined;
  /** A regular expression that the body of the HTTP response must contain. */
  readonly expectedBody?: string | undefined;
  /** Failures before the first success do not count for this long. */
  readonly startPeriodNs?: number | undefined;
  /** A caller on another machine has registered it, so it cannot reach the special addresses. @default false */
  readonly isGuarded?: boolean | undefined;
}

/** A service as registered with this agent: what the catalog gets, and the checks to run for it. */
export interface ServiceDefinition {
  readonly service: Omit<Unindexed<ServiceInstance>, 'node'>;
  readonly checks: readonly CheckDefinition[];
  readonly token: string;
  /** `Connect.SidecarService`: registered with the service, its id, name, port and checks filled in by the agent. */
  readonly sidecar?: ServiceDefinition;
  /** Holds for all its checks, and for those of its sidecar. @default false */
  readonly isGuarded?: boolean | undefined;
}
