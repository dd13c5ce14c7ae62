import { checkRecord, instanceRecord, localText, nodeRecord, serviceNodeRecord, sortedMap } from '@tribune/http-api';
import type { HealthCheck, Node } from '@tribune/model';
import type { NodeServices, ServiceNode } from '@tribune/state-store';
import { RowMemo } from '../../http/answers/row-memo';

/** `/v1/catalog/node/`: services by id. */
export function nodeServicesJson({ node, services }: NodeServices): unknown {
  const byId = Object.fromEntries(
    services.map((service) => [localText.print(service.id) as string, instanceRecord.print(service)]),
  );
  return { Node: nodeRecord.print(node), Services: sortedMap(byId) };
}

/** `/v1/catalog/node-services/`: services as a list; `null` when there are none. */
export function nodeServiceListJson({ node, services }: NodeServices): unknown {
  const list = services.map((service) => instanceRecord.print(service));
  return { Node: nodeRecord.print(node), Services: list.length === 0 ? null : list };
}

export const nodeRows = new RowMemo<Node>(
  (node) => nodeRecord.print(node),
  (node) => [node],
);
export const serviceNodeRows = new RowMemo<ServiceNode>(
  (row) => serviceNodeRecord.print(row),
  ({ service, node }) => [service, node],
);
export const checkRows = new RowMemo<HealthCheck>(
  (check) => checkRecord.print(check),
  (check) => [check],
);
