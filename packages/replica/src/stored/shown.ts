import type { Topic } from '@tribune/protocol';
import type { StoredName } from '@tribune/tenancy';

/** The fields of a node, an instance or a check by which answers about different subjects are compared. */
export interface ShownRow {
  readonly node?: StoredName | undefined;
  readonly address?: string | undefined;
  /** Only an instance has it. */
  readonly service?: StoredName | undefined;
  readonly checkId?: string | undefined;
  readonly serviceId?: string | undefined;
  readonly status?: string | undefined;
}

/** What a stored answer says about things that other answers show, too. */
export interface Shown {
  /** The address of each node, and the status of each check of a node. */
  readonly nodes: readonly (readonly [key: string, value: string])[];
  /** The services that it has instances of. */
  readonly services: readonly StoredName[];
}

export function shownBy(rows: Iterable<ShownRow>): Shown {
  const [nodes, services] = [new Map<string, string>(), new Set<StoredName>()];
  for (const { node, address, service, checkId, serviceId, status } of rows) {
    if (service) services.add(service);
    else if (node && checkId && status && !serviceId) nodes.set(`${node} ${checkId}`.toLowerCase(), status);
    else if (node && address !== undefined) nodes.set(node.toLowerCase(), address);
  }
  return { nodes: [...nodes], services: [...services] };
}

export function includes({ nodes, services }: Shown, topic: Topic): boolean {
  if (topic.kind === 'node') return nodes.some(([key]) => key === topic.node.toLowerCase());
  return topic.kind === 'service' && services.some((one) => one.toLowerCase() === topic.service.toLowerCase());
}

/** Returns about as many bytes as it takes in the file. */
export const sizeOfShown = ({ nodes, services }: Shown): number => 48 * (nodes.length + services.length);
