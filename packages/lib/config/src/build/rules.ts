import { isIP } from 'node:net';
import { nodeIdProblem, nodeMetadataProblem } from '@tribune/model';
import type { AgentConfig, HostPort, ListenAddress } from '../agent-config';
import type { DecodedAgent } from '../schema/agent-fields';
import { SYSLOG_FACILITIES } from '../schema/identity';
import type { Report } from './addresses';
import { keepsState } from '../plan/layout';
import { checkSystem } from './system-rules';

/** Checks that involve several keys, or more than the type of a value. */
export function checkRules(given: DecodedAgent, isDev: boolean, report: Report): void {
  checkServer(given, isDev, report);
  checkClusterPorts(given, report);
  checkPortRanges(given, report);
  if (given.data_dir === '' && !isDev && keepsState(given)) report('data_dir', 'cannot be empty');
  const idProblem = given.node_id === '' ? undefined : nodeIdProblem(given.node_id);
  if (idProblem !== undefined) report('node_id', `${idProblem}, got ${JSON.stringify(given.node_id)}`);
  const metaProblem = nodeMetadataProblem(given.node_meta);
  if (metaProblem !== undefined) report('node_meta', metaProblem);
  if (given.locality.zone !== '' && given.locality.region === '')
    report('locality', 'zone cannot be set without region');
  if (given.dns_config.prefer_locality && given.locality.region === '')
    report('dns_config.prefer_locality', 'needs locality');
  checkDomains(given, report);
  checkSystem(given, report);
  const hasApi = given.ports.http > 0 || given.ports.https > 0;
  if (given.watches.length > 0 && !hasApi) report('watches', 'need the HTTP API, which ports.http = -1 switches off');
  if (!given.disable_remote_exec && !hasApi)
    report('disable_remote_exec', 'remote execution needs the HTTP API, which ports.http = -1 switches off');
  if (given.enable_syslog && !SYSLOG_FACILITIES.includes(given.syslog_facility.toLowerCase()))
    report('syslog_facility', `must be one of ${SYSLOG_FACILITIES.join(', ')}`);
  for (const key of ['default_query_time', 'max_query_time'] as const)
    if (given[key] <= 0) report(key, 'must be more than 0');
}

function checkServer(given: DecodedAgent, isDev: boolean, report: Report): void {
  const expect = given.bootstrap_expect;
  // One server is what a development agent is.
  if (expect > 1 && isDev) report('bootstrap_expect', "'bootstrap_expect > 0' not allowed in dev mode");
  if (expect > 0 && !given.server) report('bootstrap_expect', "'bootstrap_expect > 0' requires 'server = true'");
  if (given.bootstrap && !given.server) report('bootstrap', "'bootstrap = true' requires 'server = true'");
  if (expect > 1 && given.bootstrap)
    report('bootstrap', "'bootstrap_expect > 0' and 'bootstrap = true' are mutually exclusive");
  if (given.server && given.ports.server === -1) report('ports.server', 'cannot be -1 on a server');
  if (given.server && given.advertise_reconnect_timeout > 0)
    report('advertise_reconnect_timeout', 'can only be used on a client');
  if (given.ports.serf_lan === -1) report('ports.serf_lan', 'cannot be -1');
}

function checkDomains(given: DecodedAgent, report: Report): void {
  const isDomain = (text: string): boolean =>
    /^([A-Za-z0-9_]([A-Za-z0-9_-]{0,61}[A-Za-z0-9_])?\.?)+$/.test(text) && text.length < 254;
  for (const key of ['domain', 'alt_domain'] as const) {
    if (given[key] !== '' && !isDomain(given[key]))
      report(key, `expected a domain name, got ${JSON.stringify(given[key])}`);
  }
  if (given.domain === '') report('domain', 'cannot be empty');
  const datacenter = given.datacenter.toLowerCase();
  // These words have a meaning in the names that DNS answers.
  const reserved = ['service', 'connect', 'node', 'query', 'addr', datacenter];
  if (reserved.some((word) => given.alt_domain.startsWith(`${word}.`)))
    report('alt_domain', `cannot start with {service,connect,node,query,addr,${datacenter}}`);
}

/** Without Unix sockets, these settings are not read, and Consul accepts any value. */
export function checkSocketRights({ unix_sockets: rights }: DecodedAgent, config: AgentConfig, report: Report): void {
  if (![...config.http, ...config.https, ...config.grpc].some((address) => 'path' in address)) return;
  if (!/^[0-7]{0,4}$/.test(rights.mode))
    report('unix_sockets.mode', `expected an octal file mode, got ${JSON.stringify(rights.mode)}`);
  if (!/^\d*$/.test(rights.group))
    report('unix_sockets.group', `expected a numeric id, got ${JSON.stringify(rights.group)}`);
}

/** Two listeners of the same protocol on one address and port: the second could never open. */
export function checkListeners(config: AgentConfig, report: Report): void {
  const tcp: [string, ListenAddress][] = [
    ...config.http.map((one): [string, ListenAddress] => ['ports.http', one]),
    ...config.https.map((one): [string, ListenAddress] => ['ports.https', one]),
    ...config.grpc.map((one): [string, ListenAddress] => ['ports.grpc', one]),
    ...config.grpcTls.map((one): [string, ListenAddress] => ['ports.grpc_tls', one]),
    ...config.dns.map((one): [string, ListenAddress] => ['ports.dns', one]),
    ['ports.serf_lan', config.serfLan],
    ...(config.serfWan ? [['ports.serf_wan', config.serfWan] satisfies [string, HostPort]] : []),
    ...config.segments.map(({ name, bind }): [string, HostPort] => [`segments[${name}].port`, bind]),
    ...(config.mode === 'server' ? [['ports.server', config.serverRpc] satisfies [string, HostPort]] : []),
  ];
  const seen: [string, ListenAddress][] = [];
  for (const [key, address] of tcp) {
    const before = seen.find(([other, taken]) => other !== key && isSame(address, taken));
    if (before) report(key, `${printed(address)} is already used by ${before[0]}`);
    seen.push([key, address]);
  }
}

function isSame(a: ListenAddress, b: ListenAddress): boolean {
  if ('path' in a || 'path' in b) return 'path' in a && 'path' in b && a.path === b.path;
  const wild = [a.host, b.host].some((host) => host === '0.0.0.0' || host === '::');
  return a.port > 0 && a.port === b.port && (a.host === b.host || (wild && isIP(a.host) === isIP(b.host)));
}

const printed = (address: ListenAddress): string =>
  'path' in address ? `unix://${address.path}` : `${address.host}:${address.port}`;

/** Servers and clients cannot do without these. */
function checkClusterPorts({ ports }: DecodedAgent, report: Report): void {
  for (const name of ['server', 'serf_lan'] as const)
    if (ports[name] === -1) report(`ports.${name}`, 'must be greater than zero');
}

function checkPortRanges({ ports }: DecodedAgent, report: Report): void {
  for (const name of ['proxy', 'sidecar', 'expose'] as const) {
    const [min, max] = [`${name}_min_port`, `${name}_max_port`] as const;
    if (ports[max] < ports[min]) report(`ports.${min}`, `must be less than ${max}. To disable, set both to zero.`);
  }
}
