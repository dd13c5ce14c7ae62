import { isOverrideCheck, proxyDestinationId, type CheckServiceNode, type HealthCheck } from '@tribune/model';
import { localName, NO_NAME } from '@tribune/tenancy';

const STATES = ['Passing', 'Maintenance', 'Warning', 'Critical'] as const;
type State = (typeof STATES)[number];

/** Characters of an output. */
const OUTPUT_MAX = 400;

interface Found {
  readonly state: State;
  /** The check that decides. */
  readonly check?: HealthCheck;
  /** The check is that of the instance's sidecar proxy. */
  readonly isSidecar?: true;
}

const rankOf = ({ state, check }: Found): number => STATES.indexOf(state) * 2 + (check?.serviceId ? 1 : 0);

/** How many instances of a service are in each state, and what the worst check says. An instance is no healthier than its sidecar. */
export function instanceHealthJson(
  instances: readonly CheckServiceNode[],
  proxies: readonly CheckServiceNode[],
): object {
  const sidecars = failingSidecars(proxies);
  const counts: Record<State, number> = { Passing: 0, Maintenance: 0, Warning: 0, Critical: 0 };
  const alike = new Map<string, number>();
  let worst: (Found & { readonly address: string }) | undefined;
  for (const { node, service, checks } of instances) {
    const sidecar =
      sidecars.size > 0 ? (sidecars.get(`${node.node}/${service.id}`) ?? sidecars.get(`${node.node}/`)) : undefined;
    const found = withSidecar(stateOf(checks), sidecar);
    counts[found.state]++;
    if (!found.check) continue;
    alike.set(saidBy(found.check), (alike.get(saidBy(found.check)) ?? 0) + 1);
    if (!worst || rankOf(found) > rankOf(worst)) worst = { ...found, address: service.address || node.address };
  }
  const Reason = worst && {
    ...reasonJson(worst.check!),
    ...{ Address: worst.address, Instances: alike.get(saidBy(worst.check!)), IsSidecar: worst.isSidecar },
  };
  const kept = instances.filter(({ service }) => service.isProtected).length;
  return { Instances: counts, Protected: kept || undefined, Reason };
}

/** Returns them by node and instance ID. A proxy that names no instance has the empty ID, and stands for all on its node. */
function failingSidecars(proxies: readonly CheckServiceNode[]): ReadonlyMap<string, Found> {
  const failing = new Map<string, Found>();
  for (const { node, service, checks } of proxies) {
    const { state, check } = stateOf(checks.filter((one) => one.serviceId !== '' && !isOverrideCheck(one)));
    const key = `${node.node}/${proxyDestinationId(service)}`;
    if (!check || failing.get(key)?.state === 'Critical') continue;
    // A token that may read the service need not be allowed to read its proxy, so only the status is passed on.
    const output = state === 'Critical' ? 'The sidecar proxy is failing' : 'The sidecar proxy has a warning';
    failing.set(key, { state, isSidecar: true, check: { ...check, checkId: NO_NAME, name: 'Sidecar proxy', output } });
  }
  return failing;
}

const withSidecar = (own: Found, sidecar: Found | undefined): Found =>
  sidecar && own.state !== 'Maintenance' && STATES.indexOf(sidecar.state) > STATES.indexOf(own.state) ? sidecar : own;

/** The status and text of a check without numbers: addresses and times differ between instances that fail together. */
const saidBy = ({ status, output }: HealthCheck): string =>
  `${status} ${output.slice(0, OUTPUT_MAX).replace(/\d+/g, '')}`;

/** The same for the own checks of a node. One that has failed is down, also while it is out of service. */
export function nodeHealthJson(checks: readonly HealthCheck[]): object {
  const own = stateOf(checks.filter((one) => !isOverrideCheck(one)));
  const { state, check } = own.state === 'Critical' ? own : stateOf(checks);
  const IsOutOfService = checks.some(isOverrideCheck) || undefined;
  return { Health: state.toLowerCase(), Reason: check && reasonJson(check), IsOutOfService };
}

/** An instance in maintenance or drained is out of use on purpose, whatever its checks say. */
function stateOf(checks: readonly HealthCheck[]): Found {
  const maintenance = checks.find(isOverrideCheck);
  if (maintenance) return { state: 'Maintenance', check: maintenance };
  const critical = worstOf(checks.filter(({ status }) => status === 'critical'));
  if (critical) return { state: 'Critical', check: critical };
  const warning = worstOf(checks.filter(({ status }) => status !== 'passing'));
  return warning ? { state: 'Warning', check: warning } : { state: 'Passing' };
}

/** Its own checks say more about a service than those of its node. */
const worstOf = (checks: readonly HealthCheck[]): HealthCheck | undefined =>
  checks.find(({ serviceId }) => serviceId !== '') ?? checks[0];

const reasonJson = (check: HealthCheck): object => ({
  Node: localName(check.node),
  CheckID: localName(check.checkId),
  Name: check.name,
  // The reason for an order is in its notes.
  Output: (isOverrideCheck(check) ? check.notes : check.output).trim().slice(0, OUTPUT_MAX),
});
