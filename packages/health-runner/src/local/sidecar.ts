import {
  hasIpv6Mesh,
  EMPTY_CHECK_DEFINITION,
  sidecarIdOf,
  type CheckDefinition,
  type JsonObject,
  type ServiceDefinition,
  type ServicePort,
} from '@tribune/model';
import { proxyOf, type LocalNode } from '@tribune/protocol';
import { localName, withSuffix, type StoredName } from '@tribune/tenancy';
import type { PortRange } from '../options';
import type { LocalServiceRecord } from './local-records';

export type Registered = Pick<LocalServiceRecord, 'id' | 'service'>;

export interface SidecarOptions {
  readonly sidecarPorts: PortRange;
  readonly node: Pick<LocalNode, 'address' | 'meta'>;
}

/**
 * The definition of a service's sidecar proxy with defaults for missing fields: id, name, tags, metadata, destination,
 * a free port, and two checks (it listens; its service is healthy).
 */
export function expandSidecar(
  parent: ServiceDefinition,
  registered: () => readonly Registered[],
  { sidecarPorts: ports, node }: SidecarOptions,
): { readonly definition: ServiceDefinition } | { readonly problem: string } {
  const given = parent.sidecar!;
  const owner = parent.service;
  const id = sidecarIdOf(owner.id);
  const port = given.service.port || freePort(id, registered(), ports);
  if (port === undefined) {
    const reason =
      ports.max > 0
        ? `none left in the configured range [${ports.min}, ${ports.max}]`
        : 'auto-assignment disabled in config';
    return { problem: `Invalid SidecarService: no port provided for sidecar_service and ${reason}` };
  }
  const loopback = hasIpv6Mesh(node) ? '::1' : '127.0.0.1';
  const service = {
    ...given.service,
    id,
    service: given.service.service || withSuffix(owner.service, '-sidecar-proxy'),
    kind: given.service.kind || 'connect-proxy',
    tags: given.service.tags ?? owner.tags,
    meta: given.service.meta ?? owner.meta,
    address: given.service.address || owner.address,
    locality: given.service.locality ?? owner.locality,
    port,
    proxy: sidecarProxy(given.service.proxy ?? {}, owner, loopback),
  };
  const listener = service.address || String(service.proxy.LocalServiceAddress ?? loopback);
  const checks = given.checks.length > 0 ? given.checks : defaultChecks(owner.id, listener, port);
  return { definition: { service, checks, token: given.token || parent.token } };
}

function sidecarProxy(given: JsonObject, owner: ServiceDefinition['service'], loopback: string): JsonObject {
  return proxyOf({
    ...given,
    DestinationServiceName: given.DestinationServiceName || localName(owner.service),
    DestinationServiceID: given.DestinationServiceID || localName(owner.id),
    ...(given.LocalServiceSocketPath ? {} : localService(given, owner, loopback)),
    ...(!given.LocalServicePorts && owner.ports?.length && { LocalServicePorts: owner.ports.map(portJson) }),
  });
}

const portJson = ({ name, port, isDefault }: ServicePort): JsonObject => ({
  ...{ Name: name, Port: port },
  ...(isDefault && { Default: true }),
});

/** The address of the service for the proxy: its socket, or its port on this machine. */
function localService(given: JsonObject, owner: ServiceDefinition['service'], loopback: string): JsonObject {
  const isComplete = Boolean(given.LocalServiceAddress && given.LocalServicePort);
  if (!isComplete && owner.socketPath) return { LocalServiceSocketPath: owner.socketPath };
  return {
    LocalServiceAddress: given.LocalServiceAddress || loopback,
    LocalServicePort: given.LocalServicePort || owner.port,
  };
}

/** Its previous port, or the lowest that no service of this agent uses. */
function freePort(id: string, registered: readonly Registered[], { min, max }: PortRange): number | undefined {
  if (max <= 0) return undefined;
  const inRange = registered.filter(({ service }) => service.port >= min && service.port <= max);
  const before = inRange.find((record) => record.id === id);
  if (before) return before.service.port;
  const used = new Set(inRange.map(({ service }) => service.port));
  for (let port = min; port <= max; port++) if (!used.has(port)) return port;
  return undefined;
}

function defaultChecks(ownerId: StoredName, address: string, port: number): CheckDefinition[] {
  const host = address.includes(':') ? `[${address}]` : address;
  return [
    { ...EMPTY_CHECK_DEFINITION, name: 'Connect Sidecar Listening', tcp: `${host}:${port}`, intervalNs: 10e9 },
    { ...EMPTY_CHECK_DEFINITION, name: `Connect Sidecar Aliasing ${localName(ownerId)}`, aliasService: ownerId },
  ];
}
