import type { Locality } from '@tribune/model';
import { withinHeap } from '@tribune/platform';
import { localName } from '@tribune/tenancy';
import { CACHED_ANSWERS, CACHED_RECORDS, RECORD_BYTES } from './cache/answer-cache';

/** Values of the SOA record, in seconds. `minTtl` is the TTL of negative answers (RFC 2308). */
export interface SoaSettings {
  readonly refresh: number;
  readonly retry: number;
  readonly expire: number;
  readonly minTtl: number;
}

/** Consul's `dns_config`. Can change while the gateway runs. */
export interface DnsSettings {
  /** TTL of answers about nodes. Seconds. */
  readonly nodeTtl: number;
  /** TTL by service name, in seconds; `web*` is a prefix, `*` matches all. The exact name is used first, then the longest prefix. */
  readonly serviceTtl: Readonly<Record<string, number>>;
  /** How long after a leader was last heard the data may be used. With 0, each query needs the leader. @default no limit */
  readonly staleMsMax?: number | undefined;
  /** Also excludes instances with the status `warning`; those with `critical` are always excluded. */
  readonly onlyPassing: boolean;
  /** Sets TC when answers were left out. If it is undefined, only SRV responses that are cut for their size get it. */
  readonly enableTruncate: boolean | undefined;
  /** Answer records over UDP in 512 bytes; at most 8. */
  readonly udpAnswerLimit: number;
  /** A, AAAA and ANY records of a service over UDP and TCP; 0: no limit. */
  readonly aRecordLimit: number;
  /** An address comes first in proportion to the weight of its instances, instead of as often as any other. */
  readonly orderByWeight: boolean;
  readonly disableCompression: boolean;
  /** Nodes and instances of other datacenters are answered with their WAN addresses. */
  readonly translateWanAddrs: boolean;
  /** TXT records with a node's metadata in the additional section. */
  readonly enableAdditionalNodeMetaTxt: boolean;
  /** `host[:port]` of the servers for names outside the served domains. Without any, such names are REFUSED. */
  readonly recursors: readonly string[];
  /** In the order given, or a random one. */
  readonly recursorStrategy: 'sequential' | 'random';
  /** Timeout of a recursor before the next one is tried. */
  readonly recursorTimeoutMs: number;
  readonly soa: SoaSettings;
  /** With tenants, the label after `web.service` names a namespace instead of a datacenter. @default false */
  readonly preferNamespace?: boolean;
  /** Instances near this place come first; null: in random order. */
  readonly locality: Locality | null;
}

export interface DnsGatewayOptions {
  /** The domain served, without final dot. */
  readonly domain: string;
  /** A second domain; answers use the domain of the question. '' for none. */
  readonly altDomain: string;
  /** Hosts to listen at, UDP and TCP. None: only other parts of the agent ask. */
  readonly addresses: readonly string[];
  /** 0 lets the system choose; see `DnsGateway.port`. */
  readonly port: number;
  /** Other processes of this agent listen at the same addresses and port. @default none */
  readonly sharesPort?: boolean;
  readonly datacenter: string;
  /** The partition of names that say none, which is that of the agent. @default 'default' */
  readonly partition?: string;
  /**
   * `full`: all names and nodes in memory; for servers and separate gateway processes. `on-demand`: only what is requested; for
   * client agents.
   */
  readonly catalogScope: 'full' | 'on-demand';
  readonly settings: DnsSettings;
  readonly bounds: DnsBounds;
}

/** Limits of queues and tables, and what happens at each. */
export interface DnsBounds {
  /** How long a query waits for a first snapshot before SERVFAIL. Below the 5 s after which stub resolvers give up. */
  readonly snapshotWaitMs: number;
  /**
   * How long another datacenter may take to answer, and how long its data is used after the connection to it was lost. Then
   * queries for it get SERVFAIL at once.
   */
  readonly datacenterWaitMs: number;
  /** Queries that wait for a snapshot or a recursor; more get SERVFAIL. */
  readonly waitingMax: number;
  /** Watched services and nodes; above it, the least recently used one is closed. */
  readonly watchesMax: number;
  /** A watch that no query used in this time is closed. */
  readonly watchIdleMs: number;
  /** Cached answers; above it, the oldest is dropped. */
  readonly cachedAnswersMax: number;
  /** Records in all cached answers together. An answer with more is not cached. */
  readonly cachedRecordsMax: number;
  /** Addresses with a UDP socket of their own, if the gateway listens at all of the machine. */
  readonly udpSocketsMax: number;
  /** Open TCP connections; above it, the one that was idle for longest is closed. */
  readonly tcpConnectionsMax: number;
  /** TCP connections from one source address. */
  readonly tcpConnectionsPerSourceMax: number;
  /** An idle TCP connection is closed after this time (RFC 7766 §6.2.3 recommends "a few seconds"). */
  readonly tcpIdleMs: number;
  /** A TCP message must be complete this long after its first byte: stops clients that send very slowly. */
  readonly tcpMessageMs: number;
  /** Queries of one TCP connection that are being answered; reading pauses until one is done. */
  readonly tcpPipelineMax: number;
}

export const dnsSettingsDefaults: DnsSettings = {
  nodeTtl: 0,
  serviceTtl: {},
  onlyPassing: false,
  enableTruncate: undefined,
  udpAnswerLimit: 3,
  aRecordLimit: 0,
  orderByWeight: false,
  disableCompression: false,
  translateWanAddrs: false,
  enableAdditionalNodeMetaTxt: true,
  recursors: [],
  recursorStrategy: 'sequential',
  recursorTimeoutMs: 2000,
  soa: { refresh: 3600, retry: 600, expire: 86_400, minTtl: 0 },
  locality: null,
};

export const dnsBoundsDefaults: DnsBounds = {
  snapshotWaitMs: 3000,
  datacenterWaitMs: 2000,
  waitingMax: 4096,
  watchesMax: 8192,
  watchIdleMs: 10 * 60_000,
  cachedAnswersMax: CACHED_ANSWERS.value,
  cachedRecordsMax: Math.floor(withinHeap(CACHED_RECORDS.value * RECORD_BYTES, 1 / 8) / RECORD_BYTES),
  udpSocketsMax: 256,
  tcpConnectionsMax: 512,
  tcpConnectionsPerSourceMax: 128,
  tcpIdleMs: 10_000,
  tcpMessageMs: 2000,
  tcpPipelineMax: 64,
};

export const dnsGatewayDefaults: DnsGatewayOptions = {
  domain: 'consul',
  altDomain: '',
  addresses: ['127.0.0.1'],
  port: 8600,
  datacenter: 'dc1',
  catalogScope: 'full',
  settings: dnsSettingsDefaults,
  bounds: dnsBoundsDefaults,
};

/** The TTL of a service's answers: its exact name, else the longest prefix with `*`, else 0. */
export function serviceTtl(settings: DnsSettings, service: string): number {
  const name = localName(service).toLowerCase();
  let best = -1;
  let ttl = 0;
  for (const [pattern, seconds] of Object.entries(settings.serviceTtl)) {
    const key = pattern.toLowerCase();
    if (key === name) return seconds;
    const prefix = key.endsWith('*') ? key.slice(0, -1) : undefined;
    if (prefix === undefined || prefix.length <= best || !name.startsWith(prefix)) continue;
    best = prefix.length;
    ttl = seconds;
  }
  return ttl;
}
