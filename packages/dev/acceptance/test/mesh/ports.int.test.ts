import { freePort } from '@tribune/testkit';
import { AnsweringService } from '../../src/mesh/answering-service';
import { Mesh } from '../../src/mesh/mesh';
import { Requests } from '../../src/mesh/requests';

const CLOSED = 'socket hang up';
const DENIED = '403 RBAC: access denied';

describe('named ports of a service', () => {
  let mesh: Mesh;
  let admin: AnsweringService;
  let metrics: AnsweringService;
  const others: Mesh[] = [];
  const clients: Requests[] = [];
  const client = (port: number, host?: string): Requests => {
    const made = new Requests(port, host);
    clients.push(made);
    return made;
  };

  beforeAll(async () => {
    mesh = await Mesh.start();
    admin = await AnsweringService.start('admin');
    metrics = await AnsweringService.start('metrics');
  });
  afterAll(async () => {
    for (const one of clients) one.close();
    admin.stop();
    metrics.stop();
    await Promise.all([mesh, ...others].map((one) => one.stop()));
  });

  const deny = (Name: string, source: string, more: object = {}): Promise<void> =>
    mesh.entry({ Kind: 'service-intentions', Name, Sources: [{ Name: source, Action: 'deny', ...more }] });
  /** Only a proxy that reads requests can refuse one of them. */
  const denyPath = (Name: string, source: string): Promise<void> => {
    const Permissions = [
      { Action: 'deny', HTTP: { PathPrefix: '/secret' } },
      { Action: 'allow', HTTP: { PathPrefix: '/' } },
    ];
    return deny(Name, source, { Action: '', Permissions });
  };
  /** `<name>` and `<name>:metrics` speak HTTP, `<name>:admin` is TCP. */
  const withPorts = async (name: string, to = mesh): Promise<Record<string, number>> => {
    await to.entry({ Kind: 'service-defaults', Name: name, Protocol: 'http' });
    await to.entry({ Kind: 'service-defaults', Name: `${name}:admin`, Protocol: 'tcp' });
    return { admin: admin.port, metrics: metrics.port };
  };
  /** Local ports for a service and its named ones. */
  const upstreamsTo = async (name: string) => {
    const [main, admin, metrics] = [await freePort(), await freePort(), await freePort()];
    return {
      main,
      admin,
      metrics,
      upstreams: { [name]: main, [`${name}:admin`]: admin, [`${name}:metrics`]: metrics },
    };
  };

  it('have their own protocols and intentions', async () => {
    const at = await upstreamsTo('api');
    await mesh.add({ name: 'api', ports: await withPorts('api') });
    await mesh.add({ name: 'web', upstreams: at.upstreams });
    await mesh.answers(client(at.main), 'api');
    await mesh.answers(client(at.admin), 'admin');

    await deny('api:admin', 'web');
    await mesh.answers(client(at.admin), CLOSED);
    expect(await client(at.main).one()).toBe('api');
  });

  it('behind an ingress gateway', async () => {
    const [tcp, http] = [await freePort(), await freePort()];
    const Listeners = [
      { Port: tcp, Protocol: 'tcp', Services: [{ Name: 'api:admin' }] },
      { Port: http, Protocol: 'http', Services: [{ Name: 'api' }, { Name: 'api:metrics' }] },
    ];
    await mesh.entry({ Kind: 'ingress-gateway', Name: 'entrance', Listeners });
    await mesh.addGateway('ingress', 'entrance', await freePort());
    await mesh.answers(client(tcp), 'admin');
    await mesh.answers(client(http, 'metrics.api.ingress.consul'), 'metrics');

    await deny('api:metrics', 'entrance');
    await mesh.answers(client(http, 'metrics.api.ingress.consul'), DENIED);
    await mesh.answers(client(http, 'api.ingress.consul'), 'api');
  });

  it('behind an API gateway', async () => {
    const [tcp, http] = [await freePort(), await freePort()];
    const Listeners = [
      { Name: 'tcp', Port: tcp, Protocol: 'tcp' },
      { Name: 'http', Port: http, Protocol: 'http' },
    ];
    await mesh.entry({ Kind: 'api-gateway', Name: 'door', Listeners });
    const at = (SectionName: string) => ({
      Name: 'api',
      Parents: [{ Kind: 'api-gateway', Name: 'door', SectionName }],
    });
    const Rules = [
      { Matches: [{ Path: { Match: 'prefix', Value: '/metrics' } }], Services: [{ Name: 'api:metrics' }] },
      { Services: [{ Name: 'api' }] },
    ];
    await mesh.entry({ Kind: 'http-route', ...at('http'), Rules });
    await mesh.entry({ Kind: 'tcp-route', ...at('tcp'), Services: [{ Name: 'api:admin' }] });
    await mesh.addGateway('api', 'door', await freePort());
    await mesh.answers(client(tcp), 'admin');
    await mesh.answers(client(http), 'metrics', '/metrics');
    const behind = await mesh.agent.http.json<{ Service: { Name: string } }[]>('/v1/catalog/gateway-services/door');
    expect(behind.map(({ Service }) => Service.Name)).toEqual(['api', 'api:admin', 'api:metrics']);

    await deny('api:metrics', 'door');
    await mesh.answers(client(http), DENIED, '/metrics');
    await mesh.answers(client(http), 'api');
  });

  it('behind a terminating gateway', async () => {
    const link = (...names: string[]): Promise<void> =>
      mesh.entry({ Kind: 'terminating-gateway', Name: 'exit', Services: names.map((Name) => ({ Name })) });
    const [at, exit] = [await upstreamsTo('legacy'), await freePort()];
    await mesh.addWithoutSidecar('legacy', {}, await withPorts('legacy'));
    await link('legacy');
    await mesh.addGateway('terminating', 'exit', exit);
    await mesh.add({ name: 'shop', upstreams: at.upstreams });
    await mesh.answers(client(at.main), 'legacy');
    await mesh.answers(client(at.admin), 'admin');
    await mesh.answers(client(at.metrics), 'metrics');

    await denyPath('legacy:metrics', 'shop');
    await mesh.answers(client(at.metrics), DENIED, '/secret');
    await deny('legacy:admin', 'shop');
    await mesh.answers(client(at.admin), CLOSED);
    expect([await client(at.main).one('/secret'), await client(at.metrics).one()]).toEqual(['legacy', 'metrics']);

    await link('legacy:metrics');
    await mesh.answers(client(at.main), '503 no healthy upstream');
    await mesh.answers(client(at.metrics), 'metrics');
    await link('legacy');
  });

  it('behind the mesh gateway of another datacenter', async () => {
    const wan = { retry_join_wan: [`127.0.0.1:${mesh.agent.ports.serf_wan}`], retry_interval_wan: '1s' };
    const far = await Mesh.start({ datacenter: 'dc2', primary_datacenter: 'dc1', ...wan });
    others.push(far);
    const at = await upstreamsTo('store');
    await mesh.entry({ Kind: 'proxy-defaults', Name: 'global', MeshGateway: { Mode: 'remote' } });
    await far.add({ name: 'store', ports: await withPorts('store') });
    await mesh.entry({ Kind: 'service-resolver', Name: 'store', Redirect: { Datacenter: 'dc2' } });
    await far.addGateway('mesh', 'mesh-gateway', await freePort());
    await mesh.add({ name: 'till', upstreams: at.upstreams });
    await mesh.answers(client(at.admin), 'admin');
    await mesh.answers(client(at.metrics), 'metrics');

    await deny('store:metrics', 'till');
    await mesh.answers(client(at.metrics), DENIED);
    await mesh.answers(client(at.main), 'store');
  });

  it('behind a terminating gateway of another datacenter', async () => {
    const [far, at] = [others[0]!, await upstreamsTo('archive')];
    await far.addWithoutSidecar('archive', {}, await withPorts('archive'));
    await mesh.entry({ Kind: 'service-resolver', Name: 'archive', Redirect: { Datacenter: 'dc2' } });
    await mesh.entry({ Kind: 'terminating-gateway', Name: 'far-exit', Services: [{ Name: 'archive' }] });
    await far.addGateway('terminating', 'far-exit', await freePort());
    await mesh.add({ name: 'clerk', upstreams: at.upstreams });
    await mesh.answers(client(at.main), 'archive');
    await mesh.answers(client(at.admin), 'admin');
    await mesh.answers(client(at.metrics), 'metrics');
  });

  it('behind a terminating gateway, for a peered cluster', async () => {
    const peer = await Mesh.start({ datacenter: 'west' });
    others.push(peer);
    const Services = ['legacy:admin', 'legacy:metrics'].map((Name) => ({ Name, Consumers: [{ Peer: 'west' }] }));
    await mesh.entry({ Kind: 'exported-services', Name: 'default', Services });
    await mesh.addGateway('mesh', 'mesh-gateway', await freePort());
    const token = await mesh.agent.http.send('POST', '/v1/peering/token', JSON.stringify({ PeerName: 'west' }));
    const peering = JSON.stringify({ PeerName: 'east', ...(JSON.parse(token.text) as object) });
    expect(await peer.agent.http.send('POST', '/v1/peering/establish', peering)).toMatchObject({ status: 200 });
    const at = await upstreamsTo('legacy');
    await peer.add({ name: 'guest', peer: 'east', upstreams: at.upstreams });
    await peer.answers(client(at.admin), 'admin');
    await peer.answers(client(at.metrics), 'metrics');
    expect(await client(at.main).one()).not.toBe('legacy');

    await deny('legacy:metrics', 'guest', { Peer: 'west' });
    await peer.answers(client(at.metrics), DENIED);
    expect(await client(at.admin).one()).toBe('admin');
  });
});
