import type { LocalPort, Sidecar } from '@tribune/mesh';
import { SAME_AS_CALLER, speaksHttp2 } from './http-options';
import { milliseconds, ownResource, socketAddress, type Message } from '../message';

/** The service that the sidecar stands for. */
export const LOCAL_APP = 'local_app';
const CONNECT_TIMEOUT_MS = 5_000;

export function localCluster({ settings, local, protocol }: Sidecar): Message {
  if (settings.EnvoyLocalClusterJSON) return ownResource(settings.EnvoyLocalClusterJSON);
  return {
    ...localAddress(LOCAL_APP, local.port, { settings, local }),
    typedExtensionProtocolOptions: speaksHttp2(protocol) ? SAME_AS_CALLER : undefined,
  };
}

/** The cluster of a named port of the service. */
export const portCluster = (name: string): string => `${LOCAL_APP}_${name}`;

export const localPortCluster = ({ name, port, protocol }: LocalPort, { settings, local }: Sidecar): Message => ({
  ...localAddress(portCluster(name), port, { settings, local: { ...local, socketPath: '' } }),
  typedExtensionProtocolOptions: speaksHttp2(protocol) ? SAME_AS_CALLER : undefined,
});

/** A port of the own service. */
export function localAddress(
  name: string,
  port: number,
  { settings, local }: Pick<Sidecar, 'settings' | 'local'>,
): Message {
  const address = local.socketPath === '' ? socketAddress(local.address, port) : { pipe: { path: local.socketPath } };
  const timeoutMs = settings.LocalConnectTimeoutMs < 1 ? CONNECT_TIMEOUT_MS : settings.LocalConnectTimeoutMs;
  const maxConnections = settings.MaxInboundConnections;
  return {
    name,
    type: 'STATIC',
    connectTimeout: milliseconds(timeoutMs),
    loadAssignment: { clusterName: name, endpoints: [{ lbEndpoints: [{ endpoint: { address } }] }] },
    circuitBreakers: maxConnections > 0 ? { thresholds: [{ maxConnections }] } : undefined,
  };
}
