import { type Answer, freePort } from '@tribune/testkit';
import { AnsweringService } from '../../src/mesh/answering-service';
import { Mesh } from '../../src/mesh/mesh';
import { Requests } from '../../src/mesh/requests';

/** `web` in one cluster calls services of another one, which has certificates of its own. */
describe('the meshes of two peered clusters', () => {
  const meshes: Mesh[] = [];
  const clients: Requests[] = [];
  const services: AnsweringService[] = [];
  const start = async (datacenter: string): Promise<Mesh> => {
    const mesh = await Mesh.start({ datacenter });
    meshes.push(mesh);
    return mesh;
  };
  const client = (port: number): Requests => {
    const requests = new Requests(port);
    clients.push(requests);
    return requests;
  };
  afterAll(async () => {
    for (const one of clients) one.close();
    for (const one of services) one.stop();
    await Promise.all(meshes.map((mesh) => mesh.stop()));
  });

  it('exported services answer those whom their intentions allow', async () => {
    const east = await start('east');
    const west = await start('west');
    const tools = await AnsweringService.start('tools');
    services.push(tools);
    const exported = ['api', 'raw', 'api:tools', 'raw:tools'].map((Name) => ({ Name, Consumers: [{ Peer: 'west' }] }));
    await east.entry({ Kind: 'exported-services', Name: 'default', Services: exported });
    await east.entry({ Kind: 'service-defaults', Name: 'api', Protocol: 'http' });
    const allow = (Name: string): Promise<void> =>
      east.entry({
        ...{ Kind: 'service-intentions', Name },
        Sources: [
          { Name: '*', Peer: 'west', Action: 'deny' },
          { Name: 'web', Peer: 'west', Action: 'allow' },
        ],
      });
    for (const name of ['api', 'raw']) {
      await allow(name);
      await east.add({ name, ports: { tools: tools.port } });
    }
    await east.addGateway('mesh', 'mesh-gateway', await freePort());
    const post = (mesh: Mesh, path: string, body: object): Promise<Answer> =>
      mesh.agent.http.send('POST', `/v1/peering/${path}`, JSON.stringify(body));
    const token = JSON.parse((await post(east, 'token', { PeerName: 'west' })).text) as object;
    expect(await post(west, 'establish', { PeerName: 'east', ...token })).toMatchObject({ status: 200 });
    const ports = { api: await freePort(), raw: await freePort() };
    const named = { 'api:tools': await freePort(), 'raw:tools': await freePort() };
    await west.add({ name: 'web', peer: 'east', upstreams: { ...ports, ...named } });
    const others = { api: await freePort(), raw: await freePort() };
    await west.add({ name: 'other', peer: 'east', upstreams: others });
    await west.answers(client(ports.api), 'api');
    await west.answers(client(ports.raw), 'raw');
    for (const port of Object.values(named)) await west.answers(client(port), 'tools');
    await west.answers(client(others.api), '403 RBAC: access denied');
    expect(await client(others.raw).one()).not.toBe('raw');
  });
});
