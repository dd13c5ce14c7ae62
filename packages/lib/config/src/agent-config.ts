import type { CatalogApiSettings, IntroTokenSettings } from '@tribune/catalog-api';
import type { ProfileName } from '@tribune/gossip';
import type { RaftServerOptions } from '@tribune/raft-core';
import type { CheckDefinition, GateChoices, ServiceDefinition } from '@tribune/model';
import type { AgentTokenSecrets, GrpcServerOptions } from '@tribune/protocol';
import type { LogLevel, RotatingFileOptions, TlsSettings } from '@tribune/platform';
import type { MetricsPushOptions } from '@tribune/telemetry/push';
import type { SegmentConfig } from './build/segments';
import type { Plan } from './plan/plan';
import type { DecodedAgent } from './schema/agent-fields';
import type { TelemetrySettings } from './telemetry-settings';
import type { WatchPlan } from './watch-plan';

/** A TCP address or a Unix socket to listen on. */
export type ListenAddress = { readonly host: string; readonly port: number } | { readonly path: string };

export interface HostPort {
  readonly host: string;
  readonly port: number;
}

/** How servers reach those of other datacenters through mesh gateways. */
export interface GatewayFederation {
  /** `host:port`, for the first contact of a secondary datacenter. */
  readonly primaryGateways: readonly string[];
  /** What stands for the servers of the primary datacenter in the WAN pool. */
  readonly join: readonly string[];
}

/** The complete, validated configuration of an agent. Frozen; durations in milliseconds. */
export interface AgentConfig {
  /** Every key under its name in the files, with its default. The other members are computed from keys, and take precedence over them. */
  readonly keys: DecodedAgent;
  readonly mode: 'server' | 'client';
  /** `-dev`: data in a temporary folder that goes with the process. */
  readonly isDev: boolean;
  readonly pieces: Plan;
  readonly nodeName: string;
  /** '' until the agent has read or made `data_dir/node-id`. */
  readonly nodeId: string;
  readonly nodeMeta: Readonly<Record<string, string>>;
  readonly locality: { readonly region: string; readonly zone: string } | undefined;
  /** Lower case. */
  readonly datacenter: string;
  /** The datacenter that the others follow; this one if no other is configured. */
  readonly primaryDatacenter: string;
  /** Servers of other datacenters are reached through mesh gateways. Undefined: at their addresses. */
  readonly gatewayFederation: GatewayFederation | undefined;
  /** The virtual addresses of services in the mesh are from this network. */
  readonly virtualNetwork: string;

  readonly bindHost: string;
  readonly advertiseHost: string;
  readonly advertiseWanHost: string;
  readonly clientHosts: readonly string[];
  readonly taggedAddresses: Readonly<Record<string, string>>;
  /** `tls`: how each protocol protects its connections. */
  readonly tls: {
    readonly internalRpc: TlsSettings;
    readonly https: TlsSettings;
    readonly grpc: TlsSettings;
  };
  readonly http: readonly ListenAddress[];
  readonly https: readonly ListenAddress[];
  readonly dns: readonly HostPort[];
  readonly grpc: readonly ListenAddress[];
  readonly grpcTls: readonly ListenAddress[];
  readonly serfLan: HostPort;
  /** Undefined when the WAN pool is off: on client agents, and with port -1. */
  readonly serfWan: HostPort | undefined;
  /** The network segment of a client agent; '' is the default one, where all servers are. */
  readonly segment: string;
  /** The admin partition of a client agent, in lower case. Servers are in `default`. */
  readonly partition: string;
  /** As the leader, this server enables namespaces and admin partitions. */
  readonly enablesTenancy: boolean;
  /** The other network segments, on servers. */
  readonly segments: readonly SegmentConfig[];
  /** gRPC between servers. Client agents dial it on others and listen on none. */
  readonly serverRpc: HostPort;
  readonly unixSockets: {
    /** Name or numeric id; '' for the user of the process. */
    readonly user: string;
    readonly groupId: number | undefined;
    readonly mode: number | undefined;
  };

  /** This server never votes. */
  readonly isReadReplica: boolean;
  readonly bootstrap: boolean;
  /** 0: not given. Never 1 (that is `bootstrap`). */
  readonly bootstrapExpect: number;
  readonly leaveOnTerminate: boolean;
  readonly skipLeaveOnInterrupt: boolean;
  /** A server that was down for longer does not start. Infinity: it always does. */
  readonly rejoinAgeMaxMs: number;
  readonly joinLan: JoinPlan;
  readonly joinWan: JoinPlan;
  readonly gossip: {
    readonly encrypt: string;
    readonly encryptVerifyIncoming: boolean;
    readonly encryptVerifyOutgoing: boolean;
    /** Of the LAN pool, for what has no key of its own in `gossip_lan`. The WAN pool has `wan`. */
    readonly lanProfile: ProfileName;
    readonly lan: DecodedAgent['gossip_lan'];
    readonly wan: DecodedAgent['gossip_wan'];
    /** Until a failed member is removed. */
    readonly reconnectTimeoutMs: { readonly lan: number; readonly wan: number };
    readonly keyringFile: boolean;
    /** Networks in which members may be; none: all. */
    readonly allowedNetworks: { readonly lan: readonly string[]; readonly wan: readonly string[] };
    /** How long others wait for this agent when it has failed; 0: as long as they want. */
    readonly advertisedReconnectMs: number;
  };
  /** The history that servers keep. */
  readonly journal: NonNullable<RaftServerOptions['journal']>;
  /** Written down by the first leader of a datacenter, as is `autopilot`; later changes are made by operators. */
  readonly featureGates: GateChoices;
  readonly autopilot: NonNullable<RaftServerOptions['autopilot']>;
  readonly accessControl: AccessControlConfig;
  /** `kv_replication` */
  readonly kvReplication: NonNullable<CatalogApiSettings['keyRules']>;
  /** `connect`; undefined: off. */
  readonly certificateAuthority: RaftServerOptions['certificateAuthority'];
  /** Whether services may connect where no intention says anything. @default that of access control */
  readonly defaultIntentionPolicy?: 'allow' | 'deny';
  readonly autoEncrypt: {
    /** This client agent gets its certificates from the servers. */
    readonly tls: boolean;
    /** This server issues them. */
    readonly allowTls: boolean;
    readonly dnsNames: readonly string[];
    readonly ipAddresses: readonly string[];
  };
  readonly autoConfig: {
    /** This client agent gets its configuration from the servers, too. */
    readonly isEnabled: boolean;
    readonly introToken: string;
    readonly introTokenFile: string;
    readonly serverAddresses: readonly string[];
    /** This server gives it to agents with such a token; undefined: to none. */
    readonly authorization: IntroTokenSettings | undefined;
  };
  /** Stored by the first leader of a datacenter. */
  readonly configEntries: NonNullable<RaftServerOptions['seedEntries']>;

  /** Of the public gRPC API. */
  readonly grpcKeepalive: GrpcServerOptions['keepalive'];
  /** `telemetry`: the names of metrics, and which there are. */
  readonly telemetry: TelemetrySettings;
  /** Where they are sent to. */
  readonly metricsPush: MetricsPushOptions;
  /** `ui_config`. */
  readonly ui: CatalogApiSettings['ui'];

  readonly dnsRecursors: readonly HostPort[];
  readonly dnsServiceTtlMs: Readonly<Record<string, number>>;

  readonly scriptChecks: 'off' | 'local' | 'on';
  readonly services: readonly ServiceDefinition[];
  readonly checks: readonly CheckDefinition[];
  readonly watches: readonly WatchPlan[];
  /** Ports for sidecars without one, inclusive; none when `max` is 0. */
  readonly sidecarPorts: { readonly min: number; readonly max: number };
  /** Where proxies pass on the checks of their service, inclusive; none when `max` is 0. */
  readonly exposePorts: { readonly min: number; readonly max: number };
  /** What `tribune snapshot agent` reads from its own files. Undefined: no snapshots are saved at intervals. */
  readonly snapshotAgent?: unknown;

  readonly log: {
    readonly level: LogLevel;
    readonly json: boolean;
    readonly file: string;
    readonly rotateBytes: number;
    readonly rotateMs: number;
    readonly rotateFilesMax: number;
    /** Undefined: no syslog. */
    readonly syslogFacility: string | undefined;
  };
  /** Files of the audit log. */
  readonly audit: readonly RotatingFileOptions[];
  /** Shown once at start. */
  readonly warnings: readonly string[];
}

/** `acl`. Secrets are '' where they are not given. */
export interface AccessControlConfig {
  readonly isEnabled: boolean;
  readonly defaultPolicy: 'allow' | 'deny';
  /** What a client agent does with a token while no server can tell about it. */
  readonly downPolicy: 'allow' | 'deny' | 'extend-cache' | 'async-cache';
  readonly enableKeyListPolicy: boolean;
  /** `service:write` is enough to put code and configuration into Envoy. */
  readonly servicesConfigureEnvoy: boolean;
  /** How long client agents keep what they know of a token. */
  readonly tokenTtlMs: number;
  readonly policyTtlMs: number;
  readonly roleTtlMs: number;
  /** Keep agent tokens that are set by `/v1/agent/token/`. */
  readonly persistTokens: boolean;
  readonly replicateTokens: boolean;
  /** Secret of a token with all permissions that the first leader creates. */
  readonly initialManagementToken: string;
  readonly tokens: AgentTokenSecrets;
}

/** Whom to join, how often to try, and when to give up. */
export interface JoinPlan {
  readonly addresses: readonly string[];
  readonly intervalMs: number;
  /** 0: no limit. */
  readonly attemptsMax: number;
}
