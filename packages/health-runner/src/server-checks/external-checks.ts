import {
  EMPTY_CHECK_DEFINITION,
  EXTERNAL_CHECKS_TAG,
  externalDefinitionFrom,
  externalNodeMeta,
  indexedCheck,
  isLeasedNode,
  SERF_HEALTH_CHECK_ID,
  type HealthCheck,
  type Node,
} from '@tribune/model';
import { addressGuard, type AddressGuard, type AddressRules } from '@tribune/platform';
import { metaTest, type Meta } from '@tribune/state-store';
import { NO_NAME, unscoped, type StoredName } from '@tribune/tenancy';
import { pingProbe, pingProblem } from '../checks/ping/ping-probe';
import { aliveServers } from './check-owner';
import type { Candidate, CheckSource } from './check-scheduler';
import type { Assignment } from './running-checks';

/** These names and the interval are those of `consul-esm`, whose registrations therefore work unchanged. */
const PING_META = 'external-probe';
const PING_CHECK_ID = unscoped('externalNodeHealth');
const PING_INTERVAL_NS = 10e9;

export interface ExternalChecksOptions {
  /** What the metadata of an external node has. If it is empty, the default applies. */
  readonly nodeMeta: Meta;
  readonly networks: AddressRules;
  readonly outputIntervalMs: number;
}

/** The checks of nodes without an agent. A subject is a node. */
export function externalChecks({ nodeMeta, networks, outputIntervalMs }: ExternalChecksOptions): CheckSource {
  const hasMeta = metaTest(externalNodeMeta(nodeMeta));
  const guard = addressGuard(networks);
  return {
    kind: 'an external node',
    guard,
    outputIntervalMs,
    deregisters: true,
    topics: () => [{ kind: 'catalog' }],
    servers: (tables) => aliveServers(tables, (server) => server.meta?.[EXTERNAL_CHECKS_TAG] === 'true'),
    subjects: ({ nodes }) => Array.from(nodes.rows(), ({ node }) => node),
    subjectsChangedBy: ({ table, row }) => (table === 'nodes' || table === 'checks' ? [row.node] : []),
    *checksOf(name, { nodes, checks }) {
      const node = nodes.get(name);
      if (!node || !hasMeta(node.meta) || isLeasedNode(name) || checks.get(name, SERF_HEALTH_CHECK_ID)) return;
      for (const row of checks.onNode(name))
        if (row.checkId !== PING_CHECK_ID) yield candidate(node, row.checkId, () => assignmentOf(row));
      if (node.meta?.[PING_META] === 'true')
        yield candidate(node, PING_CHECK_ID, () => pingProblem() ?? pingOf(node, guard));
    },
  };
}

function candidate({ node }: Node, checkId: StoredName, read: Candidate['read']): Candidate {
  return { key: unscoped(JSON.stringify([node.toLowerCase(), checkId.toLowerCase()])), node, checkId, read };
}

function assignmentOf(row: HealthCheck): Assignment | string | undefined {
  const definition = externalDefinitionFrom(row.definition);
  return typeof definition === 'object' ? { row, definition } : definition;
}

function pingOf({ node, address }: Node, guard: AddressGuard): Assignment {
  const subject = {
    node,
    checkId: PING_CHECK_ID,
    serviceId: NO_NAME,
    serviceName: NO_NAME,
    serviceTags: null,
  } as const;
  const texts = { name: 'External Node Status', status: 'critical', notes: '', output: '', type: '' };
  return {
    row: indexedCheck({ ...subject, ...texts, definition: {} }, { createIndex: 0, modifyIndex: 0 }),
    // The address is part of the definition, so that a new one restarts the check.
    definition: { ...EMPTY_CHECK_DEFINITION, name: address, intervalNs: PING_INTERVAL_NS },
    probe: { type: 'ping', create: () => pingProbe(address, guard) },
  };
}
