import type { RegisteredService } from '@tribune/config-entry';
import type { ServiceInstance } from '@tribune/model';
import type { ReadTables } from '@tribune/state-store';
import type { StoredName } from '@tribune/tenancy';
import type { QueryRun } from '../queries/query-run';

/** The service with this name, in each letter case, unless it is a proxy or a gateway. */
export function meshServicesNamed(tables: ReadTables, name: StoredName): readonly RegisteredService[] {
  const found = new MeshServices(tables);
  for (const instance of tables.services.named(name)) found.add(instance);
  return found.all;
}

/** The services of the catalog that are neither proxies nor gateways. */
export async function meshServicesIn(run: QueryRun, tables: ReadTables): Promise<readonly RegisteredService[]> {
  const found = new MeshServices(tables);
  await run.each([...tables.services.byName()], (instance) => found.add(instance));
  return found.all;
}

class MeshServices {
  private readonly byName = new Map<string, RegisteredService>();

  constructor(private readonly tables: ReadTables) {}

  add({ service: name, kind, connectNative, createIndex }: ServiceInstance): void {
    if (kind !== '') return;
    const known = this.byName.get(name);
    this.byName.set(name, {
      name,
      isInMesh: known?.isInMesh ?? this.tables.services.hasConnectFor(name),
      isPlain: known?.isPlain === true || !connectNative,
      createIndex: Math.min(known?.createIndex ?? createIndex, createIndex),
    });
  }

  get all(): readonly RegisteredService[] {
    return [...this.byName.values()];
  }
}
