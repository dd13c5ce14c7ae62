import { silentLogger } from '@tribune/platform';
import { eventually } from '../../../../dev/testkit/src/eventually';
import type { KvApi } from '../api/kv';
import { ApiError } from '../api/api-error';
import { connectKv } from '../client/kv-client';
import type { CallSender } from './call-sender';
import { openClient } from './channel';
import { kvService } from './kv-service';
import { addRelay } from './relayed-service';
import { GrpcServer } from './server';
import { connectCatalog } from '../client/catalog-client';
import { catalogService } from './catalog-service';

const newServer = (): GrpcServer => new GrpcServer({ security: 'plain', address: '127.0.0.1:0' }, silentLogger);

it('calls, streams, tokens, errors and ends pass through', async () => {
  let watched: AbortSignal | undefined;
  const senders: unknown[] = [];
  const apiFor = (token: string, sender?: CallSender): KvApi =>
    ({
      delete: async () => (senders.push(sender?.relayed), { revision: 8, deleted: true }),
      get: async (key: string) => {
        if (key === 'secret') throw new ApiError({ code: 'PERMISSION_DENIED' }, `not for ${token}`);
        return { revision: 7, value: undefined };
      },
      async *watch(_prefix: string, _options: object, signal: AbortSignal) {
        watched = signal;
        for (let revision = 1; !signal.aborted; revision++) {
          yield { kind: 'snapshot', revision, history: token, items: [] };
          await new Promise((resolve) => setTimeout(resolve, 5));
        }
      },
    }) as unknown as KvApi;
  const behind = newServer().add('tribune.kv.v1.KV', kvService(apiFor));
  await behind.start();
  const client = openClient('tribune.kv.v1.KV', { address: `127.0.0.1:${behind.port}`, security: 'plain' });
  const front = newServer();
  addRelay(front, 'tribune.kv.v1.KV', { client: () => client });
  await front.start();
  const kv = connectKv({ address: `127.0.0.1:${front.port}`, security: 'plain', token: () => 'me' });
  expect(await kv.get('a')).toEqual({ revision: 7, value: undefined });
  await expect(kv.get('secret')).rejects.toMatchObject({ code: 'PERMISSION_DENIED', message: 'not for me' });
  const agent = { node: 'wéb-1', address: '10.0.0.9' };
  const relaying = connectKv({ address: `127.0.0.1:${front.port}`, security: 'plain', sender: agent });
  for (const one of [kv, relaying]) await one.delete({ key: 'a' });
  expect(senders).toEqual([{ node: '', address: '127.0.0.1' }, agent]);
  const aborter = new AbortController();
  for await (const event of kv.watch('', {}, aborter.signal)) {
    expect(event).toMatchObject({ history: 'me' });
    if (event.revision === 3) aborter.abort();
  }
  await eventually(() => watched!.aborted);
  for (const one of [kv, relaying, client]) one.close();
  await Promise.all([front.stop(), behind.stop()]);
});

it('the tenant of a call passes through', async () => {
  const apiFor = (_token: string, sender?: CallSender) => ({
    listDatacenters: async () => [`${sender?.tenant?.partition}/${sender?.tenant?.namespace}`],
  });
  const behind = newServer().add('tribune.catalog.v1.Catalog', catalogService(apiFor as never));
  await behind.start();
  const client = openClient('tribune.catalog.v1.Catalog', { address: `127.0.0.1:${behind.port}`, security: 'plain' });
  const front = newServer();
  addRelay(front, 'tribune.catalog.v1.Catalog', { client: () => client });
  await front.start();
  const tenant = { partition: 'eu', namespace: 'a' };
  const catalog = connectCatalog({ address: `127.0.0.1:${front.port}`, security: 'plain', tenant });
  expect(await catalog.listDatacenters()).toEqual(['eu/a']);
  for (const one of [catalog, client]) one.close();
  await Promise.all([front.stop(), behind.stop()]);
});
