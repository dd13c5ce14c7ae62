import { compareUtf8 } from '@tribune/http-api';
import { aggregatedStatus } from '@tribune/model';
import { localName, NO_NAME, tenantOf, unscoped, type StoredName } from '@tribune/tenancy';
import type { CatalogQuery } from './whole-catalog';
import { tenantJson } from '../../tenant-json';

/** How many nodes, instances of each service, and checks of each name are healthy. */
export const overviewQuery =
  (hasTenants: boolean): CatalogQuery =>
  async (tables, run) => {
    const [nodes, services, checks] = [new HealthCounts(), new HealthCounts(true), new HealthCounts()];
    await run.each([...tables.nodes.rows()], ({ node }) =>
      nodes.add(NO_NAME, aggregatedStatus(tables.checks.ofInstance(node, NO_NAME))),
    );
    await run.each([...tables.services.rows()], ({ node, id, service }) =>
      services.add(service, aggregatedStatus(tables.checks.ofInstance(node, id))),
    );
    await run.each([...tables.checks.rows()], ({ name, status }) => checks.add(unscoped(name), status));
    return {
      kind: 'members',
      members: { Nodes: nodes.json(hasTenants), Services: services.json(hasTenants), Checks: checks.json(hasTenants) },
    };
  };

interface Counts {
  total: number;
  passing: number;
  warning: number;
  critical: number;
}

class HealthCounts {
  private readonly byName = new Map<StoredName, Counts>();

  /** @param hasStoredNames the names are those of services, which say their tenants */
  constructor(private readonly hasStoredNames = false) {}

  add(name: StoredName, status: string): void {
    let counts = this.byName.get(name);
    if (!counts) this.byName.set(name, (counts = { total: 0, passing: 0, warning: 0, critical: 0 }));
    counts.total++;
    if (status === 'passing' || status === 'warning' || status === 'critical') counts[status]++;
  }

  json(hasTenants: boolean): readonly object[] | null {
    if (this.byName.size === 0) return null;
    return [...this.byName]
      .sort(([a], [b]) => compareUtf8(a, b))
      .map(([name, { total, passing, warning, critical }]) => ({
        ...(this.hasStoredNames
          ? { Name: localName(name), ...tenantJson(tenantOf(name), hasTenants) }
          : { Name: name || undefined }),
        Total: total,
        Passing: passing,
        Warning: warning,
        Critical: critical,
      }));
  }
}
