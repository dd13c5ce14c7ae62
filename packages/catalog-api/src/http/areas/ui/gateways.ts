import type { Grant } from '@tribune/acl';
import { listIntentions, nameKey, serviceIntentions, type GatewayService } from '@tribune/config-entry';
import { StoredEntries } from '@tribune/config-entry/stored-entries';
import { joinHostPort } from '@tribune/platform';
import { instanceHealth } from '@tribune/state-store';
import { wildcardsOf } from '@tribune/model';
import { DEFAULT_NAME, localName, tenantOf } from '@tribune/tenancy';
import { RowMemo } from '../../answers/row-memo';
import { gatewayLinks } from '../config-entry/gateways';
import { readsIntention } from '../config-entry/intention-access';
import { intentionRows } from '../config-entry/intention.json';
import { ServiceSummaries, summaryJson, type ServiceSummary } from './service-summary';
import type { CatalogQuery } from './whole-catalog';

const summaryRows = new RowMemo<ServiceSummary>(summaryJson, (summary) => [summary]);

export interface ServedNames {
  readonly datacenter: string;
  readonly dnsDomains: readonly string[];
}

/** The services behind a gateway with their health, and the addresses under which it serves them. */
export const gatewayServicesQuery =
  (gateway: string, names: ServedNames, hasTenants: boolean): CatalogQuery =>
  async (tables, run) => {
    const summaries = new ServiceSummaries();
    await run.each(await gatewayLinks(tables, run, gateway), (link) => {
      const { name, addresses, instances } = summaries.named(link.Service.Name);
      for (const address of addressesOf(link, names)) addresses.add(address);
      // Several listeners can lead to the same service.
      if (instances > 0) return;
      for (const instance of tables.services.named(name)) {
        const row = instanceHealth(tables, instance);
        if (row) summaries.add(row);
      }
    });
    return { kind: 'list', rows: summaries.sorted, encode: summaryRows.encoder(hasTenants) };
  };

function addressesOf(
  { Service, Hosts, Port, GatewayKind }: GatewayService,
  { datacenter, dnsDomains }: ServedNames,
): string[] {
  if (Port === 0) return [];
  const kind = GatewayKind === 'api-gateway' ? GatewayKind : 'ingress';
  const { namespace } = tenantOf(Service.Name);
  const name = [localName(Service.Name), kind, ...(namespace === DEFAULT_NAME ? [] : [namespace]), datacenter].join(
    '.',
  );
  const hosts = Hosts?.length ? Hosts : dnsDomains.map((domain) => `${name}.${domain}`);
  return hosts.map((host) => joinHostPort(host.replace(/\.+$/, ''), Port));
}

/** The intentions for the services behind a gateway that the token may read, the most exact ones first. */
export const gatewayIntentionsQuery =
  (gateway: string, hasTenants: boolean, grant: Grant): CatalogQuery =>
  async (tables, run) => {
    const links = await gatewayLinks(tables, run, gateway);
    const names = new Set(links.flatMap(({ Service }) => [nameKey(Service.Name), ...wildcardsOf(Service.Name)]));
    const stored = names.size === 0 ? [] : new StoredEntries(tables).stored(serviceIntentions);
    const all = listIntentions(stored.filter(({ entry }) => names.has(nameKey(entry.Name))));
    const rows = all.filter((one) => readsIntention(grant, one));
    return { kind: 'list', rows, encode: intentionRows.encoder(hasTenants) };
  };
