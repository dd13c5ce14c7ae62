import { toRead, may } from '@tribune/acl';
import { compareUtf8, encodeJson, nodeRecord } from '@tribune/http-api';
import { isOverrideCheck, type HealthCheck, type ServiceInstance } from '@tribune/model';
import { localName, NO_NAME, tenantOf } from '@tribune/tenancy';
import { nodeHealthJson } from '../../ui/instance-health';
import type { Summary } from './summary';

/** A node can have thousands of services: a row names this many. */
const SERVICES_MAX = 16;

/** One row for each node, with its health and what runs there. */
export const nodeSummaries: Summary = {
  topics: [{ kind: 'catalog' }],
  watch: ['nodes', 'services', 'checks'],
  *names(tables) {
    for (const { node } of tables.nodes.rows()) yield node;
  },
  *touched(tables, delta) {
    if (delta.table === 'nodes') {
      yield delta.row.node;
      if (delta.op === 'put' && delta.before) yield delta.before.node;
    } else if (delta.table === 'services' || delta.table === 'checks') {
      // The row can have another letter case than the node.
      const node = tables.nodes.get(delta.row.node);
      if (node) yield node.node;
    }
  },
  row(tables, name, hasTenants) {
    const node = tables.nodes.get(name);
    if (node?.node !== name) return undefined;
    const services = tables.services.onNode(name);
    return encodeJson({
      ...nodeRecord.print(node, hasTenants),
      ...placed(services),
      ...health(tables.checks.onNode(name)),
      ...nodeHealthJson(tables.checks.ofInstance(name, NO_NAME)),
    });
  },
  isIn: ({ partition }, name) => tenantOf(name).partition === partition,
  mayRead: (rules, name) => may(rules, toRead.node(name)),
};

function placed(services: readonly ServiceInstance[]): object {
  const names = [...new Set(services.map(({ service }) => localName(service)))].sort(compareUtf8);
  return { InstanceCount: services.length, ServiceCount: names.length, Services: names.slice(0, SERVICES_MAX) };
}

function health(checks: readonly HealthCheck[]): object {
  const count = (status: string): number => checks.filter((check) => check.status === status).length;
  return {
    ChecksPassing: count('passing'),
    ChecksWarning: count('warning'),
    ChecksCritical: count('critical'),
    ChecksOfOverrides: checks.filter(isOverrideCheck).length || undefined,
  };
}
