import { eventually } from '@tribune/testkit';
import type { Requests } from '../../src/mesh/requests';
import { TenantMesh } from '../../src/mesh/tenant-mesh';

const DENIED = '403 RBAC: access denied';
const NO_INSTANCE = '503 no healthy upstream';
const DB = { DestinationName: 'db', DestinationNamespace: 'b' };
const [OWN, EU] = ['default/b/db', 'eu/b/db'];

/** Each test builds on the one before it. ACLs deny what is not allowed, and all proxies are connected to client agents. */
describe('a mesh with namespaces and partitions', () => {
  let mesh: TenantMesh;
  /** `a/web` calls `b/db` in its own partition and in `eu`. */
  let own: Requests;
  let other: Requests;
  const allow = (Partition: string, source: object) =>
    mesh.entry({
      Kind: 'service-intentions',
      Name: 'db',
      Namespace: 'b',
      Partition,
      Sources: [{ Name: 'web', Namespace: 'a', Action: 'allow', ...source }],
    });
  const exportTo = (consumer: object) =>
    mesh.entry({
      Kind: 'exported-services',
      Name: 'eu',
      Partition: 'eu',
      Services: [{ Name: 'db', Namespace: 'b', Consumers: [consumer] }],
    });
  const proxyDefaults = (Partition: string, Mode = '') =>
    mesh.entry({ Kind: 'proxy-defaults', Partition, Config: { protocol: 'http' }, MeshGateway: { Mode } });

  beforeAll(async () => {
    mesh = await TenantMesh.start();
    await mesh.addPartition('default', ['a', 'b', 'c']);
    await mesh.addPartition('eu', ['b']);
    for (const partition of ['default', 'eu']) await proxyDefaults(partition);
  }, 180_000);
  afterAll(() => mesh.stop());

  it('a/web may call b/db, and c/web may not', async () => {
    await allow('default', {});
    await mesh.add(OWN);
    [own, other] = (await mesh.add('default/a/web', [DB, { ...DB, DestinationPartition: 'eu' }])) as [
      Requests,
      Requests,
    ];
    const [stranger] = await mesh.add('default/c/web', [DB]);
    await mesh.answers(own, OWN);
    await mesh.answers(stranger!, DENIED);
  }, 240_000);

  it('a call to another partition needs an export and an intention', async () => {
    await mesh.add(EU);
    await mesh.answers(other, NO_INSTANCE);
    await exportTo({ Partition: 'default' });
    await mesh.answers(other, DENIED);
    await allow('eu', { Partition: 'default' });
    await mesh.answers(other, EU);
    await exportTo({ Peer: 'elsewhere' });
    await mesh.answers(other, NO_INSTANCE);
  }, 240_000);

  it('requests fail over to the next member of a sameness group, and back', async () => {
    const group = { Kind: 'sameness-group', Name: 'all', IncludeLocal: true, DefaultForFailover: true };
    await mesh.entry({ ...group, Members: [{ Partition: 'eu' }] });
    await mesh.entry({ ...group, Partition: 'eu', Members: [{ Partition: 'default' }] });
    await exportTo({ SamenessGroup: 'all' });
    await allow('eu', { SamenessGroup: 'all' });
    await mesh.answers(other, EU);
    await mesh.answers(own, OWN);
    await mesh.setHealth(OWN, 'critical');
    await mesh.answers(own, EU);
    await mesh.setHealth(OWN, 'passing');
    await mesh.answers(own, OWN);
    await mesh.entry({ ...group, IncludeLocal: false, Members: [{ Partition: 'eu' }, { Partition: 'default' }] });
    await mesh.answers(own, EU);
  }, 240_000);

  it('in the mode `local`, the call passes the gateways of both partitions', async () => {
    const gateways = [await mesh.addMeshGateway('default'), await mesh.addMeshGateway('eu')];
    await proxyDefaults('default', 'local');
    const isUsed = async (port: number): Promise<boolean> => {
      const statistics = await fetch(`http://127.0.0.1:${port}/stats?filter=internal-v1.*upstream_cx_tx_bytes_total`);
      return /: [1-9]/.test(await statistics.text());
    };
    const passesBoth = async () =>
      (await other.one()) === EU && (await Promise.all(gateways.map(isUsed))).every(Boolean);
    await eventually('a call through both gateways', () => passesBoth().catch(() => false)).catch(
      ({ message }: Error) => {
        throw new Error(`${message}\n${mesh.log}`);
      },
    );
    expect(mesh.log).not.toMatch(/u001f|x1f/);
  }, 240_000);

  /** Changes what the proxy of each side must do, and changes it back. */
  async function followsChanges(): Promise<void> {
    await allow('eu', { SamenessGroup: 'all', Action: 'deny' });
    await mesh.answers(other, DENIED);
    await allow('eu', { SamenessGroup: 'all' });
    await mesh.answers(other, EU);
    await mesh.setHealth(EU, 'critical');
    await mesh.answers(own, OWN);
    await mesh.setHealth(EU, 'passing');
    await mesh.answers(own, EU);
    expect(mesh.log).not.toMatch(/u001f|x1f/);
  }

  it('the proxies follow changes after an xDS worker has taken them over', async () => {
    await mesh.moveToWorker();
    await mesh.hasWorker();
    await followsChanges();
  }, 240_000);

  it('and after a crash of all agents', async () => {
    await mesh.restartAgents();
    await mesh.hasWorker();
    await followsChanges();
  }, 240_000);
});

describe('a partition that is peered with another cluster', () => {
  const meshes: TenantMesh[] = [];
  afterAll(() => Promise.all(meshes.map((mesh) => mesh.stop())));

  it('exports a namespaced service, which a/web there may call, and c/web may not', async () => {
    meshes.push(await TenantMesh.start(), await TenantMesh.start());
    const [east, west] = meshes as [TenantMesh, TenantMesh];
    for (const mesh of meshes) await mesh.moveToWorker();
    await east.addPartition('eu', ['b']);
    await west.addPartition('default', ['a', 'c']);
    const place = { Name: 'db', Namespace: 'b', Partition: 'eu' };
    await east.entry({ Kind: 'service-defaults', ...place, Protocol: 'http' });
    await east.entry({
      Kind: 'service-intentions',
      ...place,
      Sources: [{ Name: 'web', Namespace: 'a', Peer: 'remote', Action: 'allow' }],
    });
    const Services = [{ Name: '*', Namespace: 'b', Consumers: [{ Peer: 'remote' }] }];
    await east.entry({ Kind: 'exported-services', Name: 'eu', Partition: 'eu', Services });
    await east.add(EU);
    await east.addMeshGateway('eu');
    await west.peerWith(east, 'eu');
    const [allowed] = await west.add('default/a/web', [{ ...DB, DestinationPeer: 'remote' }]);
    const [stranger] = await west.add('default/c/web', [{ ...DB, DestinationPeer: 'remote' }]);
    await west.answers(allowed!, EU);
    await west.answers(stranger!, DENIED);
    for (const mesh of meshes) await mesh.hasWorker();
  }, 360_000);
});
