import { eventually, TOKENS, UNVARIED } from '@tribune/testkit';
import { describeActions } from '../harness/actions';
import { startServers, urlOf } from '../harness/servers';

const settings = {
  autopilot: { cleanup_dead_servers: false, server_stabilization_time: '100ms' },
  gossip_lan: { probe_interval: '200ms', probe_timeout: '100ms', suspicion_mult: 2 },
  encrypt: Buffer.alloc(32, 7).toString('base64'),
};
const PLAIN = { ...UNVARIED, hasAcls: true, hasTls: false, hasTenants: false };

let cluster;
let other;
async function start() {
  [cluster, other] = await Promise.all([
    startServers({ ...PLAIN, settings }),
    startServers({ ...PLAIN, hasAcls: false, servers: 1, datacenter: 'west' }),
  ]);
  const close = () => Promise.all([cluster.dispose(), other.dispose()]);
  return { url: urlOf(cluster), datacenter: cluster.datacenter, secret: TOKENS.operator, close };
}

const withoutNamespace = 'Servers belong to no namespace.';
const OPERATOR = { withoutNamespace, rules: 'operator = "write"\nnode_prefix "" { policy = "read" }' };
const peers = async ({ api }) => (await api('GET /v1/operator/raft/configuration')).Servers;
const member = async ({ api }, name) => (await api('GET /v1/agent/members')).find(({ Name }) => Name === name);
const FAILED = 4;

/** Kills a voter that neither leads nor serves the page. */
async function killFollower(scene) {
  await cluster.revive();
  const isWhole = async () => (await peers(scene)).filter(({ Voter }) => Voter).length === 3;
  await eventually('three voters', isWhole);
  const leader = await cluster.leader();
  const dead = cluster.servers.findLast((server) => server !== leader);
  await dead.kill();
  await eventually('its failure', async () => (await member(scene, dead.name)).Status === FAILED);
  return (await peers(scene)).find(({ Node }) => Node === dead.name);
}

describeActions(
  [
    {
      title: 'accept an invitation, and see the imported instances',
      rules: 'peering = "write"\nservice_prefix "" { policy = "read" }\nnode_prefix "" { policy = "read" }',
      arrange: async ({ name }) => {
        const { http } = other.servers[0];
        await http.put('/v1/catalog/register', {
          Node: 'far',
          Address: '10.8.0.1',
          Service: { Service: 'db', Port: 5432 },
        });
        const Services = [{ Name: 'db', Consumers: [{ Peer: name }] }];
        await http.put('/v1/config', { Kind: 'exported-services', Name: 'default', Services });
        return JSON.parse((await http.send('POST', '/v1/peering/token', JSON.stringify({ PeerName: name }))).text);
      },
      path: 'peers',
      begin: async ({ click, dialog, name, arranged }) => {
        await click('Accept an invitation');
        await dialog.getByLabel('Name of the other cluster').fill(name);
        await dialog.getByLabel('Peering token').fill(arranged.PeeringToken.slice(0, 60));
        await click('Connect');
        await dialog.getByText('the peering token is cut off').waitFor();
        await dialog.getByLabel('Peering token').fill(arranged.PeeringToken);
      },
      confirm: async ({ click, page, name }) => {
        await click('Connect');
        await page.getByRole('link', { name }).click();
        await page.locator('summary', { hasText: '1 instance' }).waitFor();
        await page
          .getByRole('link', { name: /^Services/ })
          .first()
          .click();
        await page.getByText('This cluster imports 1 service').waitFor();
        await page.goBack();
        await page.locator('summary', { hasText: '1 instance' }).click();
      },
      read: async ({ api, name }) => {
        const peering = await api(`GET /v1/peering/${name}`);
        // A cluster can be a peer only once.
        await api(`DELETE /v1/peering/${name}`);
        return peering;
      },
      done: { says: '10.8.0.1:5432', stored: { State: 'ACTIVE' } },
      meanwhile: 'The server refuses a name that another peering has.',
    },
    {
      ...OPERATOR,
      title: 'transfer the leadership',
      arrange: async (scene) => {
        await cluster.revive();
        const isReady = ({ Voter, LastIndex }) => Voter && LastIndex > 0;
        await eventually('three voters', async () => (await peers(scene)).filter(isReady).length === 3);
        return (await peers(scene)).find(({ Leader }) => !Leader);
      },
      path: 'raft',
      begin: ({ click, arranged }) => click(`Actions for ${arranged.Node}`, 'Transfer leadership to it'),
      confirm: 'Transfer',
      read: async (scene) => (await peers(scene)).find(({ Leader }) => Leader).ID,
      done: { says: 'is the leader', stored: ({ arranged }) => arranged.ID },
      meanwhile: 'It names the next leader, and overwrites nothing.',
    },
    {
      withoutNamespace,
      title: 'rotate the gossip key',
      rules: 'keyring = "write"\nnode_prefix "" { policy = "read" }',
      arrange: async ({ api }) => {
        await cluster.revive();
        return Object.keys((await api('GET /v1/operator/keyring'))[0].Keys);
      },
      path: 'gossip',
      begin: ({ click }) => click('Rotate the key'),
      confirm: 'Rotate',
      read: async ({ api, arranged }) =>
        Object.keys((await api('GET /v1/operator/keyring'))[0].Keys).map((key) => arranged.includes(key)),
      done: { says: 'All members use the new key', stored: [false] },
      meanwhile: 'It removes only the keys that the page has seen.',
    },
    {
      withoutNamespace,
      title: 'restore a snapshot',
      rules: 'acl = "write"',
      arrange: async ({ api, name }) => {
        const saved = await fetch(`${urlOf(cluster)}/v1/snapshot`, { headers: { 'X-Consul-Token': TOKENS.operator } });
        const buffer = Buffer.from(await saved.arrayBuffer());
        await api(`PUT /v1/kv/${name}`, 'later');
        return { name: 'a.snap', mimeType: 'application/gzip', buffer };
      },
      path: 'raft',
      begin: async ({ click, dialog, arranged }) => {
        await click('Restore…');
        await dialog.getByLabel('Snapshot file').setInputFiles(arranged);
        await dialog.getByLabel('to confirm').fill(cluster.datacenter);
      },
      confirm: 'Restore',
      read: ({ api, name }) => api(`GET /v1/kv/${name}`),
      done: { says: 'Snapshot restored', stored: undefined },
      meanwhile: 'The dialog says that all later changes are lost.',
    },
    {
      ...OPERATOR,
      title: 'remove a dead server, after the removal of a healthy one is refused',
      arrange: async (scene) => {
        const dead = await killFollower(scene);
        // The leader has not missed the dead server yet, and could choose it.
        const { ID } = (await peers(scene)).find((peer) => !peer.Leader && peer.ID !== dead.ID);
        await scene.api(`POST /v1/operator/raft/transfer-leader?id=${ID}`);
        return dead;
      },
      path: 'raft',
      begin: async (scene) => {
        const { click, dialog, page, arranged } = scene;
        await page.getByText('2 of 3 servers are healthy.').waitFor();
        const row = page.getByRole('table', { name: 'Servers' }).locator('[data-row]', { hasText: arranged.Node });
        await row.getByText('none in this term').waitFor();
        expect(await row.innerText()).not.toMatch(/entries|up to date/);
        const healthy = (await peers(scene)).find(({ Leader, ID }) => !Leader && ID !== arranged.ID);
        await click(`Actions for ${healthy.Node}`, 'Remove from the cluster');
        await dialog.getByText('1 of 2').waitFor();
        expect(await dialog.getByRole('button').allInnerTexts()).toEqual(['Close']);
        await click('Close', `Actions for ${arranged.Node}`, 'Remove from the cluster');
        // The dialog counts once, and on a busy machine Autopilot can just then doubt the other follower.
        await eventually('both other voters work', async () => {
          if ((await dialog.getByText(/^\d of 2$/).innerText()) === '2 of 2') return true;
          await click('Cancel', `Actions for ${arranged.Node}`, 'Remove from the cluster');
          return false;
        });
      },
      confirm: 'Remove',
      read: async (scene) => (await peers(scene)).length,
      done: { says: 'was removed', stored: 2 },
      meanwhile: 'The leader counts the working voters when the request arrives.',
    },
    {
      ...OPERATOR,
      title: 'force a failed member to leave',
      arrange: killFollower,
      path: 'gossip',
      begin: ({ click, arranged }) => click(`Actions for ${arranged.Node}`, 'Force it to leave'),
      confirm: 'Force to leave',
      read: (scene) => member(scene, scene.arranged.Node),
      done: { says: 'has left', stored: undefined },
      meanwhile: 'A member that has returned joins again.',
    },
  ],
  { start },
);
