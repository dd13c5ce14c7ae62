import { Metadata } from '@grpc/grpc-js';
import { silentLogger, systemClock, systemRandom } from '@tribune/platform';
import { eventually } from '../../../../dev/testkit/src/eventually';
import { ownChange, type Origin } from '../api/origin';
import type { ProposeResult, StateApi } from '../api/state';
import { connectState } from '../client/state-client';
import { serveDirectly } from './direct-stream';
import { permissionDenied, permissionDeniedReason } from './permission';
import { GrpcServer } from './server';
import { StateService } from './state-service';
import { feedEventToWire, feedRequestFromWire } from './state-wire';

it('a feed that cannot be opened fails its caller, not the server', async () => {
  const api = {
    feed: () => {
      throw new Error('no feed today');
    },
  } as unknown as StateApi;
  const server = new GrpcServer({ security: 'plain', address: '127.0.0.1:0' }, silentLogger);
  const service = new StateService({ api: () => api, leaderOnly: () => api, logger: silentLogger });
  await server.add('tribune.state.v1.State', service.implementation()).start();
  const servers = [`127.0.0.1:${server.port}`];
  const ports = { clock: systemClock, random: systemRandom, logger: silentLogger };
  const client = connectState({ security: 'plain', servers: () => servers, holdMs: 0, ...ports });
  const drain = async (): Promise<void> => {
    for await (const _ of client.feed(new AbortController().signal)) return;
  };
  await expect(drain()).rejects.toThrow('no feed today');
  await expect(drain()).rejects.toThrow('no feed today');
  client.close();
  await server.stop();
});

it('a service that retires answers what it was sent, and its clients go elsewhere before they send more', async () => {
  const given: ((result: ProposeResult) => void)[] = [];
  let arrived = (): void => undefined;
  const slow = {
    propose: () =>
      new Promise<ProposeResult>((resolve) => {
        given.push(resolve);
        arrived();
      }),
  } as unknown as StateApi;
  const other = { propose: async () => applied(2) } as unknown as StateApi;
  const servers = await Promise.all([slow, other].map((api) => serve(api)));
  const addresses = servers.map(({ grpc }) => `127.0.0.1:${grpc.port}`);
  const ports = { clock: systemClock, random: systemRandom, logger: silentLogger };
  const client = connectState({ security: 'plain', servers: () => addresses, ...ports });
  const first = client.propose(Buffer.from('first'), '', ownChange('n'));
  await new Promise<void>((resolve) => (arrived = resolve));
  const retired = servers[0]!.service.retire(10_000);
  // New proposals keep coming, as from a busy agent. Those that still reach the slow server stay unanswered for now.
  const results: ProposeResult[] = [];
  let count = 0;
  const propose = () => client.propose(Buffer.from(`more ${count++}`), '', ownChange('n'));
  const load = setInterval(() => void propose().then((result) => results.push(result)), 5);
  const isFromOther = (result: ProposeResult) => result.kind === 'applied' && result.revision === 2;
  await eventually('an answer of the other server', () => results.some(isFromOther)).finally(() => clearInterval(load));
  for (const give of given) give(applied(1));
  expect(await first).toMatchObject({ kind: 'applied', revision: 1 });
  await retired;
  client.close();
  await Promise.all(servers.map(({ grpc }) => grpc.stop()));
});

it('every request arrives with its own token and origin', async () => {
  const origin = { node: 'web-1', address: '10.0.0.9', message: 'für Änderung 7' };
  const origins: unknown[] = [];
  const tokens: unknown[] = [];
  const note = (token?: string): void => void tokens.push(token);
  const api = {
    propose: async (_: Uint8Array, token: string, from: Origin) => (note(token), origins.push(from), applied(1)),
    renewSession: async (_: string, token?: string) => (note(token), 'renewed'),
    removePeer: async (_: object, token?: string) => (note(token), { ok: true }),
    transferLeadership: (_?: string, token?: string) => {
      note(token);
      throw permissionDenied('Permission denied');
    },
    feed: (_: AbortSignal, token?: string) => {
      note(token);
      throw permissionDenied('ACL not found');
    },
  } as unknown as StateApi;
  const { grpc } = await serve(api);
  const ports = { clock: systemClock, random: systemRandom, logger: silentLogger };
  const client = connectState({ security: 'plain', servers: () => [`127.0.0.1:${grpc.port}`], ...ports });
  const given = [origin, ownChange('n'), { ...origin, message: '' }];
  await Promise.all(['a', '', 'b'].map((token, at) => client.propose(Buffer.from('x'), token, given[at]!)));
  expect(origins).toEqual(given);
  await client.renewSession('s', 'c');
  await client.removePeer({ id: 'p' }, 'd');
  expect(await client.transferLeadership(undefined, 'e')).toMatchObject({ ok: false, denied: true });
  const feed = client.feed(new AbortController().signal, 'f')[Symbol.asyncIterator]();
  expect(permissionDeniedReason(await feed.next().catch((error: unknown) => error))).toBe('ACL not found');
  await expect(client.renewSession('s', 'tøken')).rejects.toThrow('ACL not found');
  expect(tokens).toEqual(['a', '', 'b', 'c', 'd', 'e', 'f']);
  client.close();
  await grpc.stop();
});

it.each([
  ['at once', true],
  ['with its first event', false],
])('the first requests of a feed arrive in two parts at a server that sends its headers %s', async (_, isEarly) => {
  const parts: number[][] = [];
  const cancelled = Promise.withResolvers();
  const feed = (call: any): void => {
    serveDirectly(call);
    call.on('cancelled', cancelled.resolve);
    if (isEarly) call.sendMetadata(new Metadata());
    call.call.stream.prependListener('data', () => parts.push([]));
    call.on('data', (request: any) => {
      const { id } = feedRequestFromWire(request);
      parts.at(-1)!.push(id);
      call.write(feedEventToWire({ kind: 'resumed', id }));
    });
  };
  const grpc = new GrpcServer({ security: 'plain', address: '127.0.0.1:0' }, silentLogger);
  await grpc.add('tribune.state.v1.State', { feed }).start();
  const ports = { clock: systemClock, random: systemRandom, logger: silentLogger };
  const client = connectState({ security: 'plain', servers: () => [`127.0.0.1:${grpc.port}`], ...ports });
  const stream = client.feed(new AbortController().signal);
  for (const id of [1, 2, 3, 4]) stream.send({ kind: 'unsubscribe', id });
  for await (const event of stream) if (event.id === 4) break;
  // A reader that leaves its loop ends the call.
  await cancelled.promise;
  expect(parts).toEqual([[1], [2, 3, 4]]);
  client.close();
  await grpc.stop();
});

const applied = (revision: number): ProposeResult => ({ kind: 'applied', revision, outcome: Buffer.alloc(0) });

async function serve(api: StateApi): Promise<{ readonly grpc: GrpcServer; readonly service: StateService }> {
  const grpc = new GrpcServer({ security: 'plain', address: '127.0.0.1:0' }, silentLogger);
  const service = new StateService({ api: () => api, leaderOnly: () => api, logger: silentLogger });
  await grpc.add('tribune.state.v1.State', service.implementation()).start();
  return { grpc, service };
}
