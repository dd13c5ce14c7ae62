import { silentLogger, systemClock, systemRandom } from '@tribune/platform';
import type { StateApi } from '../api/state';
import { permissionDenied, permissionDeniedReason } from '../grpc/permission';
import { GrpcServer } from '../grpc/server';
import { StateService } from '../grpc/state-service';
import { connectState } from '../client/state-client';

const ends: (() => unknown)[] = [];
afterEach(() => Promise.all(ends.splice(0).map((end) => end())));

async function connect(renewSession: StateApi['renewSession'], without: object = {}) {
  const api = () => ({ renewSession }) as StateApi;
  const service = new StateService({ api, leaderOnly: api, logger: silentLogger }).implementation();
  const streams = { opened: 0 };
  const renewSessions: typeof service.renewSessions = (call) => (streams.opened++, service.renewSessions(call));
  const grpc = new GrpcServer({ security: 'plain', address: '127.0.0.1:0' }, silentLogger);
  await grpc.add('tribune.state.v1.State', { ...service, renewSessions, ...without }).start();
  const ports = { clock: systemClock, random: systemRandom, logger: silentLogger };
  const client = connectState({ security: 'plain', servers: () => [`127.0.0.1:${grpc.port}`], holdMs: 0, ...ports });
  ends.push(() => (client.close(), grpc.stop()));
  return { client, streams, grpc };
}

test('more items than fit into a batch each get their own result', async () => {
  const outcomeOf = (id: string) => (Number(id) % 3 === 0 ? 'renewed' : 'unknown');
  const { client, streams } = await connect(async (id) => outcomeOf(id));
  const ids = Array.from({ length: 700 }, (_, i) => String(i));
  expect(await Promise.all(ids.map((id) => client.renewSession(id)))).toEqual(ids.map(outcomeOf));
  expect(streams.opened).toBe(1);
});

test('without a server there is no leader', async () => {
  const { client, grpc } = await connect(async () => 'renewed');
  await grpc.stop();
  expect(await client.renewSession('1')).toBe('noLeader');
});

test.each([
  ['batches', {}],
  ['single calls only', { renewSessions: undefined }],
])('each renewal gets its own result or denial from a server with %s', async (_, without) => {
  const renew: StateApi['renewSession'] = async (id, token) => {
    if (token !== 'owner') throw permissionDenied('not the owner');
    return id === 'lock' ? 'renewed' : 'unknown';
  };
  const { client } = await connect(renew, without);
  const renewals = [client.renewSession('lock', 'owner'), client.renewSession('gone', 'owner')];
  const denied = client.renewSession('lock', 'other').catch(permissionDeniedReason);
  expect(await Promise.all([...renewals, denied])).toEqual(['renewed', 'unknown', 'not the owner']);
});
