import type { JsonObject } from '@tribune/http-api';
import { namedPort, type CheckServiceNode } from '@tribune/model';
import type { StoredName } from '@tribune/tenancy';

/** The instances that accept mesh traffic for a service, or for a named port of one. */
export interface Accepting {
  /** Undefined while another datacenter has not answered. */
  readonly instances: readonly CheckServiceNode[] | undefined;
  /** Who they are in their certificates. */
  readonly service: StoredName;
  /** '' for the service as a whole. */
  readonly port: string;
}

/** A service that is registered with the very name of a port comes first. `isService`: there is one, outside of the mesh. */
export function acceptingAt(
  name: StoredName,
  instancesOf: (service: StoredName) => Accepting['instances'],
  { isService = false } = {},
): Accepting {
  const own = instancesOf(name);
  const found = isService || own?.length ? undefined : namedPort(name);
  if (!found) return { instances: own, service: name, port: '' };
  const port = found.port.toLowerCase();
  const instances = instancesOf(found.service)?.filter((one) => hasPort(one, port));
  return { instances: own && instances, service: found.service, port };
}

/** Instances of earlier versions of a service can lack it. */
const hasPort = ({ service }: CheckServiceNode, port: string): boolean => {
  const ports = service.proxy?.['LocalServicePorts'];
  return Array.isArray(ports) && ports.some((one) => String((one as JsonObject)['Name']).toLowerCase() === port);
};
