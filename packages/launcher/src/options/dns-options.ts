import type { AgentConfig } from '@tribune/config';
import { dnsBoundsDefaults, type DnsGatewayOptions, type DnsSettings } from '@tribune/dns-gateway';
import { joinHostPort } from '@tribune/platform';
import type { DnsRules } from '@tribune/catalog-api';

const seconds = (ms: number): number => Math.floor(ms / 1000);
const withoutDot = (domain: string): string => domain.replace(/\.$/, '').toLowerCase();

export function dnsOptionsOf(config: AgentConfig): DnsGatewayOptions {
  return {
    domain: withoutDot(config.keys.domain),
    altDomain: withoutDot(config.keys.alt_domain),
    addresses: config.dns.map(({ host }) => host),
    port: config.dns[0]?.port ?? 0,
    sharesPort: config.pieces.worker.count > 1,
    datacenter: config.datacenter,
    partition: config.partition,
    // A client agent must not hold the whole catalog for DNS alone.
    catalogScope: config.mode === 'server' && config.dns.length > 0 ? 'full' : 'on-demand',
    settings: dnsSettingsOf(config),
    bounds: dnsBoundsDefaults,
  };
}

/** What explanations of answers need to know; undefined without a DNS server. */
export function dnsRulesOf(config: AgentConfig): Omit<DnsRules, 'token'> | undefined {
  if (config.dns.length === 0) return undefined;
  const { onlyPassing, aRecordLimit, udpAnswerLimit, locality } = dnsSettingsOf(config);
  return { onlyPassing, aRecordLimit, udpAnswerLimit, locality: locality ?? undefined };
}

/** Consul's default of ten years means no limit. */
const ANY_AGE_MS = 87_600 * 3_600_000;

function staleMsMaxOf({ allow_stale, max_stale }: AgentConfig['keys']['dns_config']): number | undefined {
  if (!allow_stale) return 0;
  return max_stale < ANY_AGE_MS ? max_stale : undefined;
}

/** What a reload may change. */
export function dnsSettingsOf(config: AgentConfig): DnsSettings {
  const { dnsServiceTtlMs, dnsRecursors } = config;
  const dnsConfig = config.keys.dns_config;
  return {
    nodeTtl: seconds(dnsConfig.node_ttl),
    serviceTtl: Object.fromEntries(Object.entries(dnsServiceTtlMs).map(([name, ms]) => [name, seconds(ms)])),
    staleMsMax: staleMsMaxOf(dnsConfig),
    onlyPassing: dnsConfig.only_passing,
    enableTruncate: dnsConfig.enable_truncate,
    udpAnswerLimit: dnsConfig.udp_answer_limit,
    aRecordLimit: dnsConfig.a_record_limit,
    orderByWeight: dnsConfig.order_by_weight,
    disableCompression: dnsConfig.disable_compression,
    translateWanAddrs: config.keys.translate_wan_addrs,
    enableAdditionalNodeMetaTxt: dnsConfig.enable_additional_node_meta_txt,
    recursors: dnsRecursors.map(({ host, port }) => joinHostPort(host, port)),
    recursorStrategy: dnsConfig.recursor_strategy.toLowerCase() === 'random' ? 'random' : 'sequential',
    recursorTimeoutMs: dnsConfig.recursor_timeout,
    soa: {
      refresh: dnsConfig.soa.refresh,
      retry: dnsConfig.soa.retry,
      expire: dnsConfig.soa.expire,
      minTtl: dnsConfig.soa.min_ttl,
    },
    preferNamespace: dnsConfig.prefer_namespace,
    locality: (dnsConfig.prefer_locality && config.locality) || null,
  };
}
