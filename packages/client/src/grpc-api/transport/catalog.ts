import { instanceOf, type Instance, type InstanceRecord } from '../../services/instance';
import type { InstanceQuery } from '../../services/services';
import type { CatalogCalls } from '../../transport/transport';
import type * as proto from '../proto/catalog';
import { type Calls, needsHttp } from './calls';
import { type Change, inByteOrder, mirror } from './mirror';

export const catalogCalls = (catalog: Calls<'catalog'>, own: string | undefined): CatalogCalls => ({
  async instances(service, query) {
    refuseNear(query);
    const { passing: passingOnly = true, tags, datacenter, signal } = query;
    const request = { service, passingOnly, tags, datacenter: datacenter || own };
    const { instances, filteredByAcls, missingPermission } = await catalog.send('instances', request, {
      signal,
      tenant: query,
    });
    return { rows: instances.map(instanceFrom), isFiltered: filteredByAcls, missingPermission };
  },
  watch(service, query) {
    const events = catalog.watch('watch', { service, datacenter: query.datacenter || own }, { tenant: query });
    const open = mirror(events, (event) => changeOf(event, query), query.signal);
    return () => {
      refuseNear(query);
      return open();
    };
  },
});

function refuseNear({ near }: InstanceQuery): void {
  if (near) throw needsHttp('near: instances cannot be sorted by their distance');
}

/** A watch has all instances of its service, so one that no longer matches the query counts as removed. */
function changeOf({ snapshot, delta }: proto.WatchEvent, query: InstanceQuery): Change<Instance> {
  const changed = snapshot?.instances ?? delta?.upserts ?? [];
  return {
    isSnapshot: snapshot !== undefined,
    upserts: changed.filter((one) => matches(one, query)).map((one) => [keyOfInstance(one), instanceFrom(one)]),
    removals: [...changed.map(keyOfInstance), ...(delta?.removals ?? []).map((one) => keyOf(one.node, one.serviceId))],
  };
}

function matches({ service, status }: proto.Instance, { passing = true, tags = [] }: InstanceQuery): boolean {
  const own = service!.tags.map((tag) => tag.toLowerCase());
  const isHealthy = status === 'passing' || service!.protected;
  return (isHealthy || !passing) && tags.every((tag) => own.includes(tag.toLowerCase()));
}

const keyOf = (node: string, id: string): string => inByteOrder(`${node}\0${id}`.toLowerCase());
const keyOfInstance = ({ node, service }: proto.Instance): string => keyOf(node!.node, service!.id);

/** Agents always send the node, the service and its weights. */
const instanceFrom = (instance: proto.Instance): Instance => instanceOf(instance as InstanceRecord);
