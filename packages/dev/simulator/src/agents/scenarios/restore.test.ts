import { KEPT_ACCESS_LEVEL } from '@tribune/model';
import { restoreOf } from '../backups';
import { TOKENS, withCluster } from '../outside-jest';

const save = async (cluster) =>
  Buffer.from((await cluster.insist({ path: '/snapshot', token: TOKENS.operator, encoding: 'latin1' })).text, 'latin1');

test.each(['combined', 'apart'])('a restore returns data, but no deleted token and no former lock (%s)', (layout) =>
  withCluster({ seed: 1, clientAgents: 1, layout }, async (cluster) => {
    const { clients, timeline } = cluster;
    const [client] = cluster.clientAgents;
    const json = (line, body?) => cluster.json(client, line, body);
    const lock = async () => {
      const { ID } = await json('PUT /session/create', { TTL: '30s', LockDelay: '0s', Behavior: 'delete' });
      return { ID, isHeld: await json(`PUT /kv/leader?acquire=${ID}`) };
    };
    const issue = () => json('PUT /acl/token', { Policies: [{ Name: 'global-management' }] });
    const statusWith = async ({ SecretID: token }) => (await clients.http(client, { path: '/kv/data', token })).status;
    const restore = async (path) =>
      JSON.parse((await clients.http(client, { ...restoreOf(backup), path })).text).SameCluster;

    await json('PUT /kv/data', 'saved');
    const [former, deleted] = [await lock(), await issue()];
    const backup = await save(cluster);
    await json('PUT /kv/data', 'later');
    await json(`PUT /session/destroy/${former.ID}`);
    await json(`DELETE /acl/token/${deleted.AccessorID}`);
    const [holder, newer] = [await lock(), await issue()];

    expect(await restore('/snapshot?report')).toBe(true);
    await timeline.sleep(15_000);
    expect((await cluster.ask(client, 'GET /kv/data?raw')).text).toBe('saved');
    expect([await statusWith(deleted), await statusWith(newer)]).toEqual([403, 200]);
    expect((await cluster.ask(client, `PUT /session/renew/${former.ID}`)).status).toBe(404);

    expect(await restore('/snapshot?report&acls')).toBe(true);
    expect([await statusWith(deleted), await statusWith(newer)]).toEqual([200, 403]);
    expect([(await json('GET /kv/leader'))[0].Session, (await lock()).isHeld]).toEqual([holder.ID, false]);
    await cluster.until('the kept session expires', async () => (await lock()).isHeld, 90_000);
  }),
);

test('while the level is held, a cluster refuses its own backup', () =>
  withCluster({ seed: 1, clientAgents: 0, settings: { max_cluster_level: KEPT_ACCESS_LEVEL - 1 } }, async (cluster) => {
    const { status, text } = await cluster.clients.http(cluster.servers[0], restoreOf(await save(cluster)));
    expect([status, text]).toEqual([409, expect.stringContaining('remove max_cluster_level')]);
  }));
