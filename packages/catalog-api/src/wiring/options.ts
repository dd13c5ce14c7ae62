import type { ContactOptions, ReplicationRule } from '@tribune/federation';
import {
  CONSUL_VERSION,
  declareSize,
  withinMemory,
  type AddressRules,
  type Rate,
  type Readiness,
  type Size,
} from '@tribune/platform';
import type { Locality } from '@tribune/model';
import type { ComponentStatus, ControlApi } from '@tribune/protocol';
import { TELEMETRY_DEFAULTS, type TelemetryOptions } from '@tribune/telemetry';
import type { UiOptions } from './ui-options';

/** A TCP port (0: the system chooses) or a Unix socket. */
export type HttpAddress = { readonly host: string; readonly port: number } | { readonly path: string };

/** Limits of the HTTP API, each with the status code for requests that exceed it. */
export interface HttpLimits {
  /** Connections of one client address; the next one gets 429 and is closed. 0 or less: no limit. */
  readonly httpMaxConnsPerClient: number;
  /** Bytes of one KV value; 413 above. */
  readonly kvMaxValueSize: number;
  /** Bytes of one transaction's body; 413 above. The larger of this and `kvMaxValueSize` applies. */
  readonly txnMaxReqLen: number;
  /** Bytes of any other request body; 413 above. */
  readonly bodyBytesMax: number;
  /** Concurrent blocking queries; 429 with Retry-After above. */
  readonly blockingQueriesMax: number;
  /** A connection is closed if the client reads nothing of its response for this time. Milliseconds. @default 60000 */
  readonly stalledReaderMs?: number;
  /** Requests of this agent to its servers. @default no limit */
  readonly rpcRate?: Rate;
  /** A client may take this long to send its headers, and its whole request. Milliseconds. @default 30000, 120000 */
  readonly headersMs?: number;
  readonly requestMs?: number;
  /** A connection without a request is closed after this time. Milliseconds. @default none: it stays */
  readonly idleMs?: number;
  /** Request line and headers together. Bytes. @default 131072 */
  readonly headerBytesMax?: number;
  /** A query that is not finished after this time is cancelled; 503. Milliseconds. */
  readonly queryTimeMs: number;
  /** Bytes of one answer; 413 above. */
  readonly replyBytesMax: number;
  /** Size of the cache of encoded responses (LRU), in entries and in bytes. */
  readonly answersMax: number | Size;
  readonly answerBytesMax: number;
}

/** Where proxies and applications reach the gRPC services of this agent; -1: nowhere. */
export interface GrpcPorts {
  readonly plaintext: number;
  readonly tls: number;
}

export type PeeringAddress = ContactOptions['peering'] & {
  readonly isEnabled: boolean;
  /** `peering.allow_unencrypted`. @default false */
  readonly allowsUnencrypted?: boolean;
};

/** How the DNS server of this agent chooses instances: for explanations. */
export interface DnsRules {
  /** The access token that it uses; '' for the anonymous one. */
  readonly token: string;
  /** Those of `dns_config`. */
  readonly onlyPassing: boolean;
  readonly aRecordLimit: number;
  readonly udpAnswerLimit: number;
  /** Instances near this place come first. @default they are in random order */
  readonly locality?: Locality | undefined;
}

export interface CatalogApiOptions {
  readonly http: readonly HttpAddress[];
  readonly datacenter: string;
  /** @default `datacenter` */
  readonly primaryDatacenter?: string;
  /** Where servers may connect for the checks of leased instances. @default to all but the special addresses */
  readonly checkNetworks?: AddressRules;
  /** Answers from other datacenters get the WAN addresses of nodes and instances (`translate_wan_addrs`). */
  readonly translatesWanAddresses: boolean;
  /** Domains that the DNS server answers for, for the names of services behind an ingress gateway. */
  readonly dnsDomains: readonly string[];
  readonly nodeName: string;
  /** Where the agent is, if that is known. */
  readonly locality?: Locality | undefined;
  /** The network segment of this agent. @default the default one, where all servers are */
  readonly segment?: string;
  /** The admin partition of this agent. @default 'default' */
  readonly partition?: string;
  readonly nodeId: string;
  readonly server: boolean;
  readonly grpcPorts: GrpcPorts;
  /** How many processes serve the same ports, and which of them this is. The first also does the agent's own work. @default it is alone */
  readonly copy?: { readonly count: number; readonly index: number };
  /** As `consul agent -dev`: every JSON answer is indented. */
  readonly dev: boolean;
  /** `connect.enabled`: servers have a certificate authority. */
  readonly connect: boolean;
  /** `default_intention_policy`. @default `aclDefaultPolicy` */
  readonly defaultIntentionPolicy?: 'allow' | 'deny';
  /** `acl.default_policy`, also while ACLs are off. @default that of access control */
  readonly aclDefaultPolicy?: 'allow' | 'deny';
  /** `enable_central_service_config`: the agent shows its proxies with the settings of configuration entries. */
  readonly centralServiceConfig: boolean;
  readonly version: string;
  readonly limits: HttpLimits;
  /** Blocking queries: what `wait` is when none is given, and its cap. Milliseconds. */
  readonly defaultQueryTimeMs: number;
  readonly maxQueryTimeMs: number;
  /** How long a request waits for a leader before it answers `No cluster leader`. Milliseconds. */
  readonly leaderHoldMs: number;
  /** Above 0: catalog and health reads are `stale` by default, up to this age. Milliseconds. */
  readonly discoveryMaxStaleMs: number;
  /** Shortest TTL a session may ask for. Nanoseconds. */
  readonly sessionTtlMinNs: number;
  /** `telemetry`: Consul's names of metrics. `?format=prometheus` has no body unless `retentionMs` is above 0. */
  readonly telemetry: TelemetryOptions;
  readonly disableHttpUnprintableCharFilter: boolean;
  /** Allows KV keys with `..` segments and with leading or trailing spaces. */
  readonly disableKvKeyValidation: boolean;
  /** What the history of the servers keeps: `journal.enabled` and `journal.exclude_prefixes`. */
  readonly history: { readonly isEnabled: boolean; readonly excludedPrefixes: readonly string[] };
  /** `ui_config`. */
  readonly ui: UiOptions;
  /** Path prefixes that are answered with 403 (`http_config.block_endpoints`). */
  readonly blockEndpoints: readonly string[];
  /** Added to every answer (`http_config.response_headers`). */
  readonly responseHeaders: Readonly<Record<string, string>>;
  /** Names by which browsers may call the agent, besides its node name and DNS domain (`http_config.allowed_hosts`). */
  readonly allowedHosts: readonly string[];
  /** Networks whose clients may send requests that write; none: all (`http_config.allow_write_http_from`). */
  readonly allowWriteFrom: readonly string[];
  /** How peered clusters reach the gRPC listeners of the servers. */
  readonly peering: PeeringAddress;
  /** Of a server: it can contain the file `acl-bootstrap-reset`. */
  readonly dataDir?: string;
  /** A replica belongs to no node, and `nodeName` only names it. @default false */
  readonly isReplica?: boolean;
  /** `acl.down_policy` */
  readonly downPolicy: string;
  /** How long a secondary trusts its copies of ACL objects without a confirmation. @default 30000 */
  readonly aclCopyTtlMs?: number;
  /** `acl.enable_token_replication`. @default false */
  readonly replicatesTokens?: boolean;
  /** `kv_replication`. @default none */
  readonly keyRules?: readonly ReplicationRule[];
  /** Profiles at `/debug/pprof/`. */
  readonly enableDebug: boolean;
  /** The resolved configuration, as `/v1/agent/self` shows it under `DebugConfig`. */
  readonly debugConfig: Readonly<Record<string, unknown>>;
}

/** Options with partial limits: missing ones have their defaults. */
export type CatalogApiSettings = Omit<CatalogApiOptions, 'limits'> & { readonly limits: Partial<HttpLimits> };

const CACHED_RESPONSES = declareSize({ name: 'catalog-api.cachedResponses', default: 8_192, min: 4 });

export const REPLY_BYTES_MAX = withinMemory(256 * 1_048_576, 1 / 8);

/** Defaults of all options that have one. */
export const catalogApiDefaults: Omit<CatalogApiOptions, 'http' | 'nodeName' | 'nodeId'> = {
  datacenter: 'dc1',
  translatesWanAddresses: false,
  dnsDomains: ['consul'],
  server: true,
  grpcPorts: { plaintext: 8502, tls: -1 },
  dev: false,
  connect: false,
  centralServiceConfig: true,
  version: CONSUL_VERSION,
  limits: {
    httpMaxConnsPerClient: 200,
    kvMaxValueSize: 524_288,
    txnMaxReqLen: 524_288,
    bodyBytesMax: 1_048_576,
    blockingQueriesMax: 50_000,
    queryTimeMs: 10_000,
    replyBytesMax: REPLY_BYTES_MAX,
    answersMax: CACHED_RESPONSES,
    answerBytesMax: withinMemory(64 * 1_048_576, 1 / 16),
  },
  defaultQueryTimeMs: 300_000,
  maxQueryTimeMs: 600_000,
  leaderHoldMs: 7_000,
  discoveryMaxStaleMs: 0,
  sessionTtlMinNs: 10e9,
  telemetry: TELEMETRY_DEFAULTS,
  disableHttpUnprintableCharFilter: false,
  disableKvKeyValidation: false,
  history: { isEnabled: true, excludedPrefixes: [] },
  ui: { enabled: false },
  blockEndpoints: [],
  responseHeaders: {},
  peering: { isEnabled: true, grpcPort: 8502, identity: async () => ({ authorities: [], serverName: '' }) },
  allowedHosts: [],
  allowWriteFrom: [],
  downPolicy: 'extend-cache',
  enableDebug: false,
  debugConfig: {},
};

/** Operations on the whole agent process. */
export interface AgentControl extends ControlApi {
  /** Readiness of the agent, for `/readyz`. Without it, the API is ready as soon as it is started. */
  readiness?(): Readiness;
  /** The state of this node's components. */
  components?(): Promise<readonly ComponentStatus[]>;
  /** The file `acl-bootstrap-reset` of a node whose `data_dir` is with another program. */
  readonly bootstrapReset?: BootstrapReset | undefined;
}

export interface BootstrapReset {
  /** Returns '' if there is no such file. */
  read(): Promise<string>;
  remove(): Promise<void>;
}
