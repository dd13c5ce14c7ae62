import type { LocalAccessControl } from '@tribune/acl';
import type { TestMesh } from '@tribune/mesh/testing';
import { silentLogger, systemClock, systemRandom } from '@tribune/platform';
import { DISCOVERY_SERVICE, GrpcServer, type CatalogApi } from '@tribune/protocol';
import { dataplaneService } from '../dataplane/dataplane-service';
import { meshAuthority } from '../dataplane/mesh-authority';
import { serverDiscovery } from '../dataplane/server-discovery';
import { discoveryService } from '../discovery-service';
import { testReading } from './test-reading';

/** Serves proxies and gRPC clients from the state of a test mesh, on a free port. Certificates are words. */
export async function serveDiscovery(
  { store: { machine } }: TestMesh,
  access: LocalAccessControl,
): Promise<GrpcServer> {
  const leaf = { certificate: 'certificate', privateKey: 'key', index: 1 };
  const propose = async (command: Uint8Array) => {
    machine.apply(machine.revision + 1, command);
    return { kind: 'applied', revision: machine.revision, outcome: new Uint8Array() } as const;
  };
  const server = new GrpcServer({ address: '127.0.0.1:0', security: 'plain' }, silentLogger);
  const reading = { ...testReading(machine.view, access, systemClock), random: systemRandom };
  const service = discoveryService(
    { datacenter: 'dc1', isAllowedByDefault: true, compileFilter: byVersion },
    {
      ...reading,
      serviceToken: () => '',
      state: { propose },
      catalogFor: () => ({}) as CatalogApi,
      logger: silentLogger,
      leaves: { current: async () => leaf, next: () => new Promise<never>(() => undefined) },
    },
  );
  server
    .add(DISCOVERY_SERVICE, service)
    .add('hashicorp.consul.dataplane.DataplaneService', dataplaneService({ datacenter: 'dc1' }, reading))
    .add('hashicorp.consul.serverdiscovery.ServerDiscoveryService', serverDiscovery(reading))
    .add(
      'hashicorp.consul.connectca.ConnectCAService',
      meshAuthority({ ...reading, authority: { signRequest: async (csr) => `certificate for ${csr}` } }),
    );
  await server.start();
  return server;
}

/** Filters are versions: `1`. */
const byVersion =
  (filter: string) =>
  ({ service }: { readonly service: { readonly meta: Readonly<Record<string, string>> | null } }): boolean =>
    service.meta?.['version'] === filter;
