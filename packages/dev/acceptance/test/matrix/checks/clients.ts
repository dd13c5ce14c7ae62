import { inParallel } from '../../../src/wire';
import type { Tenant } from '../fixture/tenants';
import { HttpConnections } from '../transports/http';

const CLIENTS = 48;

/** Runs a task for each item, in several clients at a time. A task has its client's connections to itself. */
export async function inClients<T>(
  items: readonly T[],
  task: (item: T, http: HttpConnections) => Promise<void>,
): Promise<void> {
  const all = Array.from({ length: CLIENTS }, () => new HttpConnections());
  const idle = [...all];
  try {
    await inParallel(items.length, CLIENTS, async (at) => {
      const http = idle.pop()!;
      await task(items[at]!, http);
      idle.push(http);
    });
  } finally {
    for (const http of all) http.close();
  }
}

/** Lists the operations of each tenant. One list for all tenants keeps the clients busy, and concurrent requests share fences and commits. */
export const inEach = <Operation>(
  operations: readonly Operation[],
  tenants: readonly Tenant[],
  exists: (operation: Operation, tenant: Tenant) => boolean,
): readonly (readonly [Operation, Tenant])[] =>
  tenants.flatMap((tenant) =>
    operations.filter((operation) => exists(operation, tenant)).map((operation) => [operation, tenant] as const),
  );
