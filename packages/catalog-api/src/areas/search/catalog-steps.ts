import type { ServiceInstance } from '@tribune/model';
import { joinHostPort } from '@tribune/platform';
import { localName, NO_NAME, type StoredName } from '@tribune/tenancy';
import { Matches, type Position, type Step, type Visited } from './finding';
import type { SearchScope } from './search-scope';

/** Names and tags of services, each service once. */
export function* serviceSteps(scope: SearchScope, [after]: Position): Generator<Step> {
  let group: ServiceGroup | undefined;
  for (const instance of scope.tables.services.byName(after)) {
    yield undefined;
    if (!scope.seesInstance(instance)) continue;
    if (group && !group.has(instance)) {
      yield group.visited();
      group = undefined;
    }
    group ??= new ServiceGroup(instance.service, scope);
    group.add(instance);
  }
  if (group) yield group.visited();
}

/** What instances of a service have in common. */
class ServiceGroup {
  private readonly tags = new Set<string>();
  private readonly matches: Matches;

  constructor(
    private readonly name: StoredName,
    scope: SearchScope,
  ) {
    this.matches = new Matches(scope);
    this.matches.look('Service', localName(name));
  }

  has({ service }: ServiceInstance): boolean {
    return service === this.name || service.toLowerCase() === this.name.toLowerCase();
  }

  add({ tags }: ServiceInstance): void {
    for (const tag of tags ?? []) {
      if (this.tags.has(tag)) continue;
      this.tags.add(tag);
      this.matches.look('Tag', tag);
    }
  }

  visited(): Visited {
    return this.matches.visited([this.name], { Kind: 'service', Service: localName(this.name) });
  }
}

/** Ids, addresses, metadata and check outputs of instances. */
export function* instanceSteps(scope: SearchScope, [node, serviceId = NO_NAME]: Position): Generator<Step> {
  const { needle, tables } = scope;
  const after = node === undefined ? undefined : { node, serviceId };
  for (const instance of tables.services.rows(after)) {
    if (!scope.seesInstance(instance)) {
      yield undefined;
      continue;
    }
    const [Node, Service, ServiceID] = [localName(instance.node), localName(instance.service), localName(instance.id)];
    const matches = new Matches(scope);
    if (scope.covers('services')) {
      // Ids usually contain the name of the service, which has been found already.
      if (needle.placeIn(ServiceID) >= 0 && needle.placeIn(Service) < 0) matches.look('ServiceID', ServiceID);
      const tagged = Object.values(instance.taggedAddresses ?? {}).map(({ address }) => address);
      matches.lookInAddresses(instance.address, tagged);
      // As it stands in a log line.
      const address = instance.address || scope.tables.nodes.get(instance.node)?.address;
      if (needle.hasPort && address) matches.look('Address', joinHostPort(address, instance.port));
    }
    if (scope.covers('metadata')) matches.lookInMeta(instance.meta);
    for (const output of scope.outputsOf(instance.node, instance.id)) matches.look('Output', output);
    yield matches.visited([instance.node, instance.id], { Kind: 'instance', Node, Service, ServiceID });
  }
}

/** Names, ids, addresses, metadata and check outputs of nodes. */
export function* nodeSteps(scope: SearchScope, [after]: Position): Generator<Step> {
  for (const row of scope.tables.nodes.rows(after)) {
    if (!scope.seesNode(row)) {
      yield undefined;
      continue;
    }
    const matches = new Matches(scope);
    if (scope.covers('nodes')) {
      matches.look('Node', localName(row.node));
      matches.look('ID', row.id);
      matches.lookInAddresses(row.address, Object.values(row.taggedAddresses ?? {}));
    }
    if (scope.covers('metadata')) matches.lookInMeta(row.meta);
    for (const output of scope.outputsOf(row.node, NO_NAME)) matches.look('Output', output);
    yield matches.visited([row.node], { Kind: 'node', Node: localName(row.node) });
  }
}
