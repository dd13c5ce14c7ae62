import type { AgentConfig, ListenAddress } from '@tribune/config';
import {
  accessOptions,
  accessSpecs,
  LOG_LEVELS,
  logJsonSpec,
  optionsJsonSpec,
  tlsSettingsOf,
  tlsSpecs,
  withOptionsJson,
  type AccessOptions,
  type LogLevel,
  type OptionSpec,
} from '@tribune/platform';
import { catalogApiDefaults, type CatalogApiOptions } from '@tribune/catalog-api';
import { refuse, splitAddress, type Program } from './program';

/** Flags of the front end; also as `TRIBUNE_<NAME>` in the environment. */
export const commandLineSpecs = {
  node: { help: 'name of the node that sessions belong to by default' },
  'node-id': { help: 'UUID of the node', default: '' },
  server: { help: 'true: this agent is a server', default: 'false' },
  datacenter: { help: 'datacenter name', default: 'dc1' },
  'state-address': { help: 'host:port,host:port of the servers', format: 'addresses' },
  'membership-address': { help: 'host:port of the gossip service', format: 'address' },
  'agent-address': { help: 'host:port of the health runner', format: 'address' },
  'control-address': {
    help: 'host:port of the agent that handles reload and leave; empty: none',
    default: '',
  },
  'dns-gateway-address': { help: 'host:port of the DNS gateway, for DNS queries by gRPC; empty: none', default: '' },
  'xds-address': { help: 'host:port of what configures Envoy proxies (xds); empty: nothing does', default: '' },
  'http-address': {
    help: 'host:port of the HTTP API; several by comma, unix:/path for a socket',
    default: '127.0.0.1:8500',
  },
  'https-address': { help: 'the same for HTTPS, with the certificate of --tls-cert-file; empty: none', default: '' },
  'https-verify-incoming': { help: 'false: its clients need no certificate', default: 'true' },
  'grpc-address': { help: 'host:port of the public gRPC API', default: '127.0.0.1:8502' },
  'agents-address': { help: 'host:port for raft-core, which other agents ask through it; empty: none', default: '' },
  'admin-address': { help: 'host:port of /healthz, /readyz and /metrics', default: '127.0.0.1:8503' },
  view: { help: 'all: replicate the whole state; on-demand: only topics that are read', default: 'all' },
  'http-max-conns-per-client': { help: 'connections of one client address; 0: no limit', default: '200' },
  pretty: { help: 'true: indent every JSON answer', default: 'false' },
  'log-level': { help: LOG_LEVELS.join(', '), default: 'info' },
  'log-json': logJsonSpec,
  ...tlsSpecs,
  ...accessSpecs,
  'default-token': { help: 'access token of requests without one', default: '', isSecret: true },
  'dns-token': { help: 'access token of DNS queries, for explanations', default: '', isSecret: true },
  'recovery-token': { help: 'access token for this agent, also without a leader', default: '', isSecret: true },
  'replication-token': { help: 'access token for other datacenters', default: '', isSecret: true },
  'agent-token': { help: 'access token of what this service itself writes', default: '', isSecret: true },
  options: optionsJsonSpec,
} satisfies Record<string, OptionSpec>;

export type Flags = Record<keyof typeof commandLineSpecs, string>;

export const program: Program<keyof Flags> = {
  specs: commandLineSpecs,
  translate(flags) {
    const line = readCommandLine(flags);
    return {
      admin: line.admin,
      neighbours: {
        ...{ gossip: flags['membership-address'], 'raft-core': line.servers.join() },
        ...{ 'health-runner': flags['agent-address'], 'dns-gateway': flags['dns-gateway-address'] },
      },
      token: line.access?.serviceSecret,
      program: {
        options: { 'catalog-api': line.api },
        ...{ listensAt: flags['agents-address'], proxiesAt: flags['xds-address'], controlAt: flags['control-address'] },
        readsOnDemand: line.topics === 'on-demand',
      },
      settings: (defaults) => ({
        ...nodeOf(line.api, defaults),
        ...listenersOf(flags, line.api, defaults),
        accessControl: accessControlOf(flags, line, defaults),
      }),
    };
  },
  started: ({ http, grpc, admin }) => ['front end started', { httpPort: http, grpcPort: grpc, adminPort: admin }],
};

const nodeOf = (api: CatalogApiOptions, { keys }: AgentConfig): Partial<AgentConfig> => ({
  mode: api.server ? 'server' : 'client',
  nodeName: api.nodeName,
  segment: api.segment ?? '',
  ...{ datacenter: api.datacenter, primaryDatacenter: api.primaryDatacenter ?? api.datacenter },
  keys: {
    ...keys,
    domain: api.dnsDomains[0] ?? 'consul',
    performance: { ...keys.performance, rpc_hold_timeout: api.leaderHoldMs },
    limits: { ...keys.limits, grpc_max_conns_per_client: api.grpcConnectionsPerClientMax ?? 0 },
  },
});

function listenersOf(flags: Flags, api: CatalogApiOptions, defaults: AgentConfig): Partial<AgentConfig> {
  const { https, grpc } = api.secure ?? {};
  const own = flags['grpc-address'];
  return {
    ...{ http: api.http, https: https?.addresses ?? [], grpcTls: grpc?.addresses ?? [] },
    grpc: [own.startsWith('unix:') ? { path: own.slice('unix:'.length) } : splitAddress(own)],
    tls: { ...defaults.tls, ...(https && { https: https.tls }), ...(grpc && { grpc: grpc.tls }) },
    grpcKeepalive: api.grpcKeepalive,
  };
}

const accessControlOf = (flags: Flags, { access }: CommandLine, { accessControl }: AgentConfig) => ({
  ...{ ...accessControl, ...access, isEnabled: access !== undefined },
  tokens: {
    ...accessControl.tokens,
    ...{ default: flags['default-token'], agent: flags['agent-token'], dns: flags['dns-token'] },
    ...{ replication: flags['replication-token'], agent_recovery: flags['recovery-token'] },
  },
});

export interface CommandLine {
  readonly api: CatalogApiOptions;
  readonly servers: readonly string[];
  readonly admin: { readonly host: string; readonly port: number };
  readonly topics: 'all' | 'on-demand';
  readonly access: AccessOptions | undefined;
  readonly logLevel: LogLevel;
}

function httpsOf(flags: Flags, addresses: readonly ListenAddress[], isVerified: boolean) {
  const tls = tlsSettingsOf(flags);
  return { addresses, tls: { ...tls, verifyIncoming: tls.verifyIncoming && isVerified } };
}

/** Throws with all problems at once. */
export function readCommandLine(flags: Flags): CommandLine {
  const problems: string[] = [];
  const oneOf = <T extends string>(name: keyof Flags, allowed: readonly T[]): T => {
    const value = flags[name] as T;
    if (!allowed.includes(value)) problems.push(`--${name}: ${value} is none of ${allowed.join(', ')}`);
    return value;
  };
  const address = (name: keyof Flags, text: string): { host: string; port: number } => {
    const match = /^(.+):([0-9]{1,5})$/.exec(text);
    if (!match || Number(match[2]) > 65_535) problems.push(`--${name}: ${text} is not host:port`);
    return { host: match?.[1]?.replace(/^\[|\]$/g, '') ?? '', port: Number(match?.[2] ?? 0) };
  };
  const listed = (name: keyof Flags): string[] => flags[name].split(',').map((part) => part.trim());
  const listeners = (name: 'http-address' | 'https-address'): readonly ListenAddress[] =>
    listed(name).map((text) => (text.startsWith('unix:') ? { path: text.slice('unix:'.length) } : address(name, text)));
  const http = listeners('http-address');
  const verifiesHttps = oneOf('https-verify-incoming', ['true', 'false']) === 'true';
  const connections = Number(flags['http-max-conns-per-client']);
  if (!Number.isSafeInteger(connections) || connections < 0) {
    problems.push(`--http-max-conns-per-client: ${flags['http-max-conns-per-client']} is not a non-negative integer`);
  }
  const api: CatalogApiOptions = {
    ...catalogApiDefaults,
    limits: { ...catalogApiDefaults.limits, httpMaxConnsPerClient: connections },
    http,
    ...(flags['https-address'] !== '' && {
      secure: { https: httpsOf(flags, listeners('https-address'), verifiesHttps) },
    }),
    nodeName: flags.node,
    nodeId: flags['node-id'],
    datacenter: flags.datacenter,
    server: oneOf('server', ['true', 'false']) === 'true',
    dev: oneOf('pretty', ['true', 'false']) === 'true',
  };
  const line: CommandLine = {
    api: withOptionsJson(api, flags.options),
    servers: listed('state-address'),
    admin: address('admin-address', flags['admin-address']),
    topics: oneOf('view', ['all', 'on-demand']),
    access: accessOptions(flags),
    logLevel: oneOf('log-level', LOG_LEVELS),
  };
  if (line.access && line.topics !== 'all') problems.push('--view must be all with access control');
  refuse(problems);
  return line;
}
