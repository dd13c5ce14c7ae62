import { LOG_LEVELS, type OptionSpec, listOf, type FlagReader } from '@tribune/platform';
import { parseGoDuration } from '@tribune/http-api';
import { parseLocality } from '@tribune/model';
import { dnsGatewayDefaults, type DnsGatewayOptions } from '@tribune/dns-gateway';
import { commonSpecs, type Program } from './program';

const dnsSettingsDefaults = dnsGatewayDefaults.settings;

/** The names are those of Consul's `dns_config`. */
const specs = {
  'catalog-address': { help: 'host:port of the public gRPC API', default: '127.0.0.1:8502', format: 'address' },
  'dns-address': {
    help: 'host:port to listen at, UDP and TCP; several hosts by comma, one port; empty: none',
    default: '127.0.0.1:8600',
  },
  'grpc-address': { help: 'host:port for DNS queries by gRPC; empty: none', default: '' },
  ...commonSpecs(8601),
  domain: { help: 'the domain served', default: dnsGatewayDefaults.domain },
  'alt-domain': { help: 'a second domain', default: '' },
  datacenter: { help: 'name of our datacenter', default: dnsGatewayDefaults.datacenter },
  'catalog-scope': {
    help: 'full: all names in memory; on-demand: only what is asked for',
    default: dnsGatewayDefaults.catalogScope,
  },
  'node-ttl': { help: 'TTL of answers about nodes, like 10s', default: '0s' },
  'service-ttl': { help: 'TTLs of services, like web=10s,api*=5s,*=1s', default: '' },
  'only-passing': { help: 'leave out instances in state warning', default: 'false' },
  'enable-truncate': { help: 'set TC when answers are left out', default: 'false' },
  'udp-answer-limit': { help: 'answers over UDP in 512 bytes', default: String(dnsSettingsDefaults.udpAnswerLimit) },
  'a-record-limit': { help: 'A, AAAA and ANY records of a service; 0: no limit', default: '0' },
  'order-by-weight': { help: 'order A and AAAA records by the weights of instances', default: 'false' },
  'disable-compression': { help: 'write every name in full', default: 'false' },
  'translate-wan-addrs': { help: 'WAN addresses for names of other datacenters', default: 'false' },
  'enable-additional-node-meta-txt': { help: 'TXT records of node metadata beside answers', default: 'true' },
  recursors: { help: 'servers for other names, host[:port] by comma', default: '' },
  'recursor-strategy': { help: 'sequential or random', default: dnsSettingsDefaults.recursorStrategy },
  'recursor-timeout': { help: 'timeout of one recursor', default: '2s' },
  'soa-refresh': { help: 'seconds', default: String(dnsSettingsDefaults.soa.refresh) },
  'soa-retry': { help: 'seconds', default: String(dnsSettingsDefaults.soa.retry) },
  'soa-expire': { help: 'seconds', default: String(dnsSettingsDefaults.soa.expire) },
  'soa-min-ttl': { help: 'seconds a "no" may be kept', default: String(dnsSettingsDefaults.soa.minTtl) },
  locality: { help: 'instances of this <region>/<zone> first; empty: in random order', default: '' },
  'dns-token': { help: 'access token for all queries', default: '', isSecret: true },
} satisfies Record<string, OptionSpec>;

export const program: Program<keyof typeof specs> = {
  specs,
  translate(read) {
    read.oneOf('log-level', LOG_LEVELS);
    const { flags } = read;
    return {
      options: { 'dns-gateway': gatewayOptionsOf(read) },
      neighbours: { 'catalog-api': flags['catalog-address'] },
      listensAt: flags['grpc-address'],
      settings: ({ accessControl }) => ({
        accessControl: { ...accessControl, tokens: { ...accessControl.tokens, dns: flags['dns-token'] } },
      }),
    };
  },
  started: ({ dns, admin }, { pieces }) => [
    'dns-gateway is up',
    { dnsPort: dns, adminPort: admin, catalog: pieces.addresses['catalog-api'] },
  ],
};

/** The gateway checks the ranges itself. */
function gatewayOptionsOf(read: FlagReader<keyof typeof specs>): DnsGatewayOptions {
  const { flags } = read;
  const seconds = (name: keyof typeof specs, text = flags[name]): number => {
    const nanoseconds = parseGoDuration(text) ?? -1;
    return nanoseconds >= 0 ? nanoseconds / 1e9 : read.refuse(name, 'a duration like 10s', 0, text);
  };
  const ttls = Object.entries(read.pairs('service-ttl'));
  const dns = flags['dns-address'] === '' ? { host: '', port: 0 } : read.address('dns-address');
  const soa = {
    refresh: read.number('soa-refresh'),
    retry: read.number('soa-retry'),
    expire: read.number('soa-expire'),
    minTtl: read.number('soa-min-ttl'),
  };
  return {
    ...dnsGatewayDefaults,
    domain: flags.domain,
    altDomain: flags['alt-domain'],
    addresses: listOf(dns.host),
    port: dns.port,
    datacenter: flags.datacenter,
    catalogScope: read.oneOf('catalog-scope', ['full', 'on-demand']),
    settings: {
      nodeTtl: Math.floor(seconds('node-ttl')),
      serviceTtl: Object.fromEntries(ttls.map(([name, ttl]) => [name, Math.floor(seconds('service-ttl', ttl))])),
      onlyPassing: read.boolean('only-passing'),
      enableTruncate: read.boolean('enable-truncate'),
      udpAnswerLimit: read.number('udp-answer-limit'),
      aRecordLimit: read.number('a-record-limit'),
      orderByWeight: read.boolean('order-by-weight'),
      disableCompression: read.boolean('disable-compression'),
      translateWanAddrs: read.boolean('translate-wan-addrs'),
      enableAdditionalNodeMetaTxt: read.boolean('enable-additional-node-meta-txt'),
      recursors: listOf(flags.recursors),
      recursorStrategy: read.oneOf('recursor-strategy', ['sequential', 'random']),
      recursorTimeoutMs: seconds('recursor-timeout') * 1000,
      soa,
      locality: parseLocality(flags.locality),
    },
  };
}
