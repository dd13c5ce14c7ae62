import { formatGoDuration } from '@tribune/http-api';
import { joinHostPort, Networks, type AddressRules } from '@tribune/platform';
import { DEFAULT_TENANT, type Local, type StoredName } from '@tribune/tenancy';
import { checkDefinitionIn } from '../catalog-tenants';
import type { CheckDefinition } from '../service-definition';
import type { JsonObject, JsonValue, ServiceInstance } from '../catalog';
import { checkDefinitionFromJson } from './check-definition-json';

/** A server that runs no checks of leased instances has this gossip tag, and the leader copies it to the metadata of its service. */
export const NO_LEASED_CHECKS_TAG = 'no_leased_checks';

type Target = Pick<ServiceInstance, 'address' | 'port'>;

/** Kinds of checks that servers run for leased instances: those that connect to the instance. */
const TARGETS = ['http', 'tcp', 'udp', 'grpc', 'h2ping'] as const;
type LeasedCheckKind = (typeof TARGETS)[number];

export const leasedCheckKind = (check: Local<CheckDefinition>): LeasedCheckKind | undefined =>
  TARGETS.find((kind) => check[kind] !== '');

/** Scheme, host, port and path; all but one can be missing. */
const PARTS = /^(?:(https?):\/\/)?(\[[^\]]*\]|[^:/[\]]*)(?::(\d{0,5}))?(\/.*)?$/i;

/**
 * The check with the full address of its target, which is always the instance itself: `/health`, `:8081/health` or `:9090`. Undefined
 * if it names another host: nobody can use the servers to reach addresses of others.
 */
export function aimedCheck(check: CheckDefinition, instance: Target): CheckDefinition | undefined {
  const kind = leasedCheckKind(check);
  const parts = kind && PARTS.exec(check[kind]);
  if (!parts) return undefined;
  const [, scheme = 'http', given = '', port = '', path = ''] = parts;
  const host = given.replace(/^\[(.*)\]$/, '$1');
  if (host !== '' && host.toLowerCase() !== instance.address.toLowerCase()) return undefined;
  const address = joinHostPort(instance.address, Number(port || instance.port));
  const target = kind === 'http' ? `${scheme}://${address}${path || '/'}` : address + path;
  // A redirect would lead elsewhere.
  return { ...check, [kind]: target, disableRedirects: true };
}

/** Kubernetes clusters give these reserved addresses to pods. The range 255.0.0.0/8 is left out. */
const POD_NETWORKS = ['240.0.0.0/5', '248.0.0.0/6', '252.0.0.0/7', '254.0.0.0/8'];

/**
 * Returns the rules for the address of a leased instance.
 *
 * @param isOwn whether a special address is the instance's own
 */
export function leasedAddressRules(networks: AddressRules, isOwn: (address: string) => boolean): AddressRules {
  const pods = new Networks(POD_NETWORKS);
  return { ...networks, isExempt: (address) => pods.has(address) || isOwn(address) };
}

type Field = readonly [name: string, value: (check: CheckDefinition) => JsonValue];
const duration = (ns: number): string => (ns === 0 ? '' : formatGoDuration(ns));

/** As Consul's catalog has the definition of a check, with the thresholds besides. */
const FIELDS: readonly Field[] = [
  ['Interval', ({ intervalNs }) => duration(intervalNs)],
  ['Timeout', ({ timeoutNs }) => duration(timeoutNs)],
  ['HTTP', ({ http }) => http],
  ['Method', ({ method }) => method],
  ['Header', ({ header }) => (Object.keys(header).length > 0 ? header : '')],
  ['Body', ({ body }) => body],
  ['TCP', ({ tcp }) => tcp],
  ['TCPUseTLS', ({ tcpUseTls }) => tcpUseTls],
  ['UDP', ({ udp }) => udp],
  ['GRPC', ({ grpc }) => grpc],
  ['GRPCUseTLS', ({ grpcUseTls }) => grpcUseTls],
  ['H2PING', ({ h2ping }) => h2ping],
  ['H2PingUseTLS', ({ h2ping, h2pingUseTls }) => h2ping !== '' && h2pingUseTls],
  ['TLSServerName', ({ tlsServerName }) => tlsServerName],
  ['TLSSkipVerify', ({ tlsSkipVerify }) => tlsSkipVerify],
  ['SuccessBeforePassing', ({ successBeforePassing }) => successBeforePassing],
  ['FailuresBeforeWarning', ({ failuresBeforeWarning }) => failuresBeforeWarning],
  ['FailuresBeforeCritical', ({ failuresBeforeCritical }) => failuresBeforeCritical],
  ['OutputMaxSize', ({ outputMaxSize }) => outputMaxSize],
  ['ExpectedStatus', ({ expectedStatus = '' }) => expectedStatus],
  ['ExpectedBody', ({ expectedBody = '' }) => expectedBody],
  ['StartPeriod', ({ startPeriodNs = 0 }) => duration(startPeriodNs)],
];

/** Only what is set. */
export const leasedDefinitionJson = (check: CheckDefinition): JsonObject =>
  Object.fromEntries(
    FIELDS.map(([name, value]) => [name, value(check)] as const).filter(([, value]) => Boolean(value)),
  );

/** The opposite of {@link leasedDefinitionJson}; undefined for what only somebody else can have written. */
export function leasedDefinitionFrom(json: JsonObject, checkId: StoredName): CheckDefinition | undefined {
  const { definition, problems } = checkDefinitionFromJson({ H2PingUseTLS: false, ...json, Name: checkId });
  return problems.length > 0 ? undefined : { ...checkDefinitionIn(DEFAULT_TENANT, definition), checkId };
}
