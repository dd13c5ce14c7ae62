import { proxyDestinationId, type CheckServiceNode, type HealthCheck, type ServiceInstance } from '@tribune/model';
import type { Registration } from '../registration/registration';
import type { Surroundings } from '../surroundings';

/** A path of the own service that is reachable without the mesh, such as one for health checks. */
export interface ExposedPath {
  readonly path: string;
  /** Where the proxy offers it. */
  readonly listenerPort: number;
  /** Where the service serves it. */
  readonly localPort: number;
  readonly protocol: string;
  /** The only ones that may use it: this machine and this address of it. @default everybody */
  readonly onlyFrom?: string;
}

const NONE: readonly never[] = [];

export const exposedPaths = ({ Expose }: Registration): readonly ExposedPath[] =>
  (Expose.Paths ?? []).map(({ Path, ListenerPort, LocalPathPort, Protocol }) => ({
    path: Path,
    listenerPort: ListenerPort,
    localPort: LocalPathPort,
    protocol: Protocol || 'http',
  }));

/** Paths for the checks of the service that its agent sends through the proxy. */
export function exposedChecks(
  instance: ServiceInstance,
  { Expose, identity }: Registration,
  { catalog }: Surroundings,
): readonly ExposedPath[] {
  if (!Expose.Checks) return NONE;
  const own = catalog
    .instances(identity)
    .find(({ node, service }) => node.node === instance.node && service.id === proxyDestinationId(instance));
  return own ? own.checks.flatMap((check) => pathOf(check, own) ?? []) : NONE;
}

function pathOf({ exposedPort, definition }: HealthCheck, { node }: CheckServiceNode): ExposedPath | undefined {
  const { HTTP, GRPC } = definition;
  const url = typeof HTTP === 'string' ? HTTP : typeof GRPC === 'string' ? `http://${GRPC}` : '';
  if (exposedPort === 0 || !URL.canParse(url)) return undefined;
  const { port, pathname } = new URL(url);
  const common = { listenerPort: exposedPort, localPort: Number(port || 80), onlyFrom: node.address };
  return HTTP
    ? { ...common, path: pathname, protocol: 'http' }
    : { ...common, path: '/grpc.health.v1.Health/Check', protocol: 'http2' };
}
