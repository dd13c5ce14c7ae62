import { serviceDefaults } from '@tribune/config-entry';
import { namedPort, type CheckServiceNode, type NamedPort } from '@tribune/model';
import type { StoredName } from '@tribune/tenancy';
import type { KnownServices } from '../recorded-catalog';
import type { Surroundings } from '../surroundings';

/** The entries, which all datacenters share, and the services of one of them. */
export type Linking = Pick<Surroundings, 'configuration'> & { readonly catalog: KnownServices };

/** The port that a name in the entry of a terminating gateway stands for, in lower case. A service with this very name comes first. */
export function linkedPort(name: StoredName, { configuration, catalog }: Linking): NamedPort | undefined {
  const found = namedPort(name);
  if (!found || catalog.instances(name).length > 0) return undefined;
  if (configuration.entries.get(serviceDefaults, name)?.Destination) return undefined;
  return { service: found.service, port: found.port.toLowerCase() };
}

/** Of all named ports that some of the instances have, in lower case. */
export const portNames = (instances: readonly CheckServiceNode[]): readonly string[] =>
  [...new Set(instances.flatMap(({ service }) => service.ports ?? []).map(({ name }) => name.toLowerCase()))].sort();

/** '' for instances without named ports. */
export const defaultPortName = (instances: readonly CheckServiceNode[]): string =>
  instances.flatMap(({ service }) => service.ports ?? []).find(({ isDefault }) => isDefault)?.name ?? '';

/** The instances that have the port, as if it were their only one. */
export const instancesAt = (port: string, instances: readonly CheckServiceNode[]): readonly CheckServiceNode[] =>
  instances.flatMap((instance) => {
    const found = instance.service.ports?.find(({ name }) => name.toLowerCase() === port);
    return found ? [{ ...instance, service: { ...instance.service, port: found.port } }] : [];
  });
