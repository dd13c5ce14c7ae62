import { silentLogger } from '@tribune/platform';
import type { KvApi } from '../api/kv';
import { kvService } from '../grpc/kv-service';
import { GrpcServer } from '../grpc/server';
import { ServerLink } from '../link/server-link';
import { connectPublicApi } from './public-client';

async function serve(name: string, seen: string[]): Promise<GrpcServer> {
  const server = new GrpcServer({ security: 'plain', address: '127.0.0.1:0' }, silentLogger);
  const apiFor = (token: string): KvApi =>
    ({ get: async () => (seen.push(`${name} ${token}`), { revision: 1, value: undefined }) }) as unknown as KvApi;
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

it('host names and addresses can be mixed, and calls follow the link that they share', async () => {
  const seen = [];
  const both = await Promise.all([serve('one', seen), serve('two', seen)]);
  const options = { servers: () => [`127.0.0.1:${both[0].port}`, `localhost:${both[1].port}`], security: 'plain' };
  const link = new ServerLink(options);
  const kv = connectPublicApi({ ...options, link }).kvFor(() => '');
  await kv.get('k');
  link.failed(link.get('state'));
  await kv.get('k');
  expect(seen).toEqual(['one ', 'two ']);
  link.close();
  await Promise.all(both.map((server) => server.stop()));
});

it('a connection is renewed before its stream IDs run out, and completes its calls', async () => {
  const server = await serve('one', []);
  const options = { servers: () => [`127.0.0.1:${server.port}`], security: 'plain' };
  const link = new ServerLink(options);
  const kv = connectPublicApi({ ...options, link }).kvFor(() => '');
  const aged = link.get('calls');
  aged.uses = 2 ** 28 - 2;
  await Promise.all([kv.get('k'), kv.get('k'), kv.get('k')]);
  expect([aged.isReady, link.get('calls').uses]).toEqual([false, 1]);
  link.close();
  await server.stop();
});
