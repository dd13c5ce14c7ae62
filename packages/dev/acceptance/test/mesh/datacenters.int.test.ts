import { freePort } from '@tribune/testkit';
import { Mesh } from '../../src/mesh/mesh';
import { Requests } from '../../src/mesh/requests';

/** `web` in the first datacenter calls `api`, which is in both. Nothing but the mesh gateways connects them. */
describe('the meshes of two datacenters', () => {
  const meshes: Mesh[] = [];
  const start = async (datacenter: string, wan: readonly string[] = []): Promise<Mesh> => {
    const mesh = await Mesh.start({
      datacenter,
      primary_datacenter: 'dc1',
      retry_join_wan: wan,
      retry_interval_wan: '1s',
    });
    meshes.push(mesh);
    return mesh;
  };
  afterAll(() => Promise.all(meshes.map((mesh) => mesh.stop())));

  it('the other datacenter takes over when no instance is healthy', async () => {
    const near = await start('dc1');
    const far = await start('dc2', [`127.0.0.1:${near.agent.ports.serf_wan}`]);
    const defaults = { Config: { protocol: 'http' }, MeshGateway: { Mode: 'local' } };
    await near.entry({ Kind: 'proxy-defaults', Name: 'global', ...defaults });
    await near.entry({ Kind: 'service-resolver', Name: 'api', Failover: { '*': { Datacenters: ['dc2'] } } });
    const port = await freePort();
    await near.add({ name: 'api', id: 'near' });
    await near.add({ name: 'web', upstreams: { api: port } });
    for (const mesh of meshes) await mesh.addGateway('mesh', 'mesh-gateway', await freePort());
    await far.add({ name: 'api', id: 'far' });
    const requests = new Requests(port);
    await near.answers(requests, 'near');
    await near.setHealth('near', 'critical');
    await near.answers(requests, 'far').catch((error: Error) => {
      throw new Error(`${error.message}\n${far.log}`);
    });
    await near.setHealth('near', 'passing');
    await near.answers(requests, 'near');
    requests.close();
  });
});
