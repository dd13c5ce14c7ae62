import { Controller, Inject } from '@nestjs/common';
import { toRead } from '@tribune/acl';
import type { ServiceInstance } from '@tribune/model';
import { notFound } from '@tribune/platform/http-error';
import { hasTenants, usageOf, usageOfInstances, type ReadTables, type Usage } from '@tribune/state-store';
import { tenantOf } from '@tribune/tenancy';
import { CATALOG } from '../../../core/catalog/topics';
import { readOptions } from '../../read-options';
import { needs } from '../../answers/read-access';
import { FRESH, queryMetaJson, Reads } from '../../answers/reads';
import type { Call } from '../../call';
import type { Answering, Reply } from '../../reply';
import { Serves } from '../../route';
import type { CatalogApiOptions } from '../../../wiring/options';
import { OPTIONS } from '../../../wiring/tokens';

/** Number of registered nodes, services and instances. */
@Controller()
export class UsageController {
  constructor(
    private readonly reads: Reads,
    @Inject(OPTIONS) private readonly options: CatalogApiOptions,
  ) {}

  @Serves('GET /v1/operator/utilization')
  utilization(): Reply {
    throw notFound('operator utilization requires Consul Enterprise');
  }

  @Serves('GET /v1/operator/usage')
  usage(call: Call): Answering | Promise<Answering> {
    const { consistency } = readOptions(call, 0);
    const evaluate = (tables: ReadTables) => {
      const index = Math.max(tables.indexes.get('services'), tables.indexes.get('nodes'), 1);
      const value = {
        Usage: { [this.options.datacenter]: usageJson(tables) },
        ...queryMetaJson(index, FRESH, consistency),
      };
      return { index, watch: ['services', 'nodes'], content: { kind: 'json', value } as const };
    };
    return this.reads.serve(call, {
      topics: CATALOG,
      access: needs(toRead.operator()),
      family: 'discovery',
      cacheable: true,
      evaluate,
      variant: consistency,
      crossesTenants: true,
    });
  }
}

function usageJson(tables: ReadTables): object {
  const { services, instances, meshInstances, billable, nodes } = usageOf(tables);
  return {
    Services: services,
    ServiceInstances: instances,
    ConnectServiceInstances: meshInstances,
    BillableServiceInstances: billable,
    Nodes: nodes,
    ...(hasTenants(tables) && tenantUsageJson(tables)),
  };
}

/** Each member is a map by partition and then by namespace, which lacks the namespaces without instances. */
function tenantUsageJson({ services }: ReadTables): object {
  const partitions = new Map<string, Map<string, ServiceInstance[]>>();
  for (const instance of services.rows()) {
    const { partition, namespace } = tenantOf(instance.id);
    const namespaces = partitions.get(partition) ?? partitions.set(partition, new Map()).get(partition)!;
    (namespaces.get(namespace) ?? namespaces.set(namespace, []).get(namespace)!).push(instance);
  }
  const usages = [...partitions].map(
    ([partition, namespaces]) =>
      [partition, [...namespaces].map(([name, rows]) => [name, usageOfInstances(rows)] as const)] as const,
  );
  const byTenant = (pick: (usage: Omit<Usage, 'nodes'>) => unknown): object =>
    Object.fromEntries(
      usages.map(([partition, all]) => [
        partition,
        Object.fromEntries(all.map(([name, usage]) => [name, pick(usage)])),
      ]),
    );
  return {
    PartitionNamespaceServices: byTenant((usage) => usage.services),
    PartitionNamespaceServiceInstances: byTenant((usage) => usage.instances),
    PartitionNamespaceConnectServiceInstances: byTenant((usage) => usage.meshInstances),
    PartitionNamespaceBillableServiceInstances: byTenant((usage) => usage.billable),
  };
}
