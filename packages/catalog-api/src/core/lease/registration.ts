import { formatGoDuration } from '@tribune/http-api';
import {
  aimedCheck,
  defaultPortOf,
  derivedCheckId,
  expectationProblems,
  instanceProblems,
  isAnyAddress,
  LEASE_TTL_MAX_MS,
  LEASE_TTL_MIN_MS,
  LEASE_TTL_MS,
  leasedAddressRules,
  leasedCheckKind,
  probesLocally,
  leasedDefinitionJson,
  leasedNode,
  leasedNodeOf,
  weightsProblem,
  type CheckDefinition,
  type HealthCheck,
  type LeaseRegistration,
  type ServiceInstance,
  type Unindexed,
} from '@tribune/model';
import { addressTest, DEFAULT_ADDRESS_RULES, type AddressRules } from '@tribune/platform';
import { invalidArgument } from '@tribune/protocol';
import type { RegisterCommand } from '@tribune/state-store';
import { localName, type StoredName } from '@tribune/tenancy';

const CHECKS_MAX = 8;
const CHECK_INTERVAL_MIN_NS = 1e9;
const PORT_MAX = 65_535;

/** What the registration leaves to this server. */
export interface LeaseChoices {
  readonly id: StoredName;
  readonly lease: string;
  /** The registration fails if the instance has another lease than this. */
  readonly heldBy: string | undefined;
  /** Of the connection. */
  readonly address: string;
}

export interface LeaseOptions {
  readonly datacenter: string;
  readonly checkNetworks?: AddressRules;
}

type Instance = Unindexed<ServiceInstance>;

/** The registration as a command. Names of fields in errors are those of `lease.v1`. */
export function leaseCommand(
  registration: LeaseRegistration,
  { id, lease, heldBy, address }: LeaseChoices,
  { datacenter, checkNetworks = DEFAULT_ADDRESS_RULES }: LeaseOptions,
  hasTenants: boolean,
): RegisterCommand {
  const { service: given, checks, ttlMs = LEASE_TTL_MS } = registration;
  checkRegistration(registration, ttlMs, hasTenants);
  const isObserved = given.address === '';
  if (isObserved && address === '') throw invalidArgument('address', 'is empty, and that of the connection is unknown');
  const service: Instance = {
    ...given,
    node: leasedNodeOf(id),
    id,
    address: given.address || address,
    port: given.port || defaultPortOf(given.ports),
    lease: { id: lease, ttlMs, ...(isObserved && { addressFromConnection: true }) },
  };
  if (checks.length > 0 && service.address !== address && !canBeChecked(service.address, checkNetworks))
    throw invalidArgument('checks', `need an address that servers can reach, not ${service.address}`);
  return {
    type: 'register',
    node: leasedNode(datacenter, service.node),
    skipNodeUpdate: true,
    service,
    ...(heldBy !== undefined && { heldBy }),
    checks: checks.map((check, at) => checkRow(check, service, { at, count: checks.length })),
  };
}

/**
 * Tells the client early about a host name or a special address. The guard decides when a server connects, and an address that only
 * the operator's networks exclude still gets its instance, with a critical check that says why.
 */
function canBeChecked(address: string, networks: AddressRules): boolean {
  return [DEFAULT_ADDRESS_RULES, networks].some((rules) =>
    addressTest(leasedAddressRules(rules, () => false))(address),
  );
}

function checkRegistration({ service, checks }: LeaseRegistration, ttlMs: number, hasTenants: boolean): void {
  const { service: name, address, port, weights } = service;
  if (name === '') throw invalidArgument('service', 'is empty');
  if (isAnyAddress(address)) throw invalidArgument('address', `${address} cannot be used to connect`);
  if (!Number.isInteger(port) || port < 0 || port > PORT_MAX)
    throw invalidArgument('port', `${port} is not between 0 and ${PORT_MAX}`);
  if (!(ttlMs >= LEASE_TTL_MIN_MS && ttlMs <= LEASE_TTL_MAX_MS))
    throw invalidArgument('ttl_ms', `must be between ${LEASE_TTL_MIN_MS} (1s) and ${LEASE_TTL_MAX_MS} (24h)`);
  if (checks.length > CHECKS_MAX) throw invalidArgument('checks', `are more than ${CHECKS_MAX}`);
  const [problem] = [weightsProblem(weights), ...instanceProblems(service, hasTenants)].filter(
    (one) => one !== undefined,
  );
  if (problem !== undefined) throw invalidArgument('service', problem);
}

/** The ids of checks are unique on the node, which all leased instances share. */
function checkRow(
  check: CheckDefinition,
  instance: Instance,
  { at, count }: { readonly at: number; readonly count: number },
): Unindexed<HealthCheck> {
  const type = leasedCheckKind(check);
  const field = `checks[${at}]`;
  const isForeign = probesLocally(check) || check.ttlNs > 0 || check.dockerContainerId !== '';
  if (!type || isForeign)
    throw invalidArgument(field, 'must be an HTTP, TCP, UDP, GRPC or H2PING check: servers run it');
  if (!aimedCheck(check, instance))
    throw invalidArgument(field, `may only be about the instance itself, such as :${instance.port}`);
  if (check.intervalNs < CHECK_INTERVAL_MIN_NS) throw invalidArgument(field, 'needs an interval of at least 1s');
  const [problem] = expectationProblems(check);
  if (problem) throw invalidArgument(field, `cannot be run: ${problem[1]}`);
  const own = check.checkId || (count > 1 ? String(at + 1) : '');
  return {
    node: instance.node,
    checkId: derivedCheckId('service:', instance.id, own && `:${own}`),
    name: check.name || `Service '${localName(instance.service)}' check`,
    // It only counts for a new check.
    status: check.status,
    notes: check.notes,
    output: '',
    serviceId: instance.id,
    serviceName: instance.service,
    serviceTags: instance.tags,
    type,
    interval: formatGoDuration(check.intervalNs),
    timeout: check.timeoutNs > 0 ? formatGoDuration(check.timeoutNs) : '',
    definition: leasedDefinitionJson(check),
  };
}
