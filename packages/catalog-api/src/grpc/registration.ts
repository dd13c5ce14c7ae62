import { JsonReading, proxyRecord } from '@tribune/http-api';
import {
  instanceProblems,
  isAnyAddress,
  nodeIdProblem,
  type HealthCheck,
  type InstanceDraft,
  type JsonObject,
  type Unindexed,
} from '@tribune/model';
import { invalidArgument, type CatalogDeregistration, type CatalogRegistration } from '@tribune/protocol';
import { completeInstance, type RegisterCommand } from '@tribune/state-store';
import { unscoped, type StoredName } from '@tribune/tenancy';

type Check = Unindexed<HealthCheck>;

const STATUSES: ReadonlySet<string> = new Set(['passing', 'warning', 'critical']);
/** Ports and SRV weights are 16 bits wide. */
const UINT16_MAX = 65_535;

/** Validates a registration and adds defaults, as Consul's catalog endpoint does. */
export function registerCommand(
  registration: CatalogRegistration,
  datacenter: string,
  hasTenants: boolean,
): RegisterCommand {
  const { node, skipNodeUpdate = false, service, checks = [] } = registration;
  if (node.node === '') throw invalidArgument('node.node', 'is empty');
  if (node.address === '' && !skipNodeUpdate) throw invalidArgument('node.address', 'is empty');
  if (node.id !== '' && nodeIdProblem(node.id)) throw invalidArgument('node.id', `${node.id} is not a UUID`);
  if (node.datacenter !== '' && node.datacenter !== datacenter) {
    throw invalidArgument('node.datacenter', `${node.datacenter} is not this datacenter, ${datacenter}`);
  }
  const complete = service && completeService(service, hasTenants);
  return {
    type: 'register',
    node: { ...node, datacenter },
    skipNodeUpdate,
    ...(complete ? { service: complete } : {}),
    checks: checks.map((check, i) => completeCheck(check, `checks[${i}]`, node.node, complete)),
  };
}

export function checkDeregistration({ node, serviceId, checkId }: CatalogDeregistration): void {
  if (node === '') throw invalidArgument('node', 'is empty');
  if (serviceId !== undefined && checkId !== undefined) {
    throw invalidArgument('check_id', 'and service_id exclude one another');
  }
}

function completeService(given: InstanceDraft, hasTenants: boolean): InstanceDraft {
  if (given.service === '') throw invalidArgument('service.service', 'is empty');
  if (isAnyAddress(given.address))
    throw invalidArgument('service.address', `${given.address} cannot be used to connect`);
  checkUint16('service.port', given.port);
  checkUint16('service.weights.passing', given.weights.passing);
  checkUint16('service.weights.warning', given.weights.warning);
  for (const [name, { port }] of Object.entries(given.taggedAddresses ?? {})) {
    checkUint16(`service.tagged_addresses[${name}].port`, port);
  }
  const service = { ...given, proxy: completeProxy(given.proxy) };
  const [problem] = instanceProblems(service, hasTenants);
  if (problem !== undefined) throw invalidArgument('service', `is refused: ${problem}`);
  return completeInstance(service);
}

function completeProxy(given: JsonObject | null): JsonObject | null {
  const reading = new JsonReading(true);
  const proxy = proxyRecord.read(given, reading);
  if (reading.firstProblem !== undefined) throw invalidArgument('service.proxy_json', reading.firstProblem);
  return proxy;
}

function checkUint16(field: string, value: number): void {
  if (!Number.isInteger(value) || value < 0 || value > UINT16_MAX)
    throw invalidArgument(field, `${value} is not between 0 and ${UINT16_MAX}`);
}

/** The default of the id is the name. The default status is critical until the first check has run. */
function completeCheck(check: Check, field: string, node: StoredName, service: InstanceDraft | undefined): Check {
  const checkId = check.checkId === '' ? unscoped(check.name) : check.checkId;
  if (checkId === '') throw invalidArgument(`${field}.check_id`, 'is empty');
  if (check.node !== '' && check.node.toLowerCase() !== node.toLowerCase())
    throw invalidArgument(`${field}.node`, `${check.node} is not ${node}`);
  const status = check.status === '' ? 'critical' : check.status;
  if (!STATUSES.has(status))
    throw invalidArgument(`${field}.status`, `must be passing, warning or critical, got ${status}`);
  const isOfService = service !== undefined && check.serviceId === service.id;
  return { ...check, node, checkId, status, serviceName: isOfService ? service.service : check.serviceName };
}
