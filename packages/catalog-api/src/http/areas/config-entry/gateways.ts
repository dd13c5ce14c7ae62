import { lacksAmong, may, NO_LACKS, toRead, VisibleTables, type Grant } from '@tribune/acl';
import {
  apiGateway,
  gatewayServiceRecord,
  gatewayServices,
  ingressGateway,
  isSameName,
  terminatingGateway,
  type GatewayService,
  type IngressGateway,
  type LinkedGateway,
  type Stored,
} from '@tribune/config-entry';
import { entriesIndex, ENTRY_WATCHES, StoredEntries } from '@tribune/config-entry/stored-entries';
import { isWildcard } from '@tribune/model';
import { frozenTables, maxIndex, serviceIndex, type ReadTables } from '@tribune/state-store';
import type { StoredName } from '@tribune/tenancy';
import type { Evaluated } from '../../answers/content';
import type { QueryRun } from '../../../core/queries/query-run';
import { meshServicesIn } from '../../../core/catalog/mesh-services';
import { withOwnerOfPort } from '../../../core/catalog/gateways';

const storedGateways = (entries: StoredEntries): readonly Stored<LinkedGateway>[] => [
  ...entries.stored(apiGateway),
  ...entries.stored(ingressGateway),
  ...entries.stored(terminatingGateway),
];

/** The services behind all gateways, or behind one. */
export async function gatewayLinks(
  tables: ReadTables,
  run: QueryRun,
  gateway?: string,
): Promise<readonly GatewayService[]> {
  const entries = new StoredEntries(tables);
  const gateways = storedGateways(entries).filter(
    ({ entry }) => gateway === undefined || isSameName(entry.Name, gateway),
  );
  if (gateways.length === 0) return [];
  const services = await meshServicesIn(run, tables);
  const links: (readonly GatewayService[])[] = [];
  await run.each(gateways, (one) => void links.push(gatewayServices(one, entries, services)));
  return links.flat();
}

export const hasWildcard = ({ Listeners }: IngressGateway): boolean =>
  (Listeners ?? []).some(({ Services }) => Services?.some(({ Name }) => isWildcard(Name)));

/** This rises when a service, or the one that has this named port, joins or leaves the catalog or the mesh. */
const presenceIndex = (tables: ReadTables, service: StoredName): number =>
  Math.max(
    ...withOwnerOfPort(service).flatMap((name) =>
      [false, true].map((connect) => serviceIndex(tables, name, { connect, checks: false })),
    ),
  );

/** Returns the index of the registrations on which the services of a gateway depend. Others do not end its blocking queries. */
function registrationsIndex(tables: ReadTables, name: StoredName): number {
  const entries = new StoredEntries(tables);
  const ingress = entries.get(ingressGateway, name);
  const linked = (entries.get(terminatingGateway, name)?.Services ?? []).map(({ Name }) => Name);
  const dependsOnAll = entries.get(apiGateway, name) ?? ((ingress && hasWildcard(ingress)) || linked.some(isWildcard));
  if (dependsOnAll) return maxIndex(tables, 'services');
  return linked.reduce((index, service) => Math.max(index, presenceIndex(tables, service)), 0);
}

/** Returns the index of the {@link gatewaysTo} a service that are ingress gateways. */
export function ingressLinksIndex(tables: ReadTables, service: StoredName): number {
  const dependsOnService = new StoredEntries(tables).ofKind(ingressGateway).some(hasWildcard);
  return Math.max(entriesIndex(tables), dependsOnService ? presenceIndex(tables, service) : 0);
}

export function gatewayServicesOf(
  tables: ReadTables,
  gateway: StoredName,
  { authorizer }: Grant,
  hasTenants: boolean,
): Evaluated {
  let lacks = NO_LACKS;
  return {
    isFiltered: () => lacks.length > 0,
    lacks: () => lacks,
    index: Math.max(entriesIndex(tables), registrationsIndex(tables, gateway)),
    watch: [...ENTRY_WATCHES, 'services'],
    content: {
      kind: 'deferred',
      make: async (run) => {
        // A wildcard also leads to services whose nodes the token may not read.
        const all = tables instanceof VisibleTables ? tables.all : tables;
        const links = await gatewayLinks(frozenTables(all), run, gateway);
        const visible = links.filter(({ Service }) => may(authorizer, toRead.service(Service.Name)));
        const needed = links.values().map(({ Service }) => toRead.service(Service.Name));
        lacks = lacksAmong(authorizer, needed);
        return { kind: 'json', value: visible.map((one) => gatewayServiceRecord.print(one, hasTenants)) };
      },
    },
  };
}
