import type { Node, ServiceInstance } from '@tribune/model';
import { joinHostPort } from '@tribune/platform';
import { localName, NO_NAME, type StoredName } from '@tribune/tenancy';
import { isOfPass, Matches, type Pass, type Position, type Step, type Visited } from './finding';
import type { SearchScope } from './search-scope';

/** Names and tags of services, each service once. */
export function* serviceSteps(scope: SearchScope, [after]: Position, pass: Pass): Generator<Step> {
  let group: ServiceGroup | undefined;
  for (const instance of scope.tables.services.byName(after)) {
    yield undefined;
    if (!isOfPass(pass, isExactService, scope, instance) || !scope.seesInstance(instance)) continue;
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
export function* instanceSteps(scope: SearchScope, [node, serviceId = NO_NAME]: Position, pass: Pass): Generator<Step> {
  const after = node === undefined ? undefined : { node, serviceId };
  for (const instance of scope.tables.services.rows(after)) {
    if (!isOfPass(pass, isExactInstance, scope, instance) || !scope.seesInstance(instance)) {
      yield undefined;
      continue;
    }
    const [Node, Service, ServiceID] = [localName(instance.node), localName(instance.service), localName(instance.id)];
    const matches = new Matches(scope);
    if (scope.covers('services')) lookAtInstance(scope, instance, matches);
    if (scope.covers('metadata')) matches.lookInMeta(instance.meta);
    for (const output of scope.outputsOf(instance.node, instance.id)) matches.look('Output', output);
    yield matches.visited([instance.node, instance.id], { Kind: 'instance', Node, Service, ServiceID });
  }
}

function lookAtInstance(scope: SearchScope, instance: ServiceInstance, matches: Matches): void {
  const [node, service, id] = [localName(instance.node), localName(instance.service), localName(instance.id)];
  // Ids usually contain the name of the service, which has been found already.
  const isServiceFound = scope.isAllIn(service);
  if (!isServiceFound || (scope.isExact(id) && !scope.isExact(service))) matches.look('ServiceID', id);
  matches.lookInAddresses(instance.address, taggedAddresses(instance));
  if (scope.needles.some(({ port }) => port !== undefined)) matches.look('Address', addressWithPort(scope, instance));
  // Several words single out instances by what they share with others: `checkout worker-28`.
  if (scope.needles.length === 1 || isServiceFound || scope.isAllIn(node)) return;
  matches.look('Service', service);
  matches.look('Node', node);
  for (const tag of instance.tags ?? []) matches.look('Tag', tag);
}

const taggedAddresses = (instance: ServiceInstance): readonly string[] =>
  Object.values(instance.taggedAddresses ?? {}).map(({ address }) => address);

/** As it stands in a log line. */
function addressWithPort({ tables }: SearchScope, instance: ServiceInstance): string {
  const address = instance.address || tables.nodes.get(instance.node)?.address;
  return address ? joinHostPort(address, instance.port) : '';
}

const isExactService = (scope: SearchScope, { service }: ServiceInstance): boolean => scope.isExact(localName(service));

/** Both passes ask this of every instance, so it makes no text that cannot be the one. */
const isExactInstance = (scope: SearchScope, instance: ServiceInstance): boolean =>
  scope.covers('services') &&
  (scope.isExact(localName(instance.id)) ||
    scope.isExact(instance.address) ||
    taggedAddresses(instance).some((address) => scope.isExact(address)) ||
    (scope.needles.some(({ port }) => port === instance.port) && scope.isExact(addressWithPort(scope, instance))));

const isExactNode = (scope: SearchScope, row: Node): boolean =>
  scope.covers('nodes') &&
  [localName(row.node), row.id, row.address, ...Object.values(row.taggedAddresses ?? {})].some((text) =>
    scope.isExact(text),
  );

/** Names, ids, addresses, metadata and check outputs of nodes. */
export function* nodeSteps(scope: SearchScope, [after]: Position, pass: Pass): Generator<Step> {
  for (const row of scope.tables.nodes.rows(after)) {
    if (!isOfPass(pass, isExactNode, scope, row) || !scope.seesNode(row)) {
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
