import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { Tribune, UnsupportedError } from '../src';
import { connectGrpc, type GrpcApi, type kv, type lease } from '../src/grpc-api';
import { startTribune, type TestAgent } from '../src/testing';
import { CONSUL_BINARY, TRIBUNE } from './servers';

let agent: TestAgent;
let grpc: GrpcApi;
beforeAll(async () => {
  agent = await startTribune({ binary: TRIBUNE });
  grpc = connectGrpc({ address: agent.grpcAddress });
});
afterAll(async () => {
  grpc.close();
  await agent.stop();
});

async function next<T>(values: AsyncIterable<T>): Promise<T> {
  for await (const value of values) return value;
  throw new Error('the stream has ended');
}

test('what was left out has its default, in requests and in answers', async () => {
  const value = Uint8Array.of(0, 255);
  const flags = '18446744073709551615';
  const { written } = await grpc.kv.put({ key: 'app/a', value, flags });
  const { entry, revision } = await grpc.kv.get({ key: 'app/a' });
  expect([written, entry]).toMatchObject([true, { key: 'app/a', flags, lockIndex: '0', session: '' }]);
  expect([...entry!.value]).toEqual([0, 255]);
  expect(Number(revision)).toBeGreaterThan(0);
  expect((await grpc.kv.get({ key: 'none' })).entry).toBeNull();
});

test('a watch resumes after the last revision', async () => {
  const { snapshot, history } = await next(grpc.kv.watch({ prefix: 'resumed/' }));
  await grpc.kv.put({ key: 'resumed/a' });
  const resumed = grpc.kv.watch({ prefix: 'resumed/', fromRevision: snapshot!.revision, history });
  const isChange = ({ delta }: kv.WatchEvent): boolean => delta?.upserts[0]?.key === 'resumed/a';
  for await (const event of resumed) if (isChange(event)) break;
});

test('an instance lives as long as the stream that holds it', async () => {
  const { services } = new Tribune({ address: agent.address });
  const ending = new AbortController();
  async function* requests(): AsyncGenerator<{ registration: Partial<lease.Registration> }> {
    yield { registration: { service: 'held', port: 80, ttlMs: 1_000 } };
    await sleep(60_000, undefined, { signal: ending.signal }).catch(() => undefined);
  }
  for await (const { id } of grpc.leases.hold(requests())) {
    await sleep(1_500);
    expect(await services.instances('held')).toMatchObject([{ id, port: 80 }]);
    ending.abort();
  }
  expect(await services.instances('held')).toEqual([]);
});

test('a signal ends streams, and rejects calls', async () => {
  const ending = new AbortController();
  const { signal } = ending;
  for await (const _ of grpc.catalog.watch({ service: 'web' }, { signal })) ending.abort(new Error('enough'));
  await expect(grpc.catalog.instances({ service: 'web' }, { signal })).rejects.toThrow('enough');
});

test('a lock is the one that the HTTP client takes, with the same series of fencing tokens', async () => {
  const tribune = new Tribune({ address: agent.address });
  const session = await grpc.openSession({ ttlMs: 3_600_000 });
  const mine = { key: 'shared', session: session.id };
  const first = await tribune.lock('shared', { ttlMs: 3_600_000 });
  expect(await grpc.sessions.lock({ ...mine, noWait: true })).toMatchObject({ acquired: false });
  const [second] = await Promise.all([grpc.sessions.lock(mine), first.release()]);
  const [third] = await Promise.all([tribune.lock('shared'), grpc.sessions.unlock(mine)]);
  await Promise.all([third.release(), session.end()]);
  expect(Number(second.fencingToken)).toBeGreaterThan(first.fencingToken);
  expect(third.fencingToken).toBeGreaterThan(Number(second.fencingToken));
});

test('a release ends only the acquisition that it names, and only a deletion by others is a loss', async () => {
  const session = await grpc.openSession({ ttlMs: 3_600_000 });
  const mine = { key: 'named', session: session.id };
  const { fencingToken } = await grpc.sessions.lock(mine);
  expect(await grpc.sessions.unlock({ ...mine, fencingToken })).toEqual({ released: true });
  expect(await grpc.sessions.unlock({ ...mine, fencingToken })).toEqual({ released: false });
  await grpc.sessions.lock(mine);
  await expect(grpc.sessions.unlock({ ...mine, fencingToken })).rejects.toThrow('under another fencing token');
  for (const giveUp of [
    () => grpc.kv.put({ key: 'named', flags: '3304740253564472344', release: session.id }),
    () => grpc.kv.delete({ key: 'nam', prefix: true }),
    () => grpc.kv.txn({ ops: [{ verb: 'DELETE', key: 'named' }] }),
  ]) {
    await giveUp();
    await sleep(300);
    await grpc.sessions.lock(mine);
  }
  // Neither of these frees the lock, so it is still watched.
  await grpc.kv.delete({ key: 'named', cas: '1' });
  await grpc.sessions.unlock({ ...mine, fencingToken }).catch(() => undefined);
  expect(session.lost.aborted).toBe(false);
  const other = new Tribune({ address: agent.address });
  await grpc.sessions.lock({ ...mine, key: 'second' });
  await Promise.all([once(session.lostLock('second'), 'abort'), other.kv.delete('second')]);
  const signals = [session.lost, session.lostLock('named'), session.lostLock('second')];
  expect(signals.map(({ aborted }) => aborted)).toEqual([false, false, true]);
  await Promise.all([once(session.lost, 'abort'), other.kv.delete('named')]);
  expect(signals[1].aborted).toBe(true);
  await session.end();
});

test('an exact watch leaves out the keys that begin like its own', async () => {
  await Promise.all(['exact', 'exact/1'].map((key) => grpc.kv.put({ key })));
  const watch = (exact: boolean) => grpc.kv.watch({ prefix: 'exact', exact })[Symbol.asyncIterator]();
  const [all, one] = [watch(false), watch(true)];
  expect((await all.next()).value.snapshot.entries).toHaveLength(2);
  expect((await one.next()).value.snapshot.entries).toMatchObject([{ key: 'exact' }]);
  await grpc.kv.put({ key: 'exact/2' });
  await grpc.kv.delete({ key: 'exact', prefix: true });
  expect((await one.next()).value.delta).toMatchObject({ upserts: [], removals: ['exact'] });
  await Promise.all([all.return(), one.return()]);
});

test('errors name the field', async () => {
  await expect(grpc.kv.put({})).rejects.toThrow('INVALID_ARGUMENT: key');
});

const consulTest = CONSUL_BINARY ? test : test.skip;
consulTest('Consul does not have it, and the error says so', async () => {
  const consul = await startTribune({ binary: CONSUL_BINARY });
  const { kv, close } = connectGrpc({ address: consul.grpcAddress });
  await expect(kv.get({ key: 'a' })).rejects.toThrow(new UnsupportedError('this gRPC API'));
  await expect(next(kv.watch({ prefix: '' }))).rejects.toThrow(UnsupportedError);
  close();
  await consul.stop();
});
