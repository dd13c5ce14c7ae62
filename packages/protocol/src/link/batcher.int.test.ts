import { silentLogger, systemClock, systemRandom } from '@tribune/platform';
import type { KeyRead, KeyResult, StateApi } from '../api/state';
import { permissionDenied, permissionDeniedReason } from '../grpc/permission';
import { GrpcServer } from '../grpc/server';
import { StateService } from '../grpc/state-service';
import { connectState } from '../client/state-client';

const ends: (() => unknown)[] = [];
afterEach(() => Promise.all(ends.splice(0).map((end) => end())));

const readOf = (key: string, stale = false): KeyRead => ({ key, token: 't', node: 'n', address: '10.0.0.1', stale });
const found = (key: string): KeyResult => ({ kind: 'read', index: Number(key), rows: Buffer.from(key) });

async function connect(readKey: StateApi['readKey'], renewSession?: StateApi['renewSession'], without: object = {}) {
  const api = () => ({ readKey, renewSession }) as StateApi;
  const service = new StateService({ api, leaderOnly: api, logger: silentLogger }).implementation();
  const streams = { opened: 0 };
  const readKeys: typeof service.readKeys = (call) => (streams.opened++, service.readKeys(call));
  const grpc = new GrpcServer({ security: 'plain', address: '127.0.0.1:0' }, silentLogger);
  await grpc.add('tribune.state.v1.State', { ...service, readKeys, ...without }).start();
  const ports = { clock: systemClock, random: systemRandom, logger: silentLogger };
  const client = connectState({ security: 'plain', servers: () => [`127.0.0.1:${grpc.port}`], holdMs: 0, ...ports });
  ends.push(() => (client.close(), grpc.stop()));
  return { client, streams, grpc };
}

test('more reads than fit into a batch each get their own result', async () => {
  const seen: KeyRead[] = [];
  const { client, streams } = await connect(async (read) => (seen.push(read), found(read.key)));
  const keys = Array.from({ length: 700 }, (_, i) => String(i + 1));
  expect(await Promise.all(keys.map((key) => client.readKey(readOf(key))))).toEqual(keys.map(found));
  expect([seen[0], streams.opened]).toEqual([readOf('1'), 1]);
});

test('a stale read does not wait for reads that wait for a leader', async () => {
  let fail!: (result: KeyResult) => void;
  const leaderless = new Promise<KeyResult>((resolve) => (fail = resolve));
  const { client } = await connect(async ({ key, stale }) => (stale ? found(key) : leaderless));
  const waiting = client.readKey(readOf('1'));
  expect(await client.readKey(readOf('2', true))).toEqual(found('2'));
  fail({ kind: 'noLeader' });
  expect(await waiting).toEqual({ kind: 'noLeader' });
});

test('a server without such reads is asked once, and its reads count as declined', async () => {
  const { client, streams } = await connect(undefined);
  for (const key of ['1', '2']) expect(await client.readKey(readOf(key))).toEqual({ kind: 'declined' });
  expect(streams.opened).toBe(1);
});

test('without a server there is no leader', async () => {
  const { client, grpc } = await connect(async ({ key }) => found(key));
  await grpc.stop();
  expect(await client.readKey(readOf('1'))).toEqual({ kind: 'noLeader' });
});

test.each([
  ['batches', {}],
  ['single calls only', { renewSessions: undefined }],
])('each renewal gets its own result or denial from a server with %s', async (_, without) => {
  const renew: StateApi['renewSession'] = async (id, token) => {
    if (token !== 'owner') throw permissionDenied('not the owner');
    return id === 'lock' ? 'renewed' : 'unknown';
  };
  const { client } = await connect(undefined, renew, without);
  const renewals = [client.renewSession('lock', 'owner'), client.renewSession('gone', 'owner')];
  const denied = client.renewSession('lock', 'other').catch(permissionDeniedReason);
  expect(await Promise.all([...renewals, denied])).toEqual(['renewed', 'unknown', 'not the owner']);
});
