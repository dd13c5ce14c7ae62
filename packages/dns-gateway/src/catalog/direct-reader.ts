import type { Clock, Logger } from '@tribune/platform';
import type { CatalogApi } from '@tribune/protocol';
import type { StoredName } from '@tribune/tenancy';
import { CatalogFetch } from '../cache/catalog-fetch';
import type { CatalogReader, Lookup } from './catalog-reader';

export interface DirectCollaborators {
  readonly catalog: Pick<CatalogApi, 'instances' | 'listNodes'>;
  readonly clock: Clock;
  readonly logger: Logger;
}

/** One query reads few names, and needs each result until it is answered. */
const OF_ONE_QUERY = { keepMs: Infinity, entriesMax: 1_024 };

/** Reads services and nodes for one query, with every write that was acknowledged before. `mirror` knows the nodes' addresses, and '' is the own datacenter. */
export function directReader(
  mirror: CatalogReader,
  datacenter: string,
  collaborators: DirectCollaborators,
): CatalogReader {
  const { catalog } = collaborators;
  const where = { consistency: 'linearizable', ...(datacenter && { datacenter }) } as const;
  const reader = <T>(read: (name: StoredName) => Promise<T>): ((name: StoredName) => Lookup<T>) => {
    const ask = async (name: StoredName) => ({ value: await read(name) });
    const { lookup } = new CatalogFetch(ask, collaborators, OF_ONE_QUERY);
    return (name) => {
      const found = lookup(name);
      if (found.kind === 'known') return { ...found, sources: [] };
      return found.kind === 'awaited' ? found : { kind: 'unreachable' };
    };
  };
  return {
    node: reader(async (node) => (await catalog.listNodes({ ...where, node })).value[0]),
    instances: reader(async (service) => {
      const { value } = await catalog.instances({ ...where, service });
      return value.length > 0 ? value : undefined;
    }),
    connectInstances: reader(async (service) => (await catalog.instances({ ...where, service, connect: true })).value),
    isAboveNode: (name) => mirror.isAboveNode(name),
    nodeWithAddress: (address) => mirror.nodeWithAddress(address),
  };
}
