import type { AgentConfig } from '@tribune/config';
import {
  accessOptions,
  accessSpecs,
  LOG_LEVELS,
  optionsJsonSpec,
  tlsSettingsOf,
  withOptionsJson,
  type OptionSpec,
  listOf,
  type FlagReader,
} from '@tribune/platform';
import { catalogApiDefaults, type CatalogApiOptions } from '@tribune/catalog-api';
import { commonSpecs, type Program } from './program';

const specs = {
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
  ...commonSpecs(8503),
  view: { help: 'all: replicate the whole state; on-demand: only topics that are read', default: 'all' },
  'http-max-conns-per-client': { help: 'connections of one client address; 0: no limit', default: '200' },
  pretty: { help: 'true: indent every JSON answer', default: 'false' },
  ...accessSpecs,
  'default-token': { help: 'access token of requests without one', default: '', isSecret: true },
  'dns-token': { help: 'access token of DNS queries, for explanations', default: '', isSecret: true },
  'recovery-token': { help: 'access token for this agent, also without a leader', default: '', isSecret: true },
  'replication-token': { help: 'access token for other datacenters', default: '', isSecret: true },
  'agent-token': { help: 'access token of what this service itself writes', default: '', isSecret: true },
  options: optionsJsonSpec,
} satisfies Record<string, OptionSpec>;

export const program: Program<keyof typeof specs> = {
  specs,
  translate(read) {
    read.oneOf('log-level', LOG_LEVELS);
    const { flags } = read;
    const [api, grpc, access] = [apiOptionsOf(read), read.listeners('grpc-address'), accessOptions(flags)];
    const readsOnDemand = read.oneOf('view', ['all', 'on-demand']) === 'on-demand';
    if (access && readsOnDemand) read.problems.push('--view must be all with access control');
    const tokens = {
      ...{ default: flags['default-token'], agent: flags['agent-token'], dns: flags['dns-token'] },
      ...{ replication: flags['replication-token'], agent_recovery: flags['recovery-token'] },
    };
    return {
      options: { 'catalog-api': api },
      neighbours: {
        ...{ gossip: flags['membership-address'], 'raft-core': listOf(flags['state-address']).join() },
        ...{ 'health-runner': flags['agent-address'], 'dns-gateway': flags['dns-gateway-address'] },
      },
      ...{ token: access?.serviceSecret, readsOnDemand },
      ...{ listensAt: flags['agents-address'], proxiesAt: flags['xds-address'], controlAt: flags['control-address'] },
      settings: ({ keys, tls, accessControl: acl }) => ({
        ...{ ...nodeOf(api, keys), ...listenersOf(api, tls), grpc },
        accessControl: { ...acl, ...access, isEnabled: access !== undefined, tokens: { ...acl.tokens, ...tokens } },
      }),
    };
  },
  started: ({ http, grpc, admin }) => ['front end started', { httpPort: http, grpcPort: grpc, adminPort: admin }],
};

const nodeOf = (api: CatalogApiOptions, keys: AgentConfig['keys']): Partial<AgentConfig> => ({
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

function listenersOf(api: CatalogApiOptions, tls: AgentConfig['tls']): Partial<AgentConfig> {
  const { https, grpc } = api.secure ?? {};
  return {
    ...{ http: api.http, https: https?.addresses ?? [], grpcTls: grpc?.addresses ?? [] },
    tls: { ...tls, ...(https && { https: https.tls }), ...(grpc && { grpc: grpc.tls }) },
    grpcKeepalive: api.grpcKeepalive,
  };
}

function apiOptionsOf(read: FlagReader<keyof typeof specs>): CatalogApiOptions {
  const { flags } = read;
  const given = tlsSettingsOf(flags);
  const tls = { ...given, verifyIncoming: read.boolean('https-verify-incoming') && given.verifyIncoming };
  const flagged: CatalogApiOptions = {
    ...catalogApiDefaults,
    http: read.listeners('http-address'),
    limits: { ...catalogApiDefaults.limits, httpMaxConnsPerClient: read.number('http-max-conns-per-client') },
    ...(flags['https-address'] !== '' && { secure: { https: { addresses: read.listeners('https-address'), tls } } }),
    nodeName: flags.node,
    nodeId: flags['node-id'],
    datacenter: flags.datacenter,
    server: read.boolean('server'),
    dev: read.boolean('pretty'),
  };
  return withOptionsJson(flagged, flags.options);
}
