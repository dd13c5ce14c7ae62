import { localName, lowerCased, NO_NAME, qualifyLike, unscoped, type StoredName } from '@tribune/tenancy';
import {
  derivedCheckId,
  isMaintenance,
  NODE_MAINTENANCE_CHECK_ID,
  SERVICE_MAINTENANCE_CHECK_PREFIX,
  type HealthCheck,
  type Unindexed,
  type Weights,
} from './catalog';

/**
 * What was set at a server for an instance, or for a node and everything on it. It holds whatever the agent registers.
 * Stored as an entry: its kind names the node, so that an agent follows only its own; its name is the id of the
 * instance, or '' for the node.
 */
export interface Override {
  /** As the user wrote it. */
  readonly node: StoredName;
  /** In maintenance, or not, whatever the agent says. Absent: as the agent says. */
  readonly maintenance?: boolean;
  readonly drain?: true;
  /** Draining ends by itself then. Milliseconds since the Unix epoch. */
  readonly drainUntilMs?: number;
  /** In the place of the weight that was registered. */
  readonly weight?: number;
  /** Of maintenance and drain. */
  readonly reason?: string;
  /** Removed from the catalog, until the agent registers it again. */
  readonly removed?: true;
  /** The health of the instance at its removal. Only a removal that ends when the instance recovers has it. */
  readonly removedAs?: 'passing' | 'warning' | 'critical';
  /** Of the instance that was removed. */
  readonly service?: StoredName;
  /** The agent's own maintenance check, which is not in the catalog while `maintenance` is set here. */
  readonly own?: OwnCheck;
}

export type OwnCheck = Pick<HealthCheck, 'name' | 'status' | 'notes' | 'output' | 'type'>;

export const OVERRIDE_KINDS = 'override/';
/** Names of nodes and ids of instances are compared without regard to case. */
export const overrideKind = (node: string): string => OVERRIDE_KINDS + node.toLowerCase();
export const overrideName = (serviceId: StoredName): StoredName => lowerCased(serviceId);

const NODE_DRAIN = unscoped('_node_drain');
const SERVICE_DRAIN_PREFIX = '_service_drain:';

/** Whether a check stands for a drain of its node or instance. */
export const isDrain = ({ checkId }: Pick<HealthCheck, 'checkId'>): boolean =>
  checkId === NODE_DRAIN || localName(checkId).startsWith(SERVICE_DRAIN_PREFIX);

/** Whether a check stands for a drain or for maintenance: its node or instance is out of use, but not ill. */
export const isOverrideCheck = (check: Pick<HealthCheck, 'checkId'>): boolean => isMaintenance(check) || isDrain(check);

/** What a check is about: a node, or an instance on it. */
export interface CheckSubject {
  readonly node: StoredName;
  /** '' for the node itself. */
  readonly serviceId: StoredName;
  readonly serviceName: StoredName;
  readonly serviceTags: readonly string[] | null;
}

type OverridingCheck = Pick<HealthCheck, 'checkId' | 'name' | 'notes' | 'type'>;

/** The critical check that puts a node or an instance in maintenance, with Consul's texts. */
export function maintenanceCheck(serviceId: StoredName, reason = ''): OverridingCheck {
  const [what, Name] = serviceId === '' ? ['node', 'Node'] : ['service', 'Service'];
  return {
    checkId: serviceId === '' ? NODE_MAINTENANCE_CHECK_ID : derivedCheckId(SERVICE_MAINTENANCE_CHECK_PREFIX, serviceId),
    name: `${Name} Maintenance Mode`,
    notes:
      reason || `Maintenance mode is enabled for this ${what}, but no reason was provided. This is a default message.`,
    type: 'maintenance',
  };
}

/** The critical check of a node or an instance that gets no new requests. */
export function drainCheck(serviceId: StoredName, reason = ''): OverridingCheck {
  const what = serviceId === '' ? 'Node' : 'Service';
  return {
    checkId: serviceId === '' ? NODE_DRAIN : derivedCheckId(SERVICE_DRAIN_PREFIX, serviceId),
    name: `${what} Drain`,
    notes: reason || `This ${what.toLowerCase()} is drained: it gets no new requests.`,
    type: 'drain',
  };
}

/** The checks that an override adds. */
export function overridingChecks(subject: CheckSubject, override: Override): Unindexed<HealthCheck>[] {
  const { serviceId } = subject;
  const checks = [
    ...(override.maintenance ? [maintenanceCheck(serviceId, override.reason)] : []),
    ...(override.drain ? [drainCheck(serviceId, override.reason)] : []),
  ];
  return checks.map((check) => ({ ...subject, ...check, status: 'critical', output: '', definition: {} }));
}

/** Whether the id is that of a maintenance or drain check, and of which instance ('' for the node). */
export function overridingCheckOf(
  checkId: StoredName,
): { readonly field: 'maintenance' | 'drain'; readonly serviceId: StoredName } | undefined {
  // Called for every check that is registered.
  const local = localName(checkId);
  if (!local.startsWith('_')) return undefined;
  const id = checkId.toLowerCase();
  if (id === NODE_MAINTENANCE_CHECK_ID) return { field: 'maintenance', serviceId: NO_NAME };
  if (id === NODE_DRAIN) return { field: 'drain', serviceId: NO_NAME };
  const hasPrefix = (prefix: string): boolean => localName(id).startsWith(prefix);
  const behind = (prefix: string): StoredName => qualifyLike(checkId, local.slice(prefix.length));
  if (hasPrefix(SERVICE_MAINTENANCE_CHECK_PREFIX))
    return { field: 'maintenance', serviceId: behind(SERVICE_MAINTENANCE_CHECK_PREFIX) };
  if (hasPrefix(SERVICE_DRAIN_PREFIX)) return { field: 'drain', serviceId: behind(SERVICE_DRAIN_PREFIX) };
  return undefined;
}

/** An instance with warnings never gets more than one without. */
export const overriddenWeights = (own: Weights, weight: number): Weights => ({
  passing: weight,
  warning: Math.min(own.warning, weight),
});
