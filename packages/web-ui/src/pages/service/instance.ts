import type { AnswerTo } from '../../api/request';
import { reasonText } from '../../live/failure-text';
import type { HealthState } from '../../parts/health';
import { WORST_FIRST } from '../../live/row-state';

type OnNode = AnswerTo<'GET /v1/internal/ui/node/{node}'>;
export type Check = NonNullable<OnNode['Checks']>[number];

/** A row of the topic `service:<name>`, or a service on a node with its checks. */
export interface Instance {
  readonly Node: Pick<OnNode, 'Node' | 'Address' | 'TaggedAddresses' | 'Meta'>;
  readonly Service: NonNullable<OnNode['Services']>[number];
  readonly Checks: readonly Check[];
  /** The pages of a service add the checks of its sidecar proxy. */
  readonly SidecarChecks?: readonly Check[];
}

type Checked = Pick<Instance, 'Checks' | 'SidecarChecks'>;

/** What a proxy is told. */
export type Proxy = Instance['Service']['Proxy'];

/** The node of all instances without an agent. They belong to a lease, and each has an address of its own. */
export const LEASED_NODE = 'leased';

export const instanceKey = ({ Node, Service }: Instance): string => `${Node.Node}/${Service.ID}`;

/** IDs are unique only on a node. Instances without an agent share one, whose name says nothing. */
export const nameOnNode = (id: string, node: string): string => (node === LEASED_NODE ? id : `${id} on ${node}`);

export const instanceName = ({ Node, Service }: Instance): string => nameOnNode(Service.ID, Node.Node);

/** Why an instance gets no requests although nothing is wrong: somebody wanted it so. */
export type OverrideKind = 'drain' | 'maintenance';

export function overrideKindOf({ CheckID }: Pick<Check, 'CheckID'>): OverrideKind | undefined {
  if (CheckID === '_node_maintenance' || CheckID.startsWith('_service_maintenance:')) return 'maintenance';
  return CheckID === '_node_drain' || CheckID.startsWith('_service_drain:') ? 'drain' : undefined;
}

/** The check that takes an instance out of use; of the node, if it is the node that has the override. */
export const overrideCheck = ({ Checks }: Pick<Instance, 'Checks'>): Check | undefined =>
  Checks.find((check) => overrideKindOf(check));

export const healthOfStatus = (status: string): HealthState =>
  status === 'passing' || status === 'critical' ? status : 'warning';

/** A proxy that names no instance stands for all of its service on its node. The server counts in the same way. */
export function withSidecars(instances: readonly Instance[], proxies: readonly Instance[]): readonly Instance[] {
  const keyOf = ({ Node, Service }: Omit<Instance, 'Checks'>, id: string): string =>
    `${Service.Namespace}/${Node.Node}/${id}`;
  const checks = new Map<string, readonly Check[]>();
  for (const { Node, Service, Checks } of proxies.filter((one) => one.Service.Kind === 'connect-proxy')) {
    const key = keyOf(
      { Node, Service },
      Service.Proxy?.DestinationServiceID || `/${Service.Proxy?.DestinationServiceName}`,
    );
    const own = Checks.filter((check) => check.ServiceID !== '' && !overrideKindOf(check));
    checks.set(key, [...(checks.get(key) ?? []), ...own]);
  }
  return instances.map((one) => ({
    ...one,
    SidecarChecks: one.Service.Kind
      ? undefined
      : (checks.get(keyOf(one, one.Service.ID)) ?? checks.get(keyOf(one, `/${one.Service.Service}`))),
  }));
}

/** Maintenance wins whatever the checks say. Otherwise the worst check decides, including those of the node and the sidecar. */
export function stateOf(instance: Checked): HealthState {
  if (overrideCheck(instance)) return 'maintenance';
  const statuses = [...instance.Checks, ...(instance.SidecarChecks ?? [])].map(({ Status }) => Status);
  if (statuses.includes('critical')) return 'critical';
  return statuses.every((status) => status === 'passing') ? 'passing' : 'warning';
}

/** Equal ones keep their order. */
export const worstFirst = (instances: readonly Instance[]): readonly Instance[] =>
  WORST_FIRST.flatMap((state) => instances.filter((one) => stateOf(one) === state));

export function worstState(instances: readonly Instance[]): HealthState | undefined {
  const states = new Set(instances.map(stateOf));
  return WORST_FIRST.find((state) => states.has(state));
}

/** What somebody must know who sees requests at unhealthy instances; '' if nothing. */
export function protectionText(instances: readonly Instance[]): string {
  const kept = instances.filter(({ Service }) => Service.Protected).length;
  if (kept === 0) return '';
  return `Too few instances are healthy, so responses still include ${kept} unhealthy ${kept === 1 ? 'one' : 'ones'}.`;
}

const firstLine = (text: string): string => text.trim().split('\n')[0]!;

/** What servers write for an override without a reason. */
const NO_REASON = /This is a default message\.$|it gets no new requests\.$/;

/** The agent's own names for checks say nothing that the page does not say. */
const NO_NAME = /^(Service '.*' check|Serf Health Status)$/;
const nameOf = ({ Name, CheckID }: Check): string => (NO_NAME.test(Name) ? '' : `${Name || CheckID}: `);

const worstOf = (checks: readonly Check[]): Check | undefined =>
  checks.find(({ Status }) => Status === 'critical') ?? checks.find(({ Status }) => Status !== 'passing');

/** The check that {@link checksText} speaks of; undefined if all are passing. */
export function decidingCheck(instance: Checked): Check | undefined {
  const { Checks, SidecarChecks = [] } = instance;
  return overrideCheck(instance) ?? worstOf(stateOf(instance) === stateOf({ Checks }) ? Checks : SidecarChecks);
}

/** `all 3 passing`, or what the worst check says. */
export function checksText(instance: Checked): string {
  const outOfService = overrideCheck(instance);
  if (outOfService) {
    const word = overrideKindOf(outOfService) === 'drain' ? 'drained' : 'maintenance';
    const reason = NO_REASON.test(outOfService.Notes) ? '' : firstLine(outOfService.Notes);
    return `${outOfService.ServiceID === '' ? 'node: ' : ''}${word}${reason && `: ${reason}`}`;
  }
  const { Checks, SidecarChecks = [] } = instance;
  if (stateOf(instance) !== stateOf({ Checks })) return `Sidecar proxy: ${checksText({ Checks: SidecarChecks })}`;
  const worst = worstOf(Checks);
  if (worst) return `${nameOf(worst)}${reasonText(worst.Output) || worst.Status}`;
  return Checks.length === 0 ? 'no checks' : Checks.length === 1 ? 'passing' : `all ${Checks.length} passing`;
}

/** What DNS gives it: nothing while it is at rest, or critical and not protected. */
export function weightOf(instance: Instance): number {
  const state = stateOf({ Checks: instance.Checks });
  const { Weights, Protected } = instance.Service;
  const { Passing, Warning } = Weights;
  return state === 'passing' || Protected ? Passing : state === 'warning' ? Warning : 0;
}

export const totalWeight = (instances: readonly Instance[]): number =>
  instances.reduce((sum, instance) => sum + weightOf(instance), 0);

/** `58 %`; `0 %` of nothing. */
export const percent = (part: number, whole: number): string =>
  `${whole === 0 ? 0 : Math.round((part / whole) * 100)} %`;

export const addressOf = ({ Node, Service }: Instance): string =>
  hostAndPort(Service.Address || Node.Address, Service.Port);

export function hostAndPort(address: string, port = 0): string {
  const host = address.includes(':') ? `[${address}]` : address;
  return port > 0 ? `${host}:${port}` : host;
}
