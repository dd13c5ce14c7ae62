import { once } from 'node:events';
import { connect as connectHttp2, createServer as createHttp2Server } from 'node:http2';
import { connect, createServer } from 'node:net';
import { MsgpackWriter, unpackFirst } from '@tribune/formats/msgpack';
import { systemClock } from '@tribune/platform';
import { eventually } from '@tribune/testkit';
import { PROTOCOL } from '../detour';
import { serveCalls } from '../transport/calls';
import { SharedLimit } from '../transport/shared-limit';
import { YamuxSession } from '../transport/yamux-session';
import { CallRelay } from './call-relay';
import { packed } from './messages';

const textOf = (text) => new MsgpackWriter().raw(text).finish();
const never = () => new Promise(() => undefined);

let consul;
let sockets;
let relay;
let state;
/** The calls that Consul has got, and how it answers them. */
let received;
let answer;

beforeEach(async () => {
  [sockets, received, answer] = [[], [], async () => textOf('consul')];
  const limit = new SharedLimit(1 << 20, 'bytes');
  const answerer = (method) =>
    method === 'Status.Ping' ? Promise.resolve(Buffer.from([0x80])) : answer(received.push(method));
  const accept = (stream) =>
    void serveCalls(stream, answerer, { requests: limit, answers: limit }, {}).catch(() => undefined);
  consul = createServer((socket) => {
    sockets.push(socket.on('error', () => undefined));
    socket.once('data', (first) => {
      socket.pause().unshift(first.subarray(1));
      new YamuxSession(socket, accept, () => undefined);
    });
  });
  await once(consul.listen(0, '127.0.0.1'), 'listening');
  state = {
    upstream: `127.0.0.1:${consul.address().port}`,
    isCurrent: true,
    isComplete: false,
    hasPeers: false,
    isConsulServer: false,
  };
  const source = Object.fromEntries(Object.keys(state).map((name) => [name, () => state[name]]));
  relay = new CallRelay(source, 'plain', systemClock);
});
afterEach(() => {
  relay.close();
  consul.close();
  for (const socket of sockets) socket.destroy();
});

async function call(method, members = {}) {
  const message = packed(packed(new MsgpackWriter(), { Seq: 1, ServiceMethod: method }), members).finish();
  const answerHere = async (request) => textOf(`here${request.get('MinQueryIndex') ?? ''}`);
  const { signal } = new AbortController();
  const result = await relay.answer({ method, request: unpackFirst(message, 2)[1], message, signal, answerHere });
  return String(unpackFirst(result, 1)[0]);
}

test('passes calls on, and repeats those that Consul has not executed', async () => {
  answer = async (count) =>
    count === 1 ? Promise.reject(new Error('leadership transfer in progress')) : textOf('done');
  expect([await call('KVS.Apply'), received.length]).toEqual(['done', 2]);
});

test.each([
  ['an error', () => Promise.reject(new Error('leadership lost while committing log'))],
  ['a lost connection', () => (sockets[0].destroy(), never())],
])('never repeats a write whose outcome is unknown after %s', async (_, fail) => {
  answer = fail;
  await expect(call('KVS.Apply')).rejects.toThrow();
  expect(received).toHaveLength(1);
});

test('answers stale reads without a leader, and holds writes until Tribune has one', async () => {
  state.upstream = undefined;
  let written;
  const write = call('KVS.Apply').then((result) => (written = result));
  expect([await call('KVS.Get', { AllowStale: true }), written]).toEqual(['here', undefined]);
  state.isCurrent = false;
  await expect(call('KVS.Get', { AllowStale: true })).rejects.toThrow('No cluster leader');
  state.isComplete = true;
  expect([await write, received]).toEqual(['here', []]);
});

test('answers the blocking queries that wait at Consul when the cutover has happened', async () => {
  answer = never;
  const query = call('KVS.Get', { MinQueryIndex: 7 });
  await eventually('the query', async () => received.length > 0);
  Object.assign(state, { upstream: undefined, isComplete: true });
  relay.endBlockingQueries();
  expect(await query).toBe('here0');
});

describe('gRPC', () => {
  let listeners;
  let session;
  beforeEach(() => (listeners = []));
  afterEach(() => {
    session.destroy();
    for (const listener of listeners) listener.close();
  });

  /** Listens on a port of HTTP/2 connections that begin with the byte of the protocol. */
  async function listen(accept) {
    const listener = createServer((socket) => {
      sockets.push(socket.on('error', () => undefined));
      socket.once('readable', () => accept(socket, socket.read(1)[0]));
    });
    listeners.push(listener);
    await once(listener.listen(0, '127.0.0.1'), 'listening');
    return listener.address().port;
  }

  const serveAs = (name, socket) =>
    createHttp2Server()
      .on('stream', (stream) => stream.respond({ 'grpc-status': 0, server: name }, { endStream: true }))
      .emit('connection', socket);

  async function responseToCall() {
    state.upstream = `127.0.0.1:${await listen((socket) => serveAs('consul', socket))}`;
    const port = await listen(async (socket, protocol) => {
      if (!(await relay.takes(socket, protocol))) serveAs('follower', socket);
    });
    const socket = connect(port, '127.0.0.1');
    await new Promise((resolve) => socket.write(Buffer.from([PROTOCOL.grpc]), resolve));
    session = connectHttp2('http://server', { createConnection: () => socket }).on('error', () => undefined);
    return (await once(session.request({ ':method': 'POST' }).end(), 'response'))[0];
  }

  test('of client agents is served by the follower', async () => {
    expect(await responseToCall()).toMatchObject({ server: 'follower' });
  });

  test("of Consul's servers reaches their leader", async () => {
    state.isConsulServer = true;
    expect(await responseToCall()).toMatchObject({ server: 'consul' });
  });

  test('fails in a datacenter with peers, so that the agent takes another server', async () => {
    state.hasPeers = true;
    expect(await responseToCall()).toMatchObject({ 'grpc-status': '14' });
  });
});
