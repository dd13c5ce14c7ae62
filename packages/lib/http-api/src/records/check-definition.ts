import { as, bool, int, list, map, preset, readableDuration, record, text, titled, type RecordOptions } from '../type';
import { tenantFields } from '../tenancy/fields';
import { added, statusCodes } from './check-expectations';

const texts = preset(list(text), []);

/** How an agent runs a check. */
const fields = {
  Name: as('name', text),
  Notes: as('notes', text),
  Status: as('status', text),
  ScriptArgs: as('args', texts),
  HTTP: as('http', text),
  Method: as('method', text),
  Header: as('header', preset(map(texts), {})),
  Body: as('body', text),
  DisableRedirects: as('disableRedirects', bool),
  TCP: as('tcp', text),
  TCPUseTLS: as('tcpUseTls', bool),
  UDP: as('udp', text),
  GRPC: as('grpc', text),
  GRPCUseTLS: as('grpcUseTls', bool),
  H2PING: as('h2ping', text),
  H2PingUseTLS: as('h2pingUseTls', preset(bool, true)),
  TTL: as('ttlNs', readableDuration),
  AliasNode: as('aliasNode', text),
  AliasService: as('aliasService', text),
  DockerContainerID: as('dockerContainerId', text),
  Shell: as('shell', text),
  OSService: as('osService', text),
  TLSServerName: as('tlsServerName', text),
  TLSSkipVerify: as('tlsSkipVerify', bool),
  Interval: as('intervalNs', readableDuration),
  Timeout: as('timeoutNs', readableDuration),
  DeregisterCriticalServiceAfter: as('deregisterCriticalServiceAfterNs', readableDuration),
  SuccessBeforePassing: as('successBeforePassing', int),
  FailuresBeforeWarning: as('failuresBeforeWarning', int),
  FailuresBeforeCritical: as('failuresBeforeCritical', int),
  OutputMaxSize: as('outputMaxSize', int),
  // Consul does not have these.
  ExpectedStatus: as('expectedStatus', added(statusCodes)),
  ExpectedBody: as('expectedBody', added(text)),
  StartPeriod: as('startPeriodNs', added(readableDuration)),
};
const id = as('checkId', text);
const token = { Token: as('token', text) };
const serviceId = { ServiceID: as('serviceId', text) };

const ARGS = { args: 'ScriptArgs' };
/** The HTTP API knows these members in snake case, too. */
const ALIASES = {
  ...ARGS,
  script_args: 'ScriptArgs',
  disable_redirects: 'DisableRedirects',
  tcp_use_tls: 'TCPUseTLS',
  grpc_use_tls: 'GRPCUseTLS',
  h2ping_use_tls: 'H2PingUseTLS',
  docker_container_id: 'DockerContainerID',
  tls_server_name: 'TLSServerName',
  tls_skip_verify: 'TLSSkipVerify',
  deregister_critical_service_after: 'DeregisterCriticalServiceAfter',
  expected_status: 'ExpectedStatus',
  expected_body: 'ExpectedBody',
  start_period: 'StartPeriod',
};
const PROXY_TARGETS = ['ProxyHTTP', 'ProxyGRPC'];
/** A check inside of a service definition has the tenant of the service. */
const TENANCY = ['Namespace', 'Partition'];

const STANDALONE: RecordOptions = { goName: 'structs.CheckDefinition', isCustom: true };
const standalone = { ID: id, ...serviceId, ...fields, ...token };

/** A check of its own: `/v1/agent/check/register`, and `check` in a file. */
export const checkDefinitionRecord = {
  http: titled(
    'CheckDefinition',
    record(
      '',
      { ...standalone, ...tenantFields('checkId') },
      { ...STANDALONE, aliases: { ...ALIASES, service_id: 'ServiceID' } },
    ),
  ),
  file: record(
    '',
    { ...standalone, CheckID: id, Namespace: as('namespace', text), Partition: as('partition', text) },
    { ...STANDALONE, aliases: ARGS },
  ),
};

const OF_SERVICE: RecordOptions = { goName: 'structs.CheckType', isCustom: true };
const ofService = { CheckID: id, ...fields };

/** A check inside of a service definition always belongs to that service. */
export const serviceCheckRecord = {
  http: titled(
    'ServiceCheckDefinition',
    record('', ofService, { ...OF_SERVICE, aliases: ALIASES, ignored: [...PROXY_TARGETS, 'ServiceID', 'service_id'] }),
  ),
  file: record(
    '',
    { ...ofService, ID: id },
    { ...OF_SERVICE, aliases: ARGS, ignored: [...PROXY_TARGETS, ...TENANCY, 'ServiceID', 'Token'] },
  ),
};
