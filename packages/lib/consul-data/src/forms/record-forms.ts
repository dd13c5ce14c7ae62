import * as api from '@tribune/http-api';
import type { CheckServiceNode, HealthCheck, Node, ServiceInstance } from '@tribune/model';

type Fields = Readonly<Record<string, unknown>>;
type Renaming = (value: never) => unknown;

/** Gives fields the names of their members, at every depth. Undefined: a value of this type has these names already. */
function renamingOf({ container, members }: api.Type<unknown>): Renaming | undefined {
  if (container) {
    const item = renamingOf(container.of) as ((value: unknown) => unknown) | undefined;
    if (!item || container.kind === 'pointer') return item;
    if (container.kind === 'list') return (items: readonly unknown[]) => items.map(item);
    return (all: Fields) => Object.fromEntries(Object.entries(all).map(([key, one]) => [key, item(one)]));
  }
  if (!members?.some(({ name, field }) => name !== field)) return undefined;
  const parts = members.map(({ name, field, type }) => ({ name, field, rename: renamingOf(type) }));
  return (row: Fields) => {
    const renamed: Record<string, unknown> = {};
    for (const { name, field, rename } of parts) {
      const value = row[field];
      if (value !== undefined) renamed[name] = rename && value !== null ? rename(value as never) : value;
    }
    return renamed;
  };
}

/** The rows of the catalog with Consul's names, exactly as they were registered: lists and maps that are `null` stay so. */
export const nodeRecord = renamingOf(api.nodeRecord) as (row: Node) => object;
export const checkRecord = renamingOf(api.checkRecord) as (row: HealthCheck) => object;
const instance = renamingOf(api.instanceRecord) as (row: ServiceInstance) => object;

export const instanceRecord = (row: ServiceInstance, weights = row.weights): object =>
  Object.assign(instance(weights === row.weights ? row : { ...row, weights }), {
    Connect: { Native: row.connectNative },
  });

/** An instance with its node and checks. */
export const healthRecord = ({ node, service, checks }: CheckServiceNode): object => ({
  Node: nodeRecord(node),
  Service: instanceRecord(service),
  Checks: checks.map(checkRecord),
});

/** An instance and its node, flat. */
export const serviceNodeRecord = (node: Node, row: ServiceInstance): object => ({
  ...nodeRecord(node),
  NodeMeta: node.meta,
  ...Object.fromEntries(Object.entries(instanceRecord(row)).map(([name, value]) => [`Service${name}`, value])),
  ServiceName: row.service,
  CreateIndex: row.createIndex,
  ModifyIndex: row.modifyIndex,
});
