import { silentLogger, systemClock } from '@tribune/platform';
import type { KvApi } from '../api/kv';
import { kvService } from '../grpc/kv-service';
import { GrpcServer } from '../grpc/server';
import { FeedServer } from './feed-server';
import { connectPublicApi } from './public-client';

async function serve(name: string, seen: string[], status = { lastContactMs: 0 }): Promise<GrpcServer> {
  const server = new GrpcServer({ security: 'plain', address: '127.0.0.1:0' }, silentLogger);
  const apiFor = (token: string): KvApi =>
    ({ get: async () => (seen.push(`${name} ${token}`), { revision: 1, value: undefined }) }) as unknown as KvApi;
  server.add('tribune.state.v1.State', { status: (_, answer) => answer(null, status) });
  await server.add('tribune.kv.v1.KV', kvService(apiFor)).start();
  return server;
}

it('calls reach a server that works, each with its own token', async () => {
  const seen: string[] = [];
  const [one, two] = await Promise.all([serve('one', seen), serve('two', seen)]);
  let servers = [one, two].map(({ port }) => `127.0.0.1:${port}`);
  const client = connectPublicApi({ servers: () => servers, security: 'plain' });
  let token = 'a';
  const kv = client.kvFor(() => token);
  await kv.get('k');
  token = 'b';
  await Promise.all([kv.get('k'), client.kvFor(() => '').get('k')]);
  await one.stop();
  await kv.get('k');
  expect(seen).toEqual(['one a', 'one b', 'one ', 'two b']);
  servers = [];
  await expect((async () => kv.get('k'))()).rejects.toMatchObject({ code: 'UNAVAILABLE' });
  client.close();
  await two.stop();
});

it('a server that joins does not take over an open connection', async () => {
  const seen: string[] = [];
  const [one, two] = await Promise.all([serve('one', seen), serve('two', seen)]);
  let servers = [`127.0.0.1:${one.port}`];
  const client = connectPublicApi({ servers: () => servers, security: 'plain' });
  const kv = client.kvFor(() => '');
  await kv.get('k');
  servers = [`127.0.0.1:${two.port}`, ...servers];
  await kv.get('k');
  await one.stop();
  await kv.get('k');
  expect(seen).toEqual(['one ', 'one ', 'two ']);
  client.close();
  await two.stop();
});

it('calls leave a server without a leader that the feed does not use, if that of the feed has one', async () => {
  const seen = [];
  const status = { lastContactMs: 0 };
  const both = await Promise.all([serve('one', seen, status), serve('two', seen)]);
  const servers = both.map(({ port }) => `127.0.0.1:${port}`);
  const feedServer = new FeedServer();
  let nowMs = 0;
  const clock = { ...systemClock, monotonicMs: () => (nowMs += 5_000) };
  const client = connectPublicApi({ servers: () => servers, security: 'plain', feedServer, clock });
  const serverInUse = async () => {
    for (let i = 0; i < 10; i++) await client.kvFor(() => '').get('k');
    return seen.at(-1).trim();
  };
  await serverInUse();
  feedServer.confirm(servers[1]);
  expect(await serverInUse()).toBe('one');
  status.lastContactMs = 6_000;
  feedServer.abandon();
  expect(await serverInUse()).toBe('one');
  feedServer.confirm(servers[1]);
  expect(await serverInUse()).toBe('two');
  client.close();
  await Promise.all(both.map((server) => server.stop()));
});
