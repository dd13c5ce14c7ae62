import { parseGoDuration } from '@tribune/http-api';
import { LOG_LEVELS, logJsonSpec, tlsSpecs, type LogLevel, type OptionSpec } from '@tribune/platform';
import { parseLocality } from '@tribune/model';
import { dnsGatewayDefaults, type DnsGatewayOptions } from '@tribune/dns-gateway';
import { listOf, refuse, type Program } from './program';

const dnsSettingsDefaults = dnsGatewayDefaults.settings;

/** Flags of the gateway alone; each also `TRIBUNE_…` in the environment. The names are those of Consul's `dns_config`. */
export const commandLineSpecs = {
  'catalog-address': { help: 'host:port of the public gRPC API', default: '127.0.0.1:8502', format: 'address' },
  'dns-address': {
    help: 'host:port to listen at, UDP and TCP; several hosts by comma, one port; empty: none',
    default: '127.0.0.1:8600',
  },
  'grpc-address': { help: 'host:port for DNS queries by gRPC; empty: none', default: '' },
  'admin-address': { help: 'host:port of /healthz, /readyz and /metrics', default: '127.0.0.1:8601' },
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
  'log-level': { help: LOG_LEVELS.join(', ') + '; debug logs queries', default: 'info' },
  'log-json': logJsonSpec,
  ...tlsSpecs,
  'dns-token': { help: 'access token for all queries', default: '', isSecret: true },
} satisfies Record<string, OptionSpec>;

export type Flags = Record<keyof typeof commandLineSpecs, string>;

export const program: Program<keyof Flags> = {
  specs: commandLineSpecs,
  translate(flags) {
    const { gateway, admin, catalogAddress } = readCommandLine(flags);
    return {
      admin,
      neighbours: { 'catalog-api': catalogAddress },
      program: { options: { 'dns-gateway': gateway }, listensAt: flags['grpc-address'] },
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

export interface CommandLine {
  readonly gateway: DnsGatewayOptions;
  readonly admin: { readonly host: string; readonly port: number };
  readonly catalogAddress: string;
  readonly logLevel: LogLevel;
}

/** All problems at once. The gateway checks the ranges itself. */
export function readCommandLine(flags: Flags): CommandLine {
  const read = new FlagReader(flags);
  const dns = flags['dns-address'] === '' ? { host: '', port: 0 } : read.address('dns-address');
  const soa = {
    refresh: read.number('soa-refresh'),
    retry: read.number('soa-retry'),
    expire: read.number('soa-expire'),
    minTtl: read.number('soa-min-ttl'),
  };
  const gateway: DnsGatewayOptions = {
    ...dnsGatewayDefaults,
    domain: flags.domain,
    altDomain: flags['alt-domain'],
    addresses: listOf(dns.host),
    port: dns.port,
    datacenter: flags.datacenter,
    catalogScope: read.oneOf('catalog-scope', ['full', 'on-demand']),
    settings: {
      nodeTtl: Math.floor(read.seconds('node-ttl', flags['node-ttl'])),
      serviceTtl: read.serviceTtl('service-ttl'),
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
      recursorTimeoutMs: read.seconds('recursor-timeout', flags['recursor-timeout']) * 1000,
      soa,
      locality: parseLocality(flags.locality),
    },
  };
  const admin = read.address('admin-address');
  const logLevel = read.oneOf('log-level', LOG_LEVELS);
  refuse(read.problems);
  return { gateway, admin, catalogAddress: flags['catalog-address'], logLevel };
}

/** Reads values and collects the problems. */
class FlagReader {
  readonly problems: string[] = [];

  constructor(private readonly flags: Flags) {}

  number(name: keyof Flags): number {
    const text = this.flags[name];
    if (/^\d+$/.test(text)) return Number(text);
    return this.refuse(name, text, 'a whole number', 0);
  }

  boolean(name: keyof Flags): boolean {
    return this.oneOf(name, ['true', 'false']) === 'true';
  }

  oneOf<T extends string>(name: keyof Flags, choices: readonly T[]): T {
    const text = this.flags[name];
    return (
      choices.find((choice) => choice === text) ?? this.refuse(name, text, `one of ${choices.join(', ')}`, choices[0]!)
    );
  }

  seconds(name: keyof Flags, text: string): number {
    const nanoseconds = parseGoDuration(text);
    if (nanoseconds !== undefined && nanoseconds >= 0) return nanoseconds / 1e9;
    return this.refuse(name, text, 'a duration like 10s', 0);
  }

  serviceTtl(name: keyof Flags): Record<string, number> {
    const pairs = listOf(this.flags[name]).map((pair): [string, number] => {
      const [service = '', ttl = ''] = pair.split('=');
      return [service, Math.floor(this.seconds(name, ttl))];
    });
    return Object.fromEntries(pairs);
  }

  address(name: keyof Flags): { host: string; port: number } {
    const text = this.flags[name];
    const match = /^(?:\[([^\]]+)\]|(.+)):(\d{1,5})$/.exec(text);
    if (!match) return this.refuse(name, text, 'host:port', { host: '', port: 0 });
    return { host: match[1] ?? match[2]!, port: Number(match[3]) };
  }

  private refuse<T>(name: keyof Flags, text: string, rule: string, instead: T): T {
    this.problems.push(`--${name}: ${JSON.stringify(text)} is not ${rule}`);
    return instead;
  }
}
