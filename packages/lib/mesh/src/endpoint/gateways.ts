import {
  gatewayServices,
  isSameName,
  ROUTING_KINDS,
  terminatingGateway,
  type TerminatingGateway,
} from '@tribune/config-entry';
import { namedPort, type CheckServiceNode } from '@tribune/model';
import { qualifyLike, type StoredName } from '@tribune/tenancy';
import type { Surroundings } from '../surroundings';
import { linkedPort, portNames, type Linking } from '../terminating/outside-ports';
import { acceptingAt, type Accepting } from './named-port';

type Instances = readonly CheckServiceNode[];
type Reading = Pick<Surroundings, 'configuration' | 'catalog'>;

/** Who accepts connections of the mesh to a service, or to a named port of it: its proxies, and gateways to instances without one. */
export const acceptingHere = (name: StoredName, surroundings: Reading): Accepting =>
  accepting(name, (service) => surroundings.catalog.meshInstances(service), surroundings);

/** The same in another datacenter. */
export function acceptingThere(name: StoredName, datacenter: string, { configuration, catalog }: Reading): Accepting {
  const { value, isKnown } = catalog.fromServicesIn(datacenter, (services) =>
    accepting(name, (service) => catalog.remoteInstances(datacenter, service), { configuration, catalog: services }),
  );
  return isKnown ? value : { ...value, instances: undefined };
}

export const acceptingInstances = (name: StoredName, surroundings: Reading): Instances =>
  acceptingHere(name, surroundings).instances!;

function accepting(
  name: StoredName,
  proxiesOf: (service: StoredName) => Accepting['instances'],
  linking: Linking,
): Accepting {
  const gateways = terminatingGateways(name, linking);
  const isService = gateways.length > 0 && !linkedPort(name, linking);
  const { instances, ...called } = acceptingAt(name, proxiesOf, { isService });
  return { ...called, instances: instances && [...gateways, ...instances] };
}

/** Instances of the gateways through which a service outside of the mesh, or a named port of one, is reached. */
export function terminatingGateways(name: StoredName, linking: Linking): Instances {
  const { configuration, catalog } = linking;
  const gateways = configuration.stored(terminatingGateway).filter(({ entry }) => mayLeadTo(name, entry));
  if (gateways.length === 0 || !configuration.mayRead(name)) return [];
  const named = linkedPort(name, linking);
  if (named && !portNames(catalog.instances(named.service)).includes(named.port)) return [];
  const service = named?.service ?? name;
  const services = catalog.registeredService(service);
  return gateways
    .filter((gateway) =>
      gatewayServices(gateway, configuration.entries, services).some(
        ({ Service }) => isSameName(Service.Name, service) || isSameName(Service.Name, name),
      ),
    )
    .flatMap(({ entry }) => catalog.instances(entry.Name))
    .filter((instance) => instance.service.kind === 'terminating-gateway');
}

/** Otherwise no catalog has to be asked. */
function mayLeadTo(name: StoredName, { Services }: TerminatingGateway): boolean {
  const names = [qualifyLike(name, '*'), name, namedPort(name)?.service ?? name];
  return (Services ?? []).some(({ Name }) => names.some((one) => isSameName(Name, one)));
}

/** Whether a service can be called: it has proxies or gateways, or entries that lead to others. */
export const isInMesh = (service: StoredName, surroundings: Reading): boolean =>
  ROUTING_KINDS.some((kind) => surroundings.configuration.entries.get(kind, service)) ||
  acceptingInstances(service, surroundings).length > 0;
