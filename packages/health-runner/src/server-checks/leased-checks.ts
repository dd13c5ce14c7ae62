import { isIP } from 'node:net';
import {
  aimedCheck,
  CONSUL_SERVICE_NAME,
  isLeasedNode,
  LEASED_NODE,
  leasedAddressRules,
  leasedCheckKind,
  leasedDefinitionFrom,
  leasedNodeOf,
  NO_LEASED_CHECKS_TAG,
  PARTITION,
  SERF_HEALTH_CHECK_ID,
  type HealthCheck,
} from '@tribune/model';
import { addressGuard, isLoopback, type AddressRules } from '@tribune/platform';
import type { Topic } from '@tribune/protocol';
import type { ReadTables, View } from '@tribune/state-store';
import { DEFAULT_NAME, inPartition, type StoredName } from '@tribune/tenancy';
import { aliveServers } from './check-owner';
import type { CheckSource } from './check-scheduler';
import { refusedCheck } from './refusal';
import type { Assignment } from './running-checks';

export interface LeasedChecksOptions {
  /** `leased_checks.enabled` */
  readonly isEnabled: boolean;
  readonly networks: AddressRules;
  /** The address that this server advertises. */
  readonly address: string;
}

/** The checks of instances without an agent. They all share one node, so a subject is a single check. */
export function leasedChecks({ isEnabled, networks, address }: LeasedChecksOptions, view: View): CheckSource {
  // An instance that registers over loopback gets its agent's address. That is loopback only if the whole cluster is on one machine.
  const isOnOneMachine = isLoopback(address);
  const isOwn = (target: string): boolean =>
    isOnOneMachine && isLoopback(target) && (target === address || isOfAgent(target, view.tables));
  return {
    kind: 'a leased instance',
    guard: addressGuard(leasedAddressRules(networks, isOwn)),
    topics: (tables) => (isOnOneMachine ? [{ kind: 'catalog' }] : narrowTopics(tables)),
    servers: checkingServers,
    subjects: (tables) => leasedNodes(tables).flatMap((node) => idsOf(tables.checks.onNode(node))),
    subjectsChangedBy({ table, row }, { checks }) {
      if (table === 'checks' && isLeasedNode(row.node)) return [row.checkId];
      return table === 'services' && isLeasedNode(row.node) ? idsOf(checks.ofInstance(row.node, row.id)) : [];
    },
    checksOf(checkId, tables) {
      const row = tables.checks.get(leasedNodeOf(checkId), checkId);
      return row
        ? [{ key: row.checkId, node: row.node, checkId, read: () => assignmentOf(row, tables, isEnabled) }]
        : [];
    },
  };
}

function assignmentOf(row: HealthCheck, { services }: ReadTables, isEnabled: boolean): Assignment | undefined {
  const instance = services.get(row.node, row.serviceId);
  const given = instance?.lease && leasedDefinitionFrom(row.definition, row.checkId);
  if (!given || !leasedCheckKind(given)) return undefined;
  if (!isEnabled) return refusedCheck(row, 'the servers have leased_checks.enabled = false');
  // A name could stand for an agent's loopback address, which admission would not have recognized.
  if (isIP(instance.address) === 0) return refusedCheck(row, "the instance's address is no IP address");
  const definition = aimedCheck(given, instance);
  return definition ? { row, definition } : refusedCheck(row, "it names another host than the instance's address");
}

/** If no living server runs these checks, all of them share the task of saying so. */
function checkingServers(tables: ReadTables): readonly string[] {
  const willing = aliveServers(tables, (server) => server.meta?.[NO_LEASED_CHECKS_TAG] !== 'true');
  return willing.length > 0 ? willing : aliveServers(tables);
}

function isOfAgent(address: string, { nodes, checks }: ReadTables): boolean {
  for (const node of nodes.rows())
    if (node.address === address && checks.get(node.node, SERF_HEALTH_CHECK_ID)) return true;
  return false;
}

const idsOf = (checks: readonly HealthCheck[]): readonly StoredName[] => checks.map(({ checkId }) => checkId);

const narrowTopics = (tables: ReadTables): readonly Topic[] => [
  { kind: 'service', service: CONSUL_SERVICE_NAME },
  ...leasedNodes(tables).map((node): Topic => ({ kind: 'node', node })),
];

function leasedNodes({ entries }: ReadTables): readonly StoredName[] {
  const partitions = new Set<string>([DEFAULT_NAME, ...entries.ofKind(PARTITION).map(({ name }) => name)]);
  return [...partitions].map((partition) => inPartition(partition, LEASED_NODE));
}
