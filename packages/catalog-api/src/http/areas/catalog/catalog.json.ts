import { checkRecord, instanceRecord, nodeRecord, serviceNodeRecord, sortedMap } from '@tribune/http-api';
import type { HealthCheck, Node } from '@tribune/model';
import type { NodeServices, ServiceNode } from '@tribune/state-store';
import { shownName } from '@tribune/tenancy';
import { RowMemo } from '../../answers/row-memo';

/** `/v1/catalog/node/`: services by id. */
export function nodeServicesJson({ node, services }: NodeServices, hasTenants: boolean): unknown {
  const byId = Object.fromEntries(
    services.map((service) => [shownName(service.id, hasTenants), instanceRecord.print(service, hasTenants)]),
  );
  return { Node: nodeRecord.print(node, hasTenants), Services: sortedMap(byId) };
}

/** `/v1/catalog/node-services/`: services as a list; `null` when there are none. */
export function nodeServiceListJson(
  { node, services }: NodeServices,
  hasTenants: boolean,
  hasHidden: boolean,
): unknown {
  const list = services.map((service) => instanceRecord.print(service, hasTenants));
  return { Node: nodeRecord.print(node, hasTenants), Services: list.length === 0 && !hasHidden ? null : list };
}

export const nodeRows = new RowMemo<Node>(nodeRecord.print, (node) => [node]);
export const serviceNodeRows = new RowMemo<ServiceNode>(serviceNodeRecord.print, ({ service, node }) => [
  service,
  node,
]);
export const checkRows = new RowMemo<HealthCheck>(checkRecord.print, (check) => [check]);
