import { once } from 'node:events';
import { PassThrough } from 'node:stream';
import { Server, ServerCredentials, status, type UntypedServiceImplementation } from '@grpc/grpc-js';
import { fromJSON } from '@grpc/proto-loader';
import { connectGrpc, type GrpcApi } from './connect';
import { Connection } from './connection';
import { DEFINITIONS } from './proto/definitions';
import { Calls } from './transport/calls';
import { oneKeyCalls } from './transport/kv';

const definitions = fromJSON(DEFINITIONS, { longs: String });
const UNAVAILABLE = { code: status.UNAVAILABLE };
const closers: (() => void)[] = [];
afterEach(() => closers.splice(0).forEach((close) => close()));

function agentOf(service: string, handlers: UntypedServiceImplementation): Promise<string> {
  const server = new Server();
  server.addService(definitions[`tribune.${service}`] as never, handlers);
  closers.push(() => server.forceShutdown());
  return new Promise((resolve) =>
    server.bindAsync('127.0.0.1:0', ServerCredentials.createInsecure(), (_, port) =>
      resolve(`http://127.0.0.1:${port}`),
    ),
  );
}

/** Starts two agents that share their handlers, so that a test does not depend on which of them accepts a connection first. */
async function clientOf(service: string, handlers: UntypedServiceImplementation, timeoutMs?: number): Promise<GrpcApi> {
  const grpc = connectGrpc({
    address: [await agentOf(service, handlers), await agentOf(service, handlers)],
    timeoutMs,
  });
  closers.unshift(grpc.close);
  return grpc;
}

const inTurn =
  (...handlers: ((...given: any[]) => unknown)[]) =>
  (...given: unknown[]) =>
    handlers.shift()!(...given);

test('a watch resumes after its last complete event, and ends with the client', async () => {
  const delta = (revision: number, removals: string[], more = false) => ({
    delta: { revision, removals, more },
    history: 'h',
  });
  const requests: object[] = [];
  let open;
  const sends =
    (...messages: object[]) =>
    (call) => {
      requests.push((open = call).request);
      for (const message of messages) call.write(message);
    };
  const { kv, close } = await clientOf('kv.v1.KV', {
    watch: inTurn(
      sends(delta(1, ['a']), delta(2, ['b'], true)),
      sends(delta(1, []), delta(2, ['b'], true), delta(2, ['c'])),
      sends(delta(3, ['d'])),
    ),
  });
  const reactions = { a: () => open.emit('error', UNAVAILABLE), c: () => open.end(), d: close };
  const seen: string[] = [];
  for await (const event of kv.watch({ prefix: 'p' })) {
    seen.push(event.delta!.removals.join());
    reactions[seen.at(-1)!]?.();
  }
  expect(seen).toEqual(['a', 'b', 'c', 'd']);
  expect(requests.slice(1)).toEqual(['1', '2'].map((fromRevision) => ({ prefix: 'p', fromRevision, history: 'h' })));
});

test('a read is retried, a write that may have been executed is not, and a watch that never starts fails', async () => {
  const put = jest.fn((_, respond) => respond(UNAVAILABLE));
  const { kv } = await clientOf('kv.v1.KV', {
    put,
    get: inTurn(
      (_, respond) => respond(UNAVAILABLE),
      (_, respond) => respond(null, { revision: 3 }),
    ),
    watch: (call) => call.emit('error', UNAVAILABLE),
  });
  expect(await kv.get({})).toMatchObject({ revision: '3' });
  await expect(kv.put({})).rejects.toMatchObject({ code: status.UNKNOWN });
  expect(put).toHaveBeenCalledTimes(1);
  await expect(kv.watch({})[Symbol.asyncIterator]().next()).rejects.toMatchObject(UNAVAILABLE);
});

test('a call has a deadline at each agent', async () => {
  const { kv } = await clientOf('kv.v1.KV', { put: () => undefined }, 50);
  await expect(kv.put({})).rejects.toMatchObject({ code: status.DEADLINE_EXCEEDED });
});

test('the default deadline is 30 s, unless the caller has a signal', async () => {
  const { kv } = await clientOf('kv.v1.KV', {
    get: (call, respond) => respond(null, { entry: { key: `${Number(call.getDeadline()) - Date.now()}` } }),
  });
  const leftMs = async (options?: object) => Number((await kv.get({}, options)).entry!.key);
  expect(Math.ceil(((await leftMs()) - 1_000) / 15_000)).toBe(2);
  expect(await leftMs({ signal: new AbortController().signal })).toBe(Infinity);
});

const SESSIONS = {
  create: (_, respond) => respond(null, { id: 's', ttlMs: 3_600_000 }),
  lock: (_, respond) => respond(null, { acquired: true }),
};

test.each([
  ['an interruption', (respond) => respond(UNAVAILABLE)],
  ['its signal', (_, caller) => caller.abort()],
])('only the lock counts as lost when %s leaves the outcome of its release unknown', async (_, end) => {
  const caller = new AbortController();
  const grpc = await clientOf('session.v1.Sessions', { ...SESSIONS, unlock: (_, respond) => end(respond, caller) });
  const session = await grpc.openSession();
  await grpc.sessions.lock({ key: 'a', session: 's' });
  const lost = session.lostLock('a');
  await expect(grpc.sessions.unlock({ key: 'a', session: 's' }, { signal: AbortSignal.abort() })).rejects.toBeDefined();
  expect(lost.aborted).toBe(false);
  await expect(grpc.sessions.unlock({ key: 'a', session: 's' }, { signal: caller.signal })).rejects.toBeDefined();
  expect([lost.aborted, session.lost.aborted]).toEqual([true, false]);
});

test('the watch of one key asks for no others', async () => {
  const watch = jest.fn((call) => call.write({ snapshot: { revision: 1, entries: [{ key: 'a' }] } }));
  const connection = new Connection({ address: await agentOf('kv.v1.KV', { watch }) });
  closers.unshift(() => connection.agents.close());
  const lists = oneKeyCalls(new Calls(connection, 'kv')).watch('a')()[Symbol.asyncIterator]();
  expect((await lists.next()).value).toMatchObject({ rows: [{ key: 'a' }] });
  expect(watch.mock.calls[0][0].request).toMatchObject({ prefix: 'a', exact: true });
  await lists.return();
});

test.each([
  ['is revoked ends', { code: status.UNAUTHENTICATED }, status.UNAUTHENTICATED],
  ['is unknown after an outage goes on', UNAVAILABLE, 'resumed'],
])('a watch whose token %s', async (_, end, outcome) => {
  let open;
  const accept = (call) => (open = call).write({ snapshot: { revision: 1 } });
  const refuse = (call) => call.emit('error', { code: status.UNAUTHENTICATED });
  const { kv } = await clientOf('kv.v1.KV', { watch: inTurn(accept, refuse, refuse, refuse, accept) });
  const events = kv.watch({})[Symbol.asyncIterator]();
  await events.next();
  open.emit('error', end);
  const resumed = events.next().then(() => 'resumed');
  expect(await resumed.catch(({ code }) => code)).toBe(outcome);
});

test('a lease moves while nobody reads its responses', async () => {
  const registrations = new PassThrough({ objectMode: true }).resume();
  let open;
  const { leases } = await clientOf('lease.v1.Leases', {
    hold(call) {
      (open = call).on('end', () => call.end());
      call.on('data', (request) => {
        if (!request.registration) return;
        registrations.write(request);
        call.write({ id: 'web-1', lease: 'secret' });
      });
    },
  });
  const requests = new PassThrough({ objectMode: true });
  requests.write({ registration: { service: 'web' }, drainMs: 5 });
  const moved: unknown[] = [];
  for await (const _ of leases.hold(requests)) {
    open.emit('error', UNAVAILABLE);
    moved.push(...(await once(registrations, 'data')));
    requests.end();
  }
  expect(moved).toEqual([
    { registration: { service: 'web', id: 'web-1', lease: 'secret' }, drainMs: 5, heartbeat: true },
  ]);
});

test('a lease has heartbeats and an explicit release, which all keep its drain time', async () => {
  const [requests, received] = [new PassThrough({ objectMode: true }), [] as object[]];
  const { leases } = await clientOf('lease.v1.Leases', {
    hold(call) {
      call.on('end', () => call.end());
      call.on('data', (request) => {
        if (request.registration) call.write({ id: 'web-1', ttlMs: 30 });
        else if (received.push(request) === 3) requests.end();
      });
    },
  });
  requests.write({ registration: { service: 'web' }, drainMs: 5 });
  await Array.fromAsync(leases.hold(requests));
  expect(received.slice(-2)).toEqual([
    { heartbeat: true, drainMs: 5 },
    { release: true, drainMs: 5 },
  ]);
});

test('the wait for a lock outlasts an outage of all agents, and a session is lost with its client', async () => {
  const fail = (_, respond) => respond(UNAVAILABLE);
  const grpc = await clientOf('session.v1.Sessions', {
    create: (_, respond) => respond(null, { id: 's', ttlMs: 3_600_000 }),
    lock: inTurn(fail, fail, fail, (_, respond) => respond(null, { fencingToken: 9 })),
  });
  const { id, lost } = await grpc.openSession();
  expect(await grpc.sessions.lock({ session: id })).toMatchObject({ fencingToken: '9' });
  expect(lost.aborted).toBe(false);
  grpc.close();
  expect(lost.aborted).toBe(true);
});
