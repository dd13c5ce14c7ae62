import { eventually } from '@tribune/testkit';
import { Tribune } from '../src';
import { connectGrpc, grpcTransport } from '../src/grpc-api';
import { startTribune } from '../src/testing';
import { TRIBUNE, firstOf } from './servers';

let agent;
const clientOf = (namespace) => new Tribune({ address: agent.address, namespace });
const overGrpc = (namespace) => new Tribune({ transport: grpcTransport, address: agent.grpcAddress, namespace });
const put = (path, body) => fetch(agent.address + path, { method: 'PUT', body: JSON.stringify(body) });

beforeAll(async () => void (agent = await startTribune({ binary: TRIBUNE })));
afterAll(() => agent.stop());

test('a cluster without namespaces refuses a client that names one', async () => {
  await expect(clientOf('shop').kv.set('a', '1')).rejects.toMatchObject({ code: 'REFUSED' });
  await expect(overGrpc('shop').kv.set('a', '1')).rejects.toMatchObject({ code: 'REFUSED' });
  const grpc = connectGrpc({ address: agent.grpcAddress, namespace: 'shop' });
  await expect(grpc.kv.put({ key: 'a' })).rejects.toThrow(/namespace/i);
  grpc.close();
  expect(await clientOf('').kv.get('a')).toBeUndefined();
});

describe('with namespaces', () => {
  beforeAll(async () => {
    // The leader must know the versions of all servers from gossip, and then it adds this check.
    await eventually(async () =>
      (await (await fetch(`${agent.address}/v1/health/state/any`)).text()).includes('serfHealth'),
    );
    expect((await put('/v1/operator/tenancy', { Enabled: true })).status).toBe(200);
    for (const Name of ['shop', 'billing']) await put('/v1/namespace', { Name });
  });
  afterAll(async () => {
    for (const path of ['partition/eu', 'namespace/shop', 'namespace/billing']) {
      const url = `${agent.address}/v1/${path}`;
      await fetch(url, { method: 'DELETE' });
      await eventually(async () => !(await fetch(url)).ok);
    }
    expect((await put('/v1/operator/tenancy', { Enabled: false })).status).toBe(200);
  });

  test('keys, transactions and locks stay in the namespace of the client, by HTTP and gRPC', async () => {
    const [shop, billing] = [clientOf('shop'), overGrpc('billing')];
    await shop.kv.transaction([{ verb: 'set', key: 'color', value: 'blue' }]);
    const grpc = connectGrpc({ address: agent.grpcAddress, namespace: 'billing' });
    await grpc.kv.put({ key: 'color', value: Buffer.from('green') });
    grpc.close();
    const colors = await Promise.all([shop, billing, clientOf('')].map(({ kv }) => kv.get('color')));
    expect(colors.map((entry) => entry?.text)).toEqual(['blue', 'green', undefined]);
    const locks = await Promise.all([shop.lock('job'), billing.lock('job')]);
    await Promise.all(locks.map((lock) => lock.release()));
  });

  test('a lock is held in a partition that has no agents', async () => {
    await put('/v1/partition', { Name: 'eu', DisableGossip: true });
    const eu = new Tribune({ address: agent.address, partition: 'eu' });
    const locks = await Promise.all([eu.lock('job'), clientOf('').lock('job')]);
    await Promise.all(locks.map((lock) => lock.release()));
  });

  test.each([clientOf, overGrpc])('a service of another namespace is found only by naming that (%#)', async (of) => {
    const registration = await of('billing').services.register({ name: 'db', port: 5432 });
    const { services } = of('shop');
    const found = await firstOf(services.watch('db', { namespace: 'billing' }), ({ length }) => length > 0);
    expect([found.map(({ port }) => port), await services.instances('db')]).toEqual([[5432], []]);
    await registration.release();
  });
});
