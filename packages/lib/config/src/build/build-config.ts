import { isIP } from 'node:net';
import { hostname } from 'node:os';
import { nameProblem, PROFILES, type ProfileName } from '@tribune/gossip';
import { parseGoDuration } from '@tribune/http-api';
import { MESH_FAMILY_META } from '@tribune/model';
import type { LogLevel, TlsSettings } from '@tribune/platform';
import type { AgentConfig, HostPort, ListenAddress } from '../agent-config';
import type { DecodedAgent } from '../schema/agent-fields';
import { buildAccessControl } from './access-control';
import { buildAudit } from './audit';
import { AddressReader, isAny, parseHostPort, type Report } from './addresses';
import { authorityWarnings, readCertificateAuthority } from './certificate-authority';
import { readConfigEntries } from './config-entries';
import { buildEnrolment } from './enrolment';
import { definitionWarnings, lastOfEachId, readDefinitions } from './definitions';
import { systemInterfaces, type InterfaceAddress } from '../sockaddr/interfaces';
import { warningsOf } from './warnings';
import { readWatchPlan } from '../watch-plan';
import { checkListeners, checkRules, checkSocketRights } from './rules';
import { buildFeatureGates, featureGateWarnings } from './feature-gates';
import { buildGatewayFederation } from './gateway-federation';
import { buildVirtualNetwork } from './virtual-network';
import { buildKvReplication } from './kv-replication';
import { checkLayout, layoutWarnings } from '../plan/layout-rules';
import { planOf } from '../plan/plan-of';
import { processesOf } from '../plan/workers';
import { buildMetricsPush, buildTelemetry, telemetryWarnings } from './telemetry';
import { buildTls, tlsWarnings } from './tls';
import { buildSegments, checkSegmentTags } from './segments';
import { buildTenancy, tenancyWarnings } from './tenancy';
import { buildUi } from './ui';

/** Consul's default. A cluster with its own CA must start after any outage, and its successor would have another CA or ID. */
const REJOIN_AGE_MAX_MS = 168 * 3_600_000;

const RETRY_INTERVAL_MS_MIN = 1_000;
const HOST_NAME = /^(?![\d.]+$)[\w-]+(\.[\w-]+)*\.?$/;
const SEGMENT_META = 'consul-network-segment';
const RECONNECT_TIMEOUT_MS = 72 * 3_600_000;

/** Facts about the machine; tests use fixed ones. */
export interface Machine {
  readonly interfaces: () => readonly InterfaceAddress[];
  readonly hostName: () => string;
}

/** Lists the interfaces when an address needs them, and once at most. */
export function systemMachine(): Machine {
  let rows: readonly InterfaceAddress[] | undefined;
  return { interfaces: () => (rows ??= systemInterfaces()), hostName: hostname };
}

/** Resolves the decoded keys into the agent's configuration. Problems go to `report`. */
export function buildConfig(given: DecodedAgent, isDev: boolean, machine: Machine, report: Report): AgentConfig {
  checkRules(given, isDev, report);
  const reader = new AddressReader(machine.interfaces, report);
  const tls = buildTls(given, report);
  const addresses = buildAddresses(given, reader);
  const config: AgentConfig = {
    keys: given,
    mode: given.server ? 'server' : 'client',
    isDev,
    pieces: planOf(given, { processes: processesOf(given) }),
    ...buildIdentity(given, machine, report),
    tls,
    ...addresses,
    ...buildSegments(given, addresses, reader, report),
    ...buildTenancy(given, report),
    ...secureListeners(given, tls, reader, report),
    ...buildCluster(given, reader),
    certificateAuthority: readCertificateAuthority(given, report),
    defaultIntentionPolicy: (given.default_intention_policy.toLowerCase() ||
      undefined) as AgentConfig['defaultIntentionPolicy'],
    ...buildEnrolment(given, tls, reader, report),
    ...buildGatewayFederation(given, reader, report),
    ...buildVirtualNetwork(given, addresses.advertiseHost, report),
    configEntries: readConfigEntries(given.config_entries.bootstrap, report),
    featureGates: buildFeatureGates(given, report),
    accessControl: buildAccessControl(given),
    kvReplication: buildKvReplication(given, report),
    audit: buildAudit(given, report),
    grpcKeepalive: {
      timeMs: given.performance.grpc_keepalive_interval,
      timeoutMs: given.performance.grpc_keepalive_timeout,
    },
    telemetry: buildTelemetry(given.telemetry, machine.hostName()),
    metricsPush: buildMetricsPush(given.telemetry),
    ui: buildUi(given, isDev, report),
    ...buildDns(given, reader, report),
    ...buildChecks(given, report),
    log: buildLog(given),
    warnings: [],
  };
  checkListeners(config, report);
  checkLayout(config, report);
  checkSegmentTags(config, report);
  checkSocketRights(given, config, report);
  return {
    ...config,
    warnings: [
      ...warningsOf(given, config),
      ...telemetryWarnings(given.telemetry),
      ...tlsWarnings(given),
      ...authorityWarnings(given),
      ...featureGateWarnings(given),
      ...tenancyWarnings(given, config),
      ...layoutWarnings(config),
      ...definitionWarnings(given),
      ...reader.warnings,
    ],
  };
}

function buildIdentity(given: DecodedAgent, machine: Machine, report: Report) {
  const nodeName = given.node_name.trim() || machine.hostName();
  const problem = nameProblem(nodeName);
  if (problem !== undefined) report('node_name', `must be ${problem}, got ${JSON.stringify(nodeName)}`);
  return {
    nodeName,
    nodeId: given.node_id.toLowerCase(),
    // Consul's agents name their segment here, and queries can ask for it.
    nodeMeta: {
      ...given.node_meta,
      ...(given.segment !== '' && { [SEGMENT_META]: given.segment }),
      ...(given.connect.address_family !== '' && { [MESH_FAMILY_META]: given.connect.address_family }),
    },
    locality: given.locality.region === '' ? undefined : given.locality,
    datacenter: given.datacenter.toLowerCase(),
    primaryDatacenter: (given.primary_datacenter || given.datacenter).toLowerCase(),
  };
}

function buildAddresses(given: DecodedAgent, reader: AddressReader) {
  const { ports } = given;
  const bindHost = reader.bind(given.bind_addr);
  const tagged = familyAddresses(given, reader);
  const advertiseHost =
    reader.dialable('advertise_addr', given.advertise_addr) ||
    reader.advertised(bindHost, tagged.lan_ipv4 ?? tagged.lan_ipv6);
  const clientHosts = reader.words('client_addr', given.client_addr);
  const listen = (key: 'http' | 'grpc' | 'dns'): readonly ListenAddress[] =>
    listenersOf(given, reader, key, ports[key]);
  const serf = (key: 'serf_lan' | 'serf_wan'): HostPort => ({
    host: reader.ip(key, given[key]) || bindHost,
    port: ports[key],
  });
  return {
    bindHost,
    advertiseHost,
    advertiseWanHost: reader.dialable('advertise_addr_wan', given.advertise_addr_wan) || advertiseHost,
    clientHosts,
    taggedAddresses: { ...given.tagged_addresses, ...tagged },
    http: listen('http'),
    grpc: listen('grpc'),
    dns: listen('dns') as readonly HostPort[],
    serfLan: serf('serf_lan'),
    serfWan: given.server && ports.serf_wan !== -1 ? serf('serf_wan') : undefined,
    serverRpc: { host: bindHost, port: ports.server },
    unixSockets: {
      user: given.unix_sockets.user,
      groupId: given.unix_sockets.group === '' ? undefined : Number(given.unix_sockets.group),
      mode: given.unix_sockets.mode === '' ? undefined : Number.parseInt(given.unix_sockets.mode, 8),
    },
  };
}

/** `addresses.KEY`, or else `client_addr`. */
function listenersOf(
  given: DecodedAgent,
  reader: AddressReader,
  key: keyof DecodedAgent['addresses'],
  port: number,
): readonly ListenAddress[] {
  const own = reader.words(`addresses.${key}`, given.addresses[key]);
  if (own.length > 0) return reader.listeners(`addresses.${key}`, own, port, key !== 'dns');
  return reader.listeners('client_addr', reader.words('client_addr', given.client_addr), port, key !== 'dns');
}

/** Listeners with TLS, where there is a certificate for them. */
function secureListeners(
  given: DecodedAgent,
  { https, grpc }: AgentConfig['tls'],
  reader: AddressReader,
  report: Report,
) {
  const { https: httpsPort, grpc: grpcPort, grpc_tls: grpcTlsPort = given.server ? GRPC_TLS_PORT : -1 } = given.ports;
  const isUndecided = grpcPort > 0 && given.ports.grpc_tls === undefined;
  if (hasCertificate(grpc) && isUndecided) report('ports.grpc', PLAIN_GRPC);
  const listen = (key: 'https' | 'grpc_tls', settings: TlsSettings, port: number): readonly ListenAddress[] =>
    hasCertificate(settings) ? listenersOf(given, reader, key, port) : [];
  const withoutCertificate = [
    ...(httpsPort > 0 && !hasCertificate(https) ? ['ports.https: ignored, tls.https has no certificate'] : []),
    ...((given.ports.grpc_tls ?? -1) > 0 && !hasCertificate(grpc)
      ? ['ports.grpc_tls: ignored, tls.grpc has no certificate']
      : []),
  ];
  reader.warnings.push(...withoutCertificate);
  return { https: listen('https', https, httpsPort), grpcTls: listen('grpc_tls', grpc, grpcTlsPort) };
}

const GRPC_TLS_PORT = 8503;
/** As in Consul since 1.14. */
const PLAIN_GRPC =
  'the `ports.grpc` listener no longer supports TLS. Use `ports.grpc_tls` instead. This message is appearing because GRPC is configured to use TLS, but `ports.grpc_tls` is not defined';

const hasCertificate = ({ certFile, keyFile, takesIssued }: TlsSettings): boolean =>
  takesIssued || (certFile !== '' && keyFile !== '');

/** An agent can be reached by both versions of IP. */
function familyAddresses(given: DecodedAgent, reader: AddressReader): Readonly<Record<string, string>> {
  const keys = {
    lan_ipv4: 'advertise_addr_ipv4',
    lan_ipv6: 'advertise_addr_ipv6',
    wan_ipv4: 'advertise_addr_wan_ipv4',
    wan_ipv6: 'advertise_addr_wan_ipv6',
  } as const;
  const addresses = Object.entries(keys).map(([tag, key]) => [tag, reader.dialable(key, given[key])] as const);
  return Object.fromEntries(addresses.filter(([, address]) => address !== ''));
}

function buildCluster(given: DecodedAgent, reader: AddressReader) {
  const isReadReplica = given.server && (given.read_replica || given.non_voting_server);
  return {
    joinLan: {
      addresses: reader.list('retry_join', [...given.retry_join, ...given.start_join]),
      intervalMs: Math.max(given.retry_interval, RETRY_INTERVAL_MS_MIN),
      attemptsMax: given.retry_max,
    },
    joinWan: {
      addresses: reader.list('retry_join_wan', [...given.retry_join_wan, ...given.start_join_wan]),
      intervalMs: Math.max(given.retry_interval_wan, RETRY_INTERVAL_MS_MIN),
      attemptsMax: given.retry_max_wan,
    },
    isReadReplica,
    // A read replica waits for the servers that vote.
    bootstrap: !isReadReplica && (given.bootstrap || given.bootstrap_expect === 1),
    bootstrapExpect: isReadReplica || given.bootstrap_expect === 1 ? 0 : given.bootstrap_expect,
    // As in Consul: on a stop, a client leaves the cluster; a server stays a member, because it will return.
    leaveOnTerminate: given.leave_on_terminate ?? !given.server,
    skipLeaveOnInterrupt: given.skip_leave_on_interrupt ?? given.server,
    rejoinAgeMaxMs: given.server_rejoin_age_max ?? (given.cluster_ca ? Infinity : REJOIN_AGE_MAX_MS),
    gossip: {
      encrypt: given.encrypt,
      encryptVerifyIncoming: given.encrypt_verify_incoming,
      encryptVerifyOutgoing: given.encrypt_verify_outgoing,
      lanProfile: lanProfileOf(given.gossip_lan),
      lan: given.gossip_lan,
      wan: given.gossip_wan,
      // As in Consul, 0 means the default.
      reconnectTimeoutMs: {
        lan: given.reconnect_timeout || RECONNECT_TIMEOUT_MS,
        wan: given.reconnect_timeout_wan || RECONNECT_TIMEOUT_MS,
      },
      keyringFile: !given.disable_keyring_file,
      allowedNetworks: { lan: given.serf_lan_allowed_cidrs, wan: given.serf_wan_allowed_cidrs },
      advertisedReconnectMs: given.advertise_reconnect_timeout,
    },
    journal: {
      isEnabled: given.journal.enabled,
      retentionMs: given.journal.retention,
      bytesMax: given.journal.max_size,
      versionsMax: given.journal.max_versions,
      excludedPrefixes: given.journal.exclude_prefixes,
    },
    autopilot: {
      cleanupDeadServers: given.autopilot.cleanup_dead_servers,
      lastContactThresholdMs: given.autopilot.last_contact_threshold,
      maxTrailingLogs: given.autopilot.max_trailing_logs,
      minQuorum: given.autopilot.min_quorum,
      serverStabilizationMs: given.autopilot.server_stabilization_time,
      redundancyZoneTag: given.autopilot.redundancy_zone_tag,
      upgradeVersionTag: given.autopilot.upgrade_version_tag,
      disableUpgradeMigration: given.autopilot.disable_upgrade_migration,
    },
  };
}

/**
 * `brisk` is for its own probe interval: its longest suspicion, which has no key, is counted in probes, and is as long as
 * `lan`'s only so. Who sets another interval gets the rest of Consul's profile with it.
 */
const lanProfileOf = ({ probe_interval }: DecodedAgent['gossip_lan']): ProfileName =>
  probe_interval === PROFILES.brisk.probeIntervalMs ? 'brisk' : 'lan';

function buildDns(given: DecodedAgent, reader: AddressReader, report: Report) {
  const { service_ttl } = given.dns_config;
  const dnsServiceTtlMs: Record<string, number> = {};
  for (const [service, text] of Object.entries(service_ttl)) {
    const ns = parseGoDuration(text);
    if (ns === undefined || ns < 0)
      report(
        `dns_config.service_ttl.${service}`,
        `expected a duration such as "10s" or "1m30s", got ${JSON.stringify(text)}`,
      );
    else dnsServiceTtlMs[service] = ns / 1e6;
  }
  const recursors = [...new Set(reader.list('recursors', given.recursors))];
  const dnsRecursors = recursors.flatMap((text) => {
    const parsed = parseHostPort(text, 53);
    if (!parsed || !(isIP(parsed.host) || HOST_NAME.test(parsed.host)) || isAny(parsed.host))
      report('recursors', `expected an IP address or host name with an optional port, got ${JSON.stringify(text)}`);
    return parsed ? [parsed] : [];
  });
  return { dnsRecursors, dnsServiceTtlMs };
}

function buildChecks(given: DecodedAgent, report: Report) {
  return {
    scriptChecks: given.enable_script_checks
      ? ('on' as const)
      : given.enable_local_script_checks
        ? ('local' as const)
        : ('off' as const),
    ...lastOfEachId(readDefinitions(given, report, given.partition.toLowerCase() || 'default')),
    ...(given.server && given.snapshot_agent !== null && { snapshotAgent: given.snapshot_agent }),
    sidecarPorts: chosenPorts(given, 'sidecar'),
    exposePorts: chosenPorts(given, 'expose'),
    watches: given.watches.flatMap((entry, index) => {
      const plan = readWatchPlan(entry, (key, message) => report(`watches[${index}].${key}`, message));
      return plan ? [plan] : [];
    }),
  };
}

/** Zero switches the choice of ports off. */
function chosenPorts({ ports }: DecodedAgent, range: 'sidecar' | 'expose'): AgentConfig['sidecarPorts'] {
  const { [`${range}_min_port` as const]: min, [`${range}_max_port` as const]: max } = ports;
  return min < 0 || max < 0 ? { min: 0, max: 0 } : { min, max };
}

export function buildLog(given: DecodedAgent): AgentConfig['log'] {
  const level = given.log_level.toLowerCase();
  return {
    level: (level === 'err' ? 'error' : level) as LogLevel,
    json: given.log_json,
    file: given.log_file,
    rotateBytes: given.log_rotate_bytes,
    rotateMs: given.log_rotate_duration,
    rotateFilesMax: given.log_rotate_max_files,
    syslogFacility: given.enable_syslog ? given.syslog_facility.toLowerCase() : undefined,
  };
}
