import type { CheckServiceNode } from '@tribune/model';
import { instanceHealth } from '@tribune/state-store';
import { RowMemo } from '../../answers/row-memo';
import type { RowFilter } from '../../../core/queries/filter/row-filter';
import { healthJson } from '../health/health.json';
import { gatewayLinks } from '../config-entry/gateways';
import { additionsJson, ServiceSummaries, summaryJson, type ServiceSummary } from './service-summary';
import type { CatalogQuery } from './whole-catalog';

interface ListedService {
  readonly summary: ServiceSummary;
  readonly linkedServices: number;
  readonly hasProxy: boolean;
  readonly hasGateway: boolean;
}

const listedJson = ({ summary, linkedServices, hasProxy, hasGateway }: ListedService, hasTenants: boolean): object => ({
  ...summaryJson(summary, hasTenants, linkedServices),
  ConnectedWithProxy: hasProxy,
  ConnectedWithGateway: hasGateway,
});

const listed = new RowMemo<ListedService>(listedJson, (row) => [row]);
const listedWithHealth = new RowMemo<ListedService>(
  (row, hasTenants) => ({ ...listedJson(row, hasTenants), ...additionsJson(row.summary) }),
  (row) => [row],
);

/**
 * All services, proxies and gateways, with their health. The filter looks at instances.
 * @param hasReasons also how many instances are in each state, and why: not in Consul
 */
export const servicesQuery =
  (filter: RowFilter | undefined, hasReasons: boolean, hasTenants: boolean): CatalogQuery =>
  async (tables, run) => {
    const rows: CheckServiceNode[] = [];
    await run.each([...tables.services.byName()], (instance) => {
      const row = instanceHealth(tables, instance);
      if (row) rows.push(row);
    });
    const summaries = new ServiceSummaries();
    await run.each(filter ? await filter.select(rows, healthJson, run) : rows, (row) => summaries.add(row));
    const linkedServices = new Map<string, number>();
    const behindGateway = new Set<string>();
    await run.each(await gatewayLinks(tables, run), ({ Gateway, Service }) => {
      linkedServices.set(Gateway.Name, (linkedServices.get(Gateway.Name) ?? 0) + 1);
      if (summaries.get(Gateway.Name)) behindGateway.add(Service.Name);
    });
    const listOf = (summary: ServiceSummary): ListedService => ({
      summary,
      linkedServices: linkedServices.get(summary.name) ?? 0,
      hasProxy: summary.proxies > 0,
      hasGateway: summary.instances > 0 && behindGateway.has(summary.name),
    });
    return {
      kind: 'list',
      rows: summaries.sorted.map(listOf),
      encode: (hasReasons ? listedWithHealth : listed).encoder(hasTenants),
    };
  };
