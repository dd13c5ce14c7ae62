import { gunzipSync } from 'node:zlib';
import { createToken, DATA_DIR, TOKENS, withFederation, withFormerFault } from '../outside-jest';

const SMALL = { seed: 1, servers: 1, clientAgents: 0, hasPeer: false };
const WRITES = 'key_prefix "" { policy = "write" }';
const [FIRST, SECOND] = ['1', '2'].map((digit) => `00000000-0000-4000-8000-00000000009${digit}`);

const statusOf = async ({ clients, agents }, token, method = 'PUT', path = '/kv/a') =>
  (await clients.http(agents.at(-1), { method, path, token })).status;
const jsonAt = (cluster) => (line, body?) => cluster.json(cluster.servers[0], line, body);

const CANNOT_COMPARE = [['lib/federation/dist/replication/acl/copy-comparison.js', 'internal/acl/compare', 'none']];

test.each([
  ['compares copies', []],
  ['cannot compare them', CANNOT_COMPARE],
])('without a replication token, revocations arrive within the shortest TTL from a primary that %s', (_name, edits) => {
  const options = { ...SMALL, replicationToken: '', replicatesTokens: false, secondaryAcl: { policy_ttl: '2s' } };
  return withFormerFault({ edits }, () =>
    withFederation(options, async (federation) => {
      const { primary, secondary, timeline } = federation;
      const json = jsonAt(primary);
      const statuses = () => Promise.all([FIRST, SECOND, ''].map((token) => statusOf(secondary, token)));
      await createToken(primary, 'deleted', WRITES, FIRST);
      await createToken(primary, 'narrowed', WRITES, SECOND);
      const { ID } = await json('PUT /acl/policy', { Name: 'anonymous', Rules: WRITES });
      await json('PUT /acl/token/00000000-0000-0000-0000-000000000002', { Policies: [{ ID }] });
      await timeline.sleep(3_000);
      expect(await statuses()).toEqual([200, 200, 200]);
      await json(`DELETE /acl/token/a${FIRST.slice(1)}`);
      await json(`PUT /acl/policy/${(await json('GET /acl/policy/name/narrowed')).ID}`, { Name: 'narrowed' });
      await json(`DELETE /acl/policy/${ID}`);
      await timeline.sleep(2_000);
      expect(await statuses()).toEqual([403, 403, 403]);
      // A token that has been used outlasts a long outage.
      expect(await statusOf(secondary, TOKENS.operator)).toBe(200);
      federation.link(primary, secondary).isCut = true;
      secondary.servers[0].machine.skewClock(86_400_000);
      await timeline.sleep(15_000);
      expect(await statusOf(secondary, TOKENS.operator)).toBe(200);
    }),
  );
});

test.each(['combined', 'apart'])('local tokens need replication if the primary cannot compare copies, %s', (layout) =>
  withFormerFault({ edits: CANNOT_COMPARE }, () =>
    withFederation({ ...SMALL, clientAgents: 1, layout }, async (federation) => {
      const { primary, secondary, timeline } = federation;
      const json = jsonAt(secondary);
      const statuses = () => Promise.all([FIRST, SECOND, TOKENS.operator].map((token) => statusOf(secondary, token)));
      const allWork = async (seconds) => {
        for (let count = 0; count < seconds; count++, await timeline.sleep(1_000))
          expect(await statuses()).toEqual([200, 200, 200]);
      };
      await jsonAt(primary)('PUT /acl/policy', { Name: 'local', Rules: WRITES });
      await timeline.sleep(3_000);
      await json('PUT /acl/token', { SecretID: FIRST, Local: true, Policies: [{ Name: 'local' }] });
      await json('PUT /acl/token', { SecretID: SECOND, Local: true, Policies: [{ Name: 'global-management' }] });
      // After an outage, a review can reach the primary before replication does.
      for (const seconds of [12, 17, 22, 70]) {
        federation.link(primary, secondary).isCut = true;
        await timeline.sleep(seconds * 1_000);
        federation.link(primary, secondary).isCut = false;
        await allWork(50);
      }
      await json('PUT /agent/token/replication', { Token: '' });
      await allWork(15);
      await timeline.sleep(14_000);
      expect(await statuses()).toEqual([403, 200, 200]);
      await json('PUT /agent/token/replication', { Token: TOKENS.operator });
      await timeline.sleep(25_000);
      await allWork(1);
    }),
  ),
);

test.each([
  ['secondary', CANNOT_COMPARE, '4s', 'deny', 'combined'],
  ['secondary', [], '4s', 'extend-cache', 'apart'],
  ['primary', CANNOT_COMPARE, '2s', 'deny', 'combined'],
])('a loss in the %s refuses no valid token (%#)', (role, edits, token_ttl, down_policy, layout) =>
  withFormerFault({ edits }, () =>
    withFederation({ ...SMALL, servers: 3, layout, secondaryAcl: { token_ttl, down_policy } }, async (federation) => {
      const { primary, secondary, timeline } = federation;
      const allowing = (key) => ({
        Name: 'local',
        Rules: `key "a" { policy = "read" } key "${key}" { policy = "read" }`,
      });
      const { ID } = await jsonAt(primary)('PUT /acl/policy', allowing('0'));
      await timeline.sleep(3_000);
      await jsonAt(secondary)('PUT /acl/token', { SecretID: FIRST, Local: true, Policies: [{ ID }] });
      await timeline.sleep(3_000);
      for (const [at, server] of federation[role].servers.entries()) {
        const read = (key) =>
          secondary.clients.http(secondary.servers[(at + 1) % 3], { path: `/kv/${key}?stale`, token: FIRST });
        const worksFor = async (seconds) => {
          for (let count = 0; count < 4 * seconds; count++, await timeline.sleep(250))
            expect(await read('a')).toMatchObject({ status: 404, text: '' });
        };
        (layout === 'apart' ? server.component('catalog-api') : server).machine.losePower();
        if (role === 'secondary') {
          // The policy loses a key, and no server may be replicating.
          await jsonAt(primary)(`PUT /acl/policy/${ID}`, allowing(at + 1));
          await worksFor(6);
          expect([(await read(at)).status, (await read(at + 1)).status]).toEqual([403, 404]);
        }
        await worksFor(role === 'secondary' ? 2 : 10);
        if (layout === 'apart') server.replace('catalog-api');
        else server.start();
        await worksFor(8);
      }
    }),
  ),
);

const NEVER_REPORTS = ['lib/federation/dist/replication/replication-task.js', 'await status.failed(reason)', ''];
const FETCHES_SLOWLY = [
  'lib/federation/dist/replication/acl/copy-comparison.js',
  'async fetch(tokens) {',
  'async fetch(tokens) { await require("@tribune/platform").sleep(require("@tribune/platform").systemClock, 20000);',
];

test.each([
  ['no failure is reported', [NEVER_REPORTS], SECOND],
  ['no server has a token, and replication says nothing', [NEVER_REPORTS], ''],
  ['the global tokens take long', [FETCHES_SLOWLY], SECOND],
])('broken replication ends the trust in local tokens within the TTL, even if %s', (_name, edits, Token) =>
  withFormerFault({ edits: [...CANNOT_COMPARE, ...edits] }, () =>
    withFederation(SMALL, async ({ secondary, timeline }) => {
      await jsonAt(secondary)('PUT /acl/token', { SecretID: FIRST, Local: true, Policies: [{ Name: 'dns' }] });
      await timeline.sleep(40_000);
      await jsonAt(secondary)('PUT /agent/token/replication', { Token });
      expect(await statusOf(secondary, FIRST, 'GET', '/catalog/nodes')).toBe(200);
      await timeline.sleep(30_000);
      expect(await statusOf(secondary, FIRST, 'GET', '/catalog/nodes')).toBe(403);
    }),
  ),
);

test('down_policy deny refuses all copies while the primary is away, but not a local management token', () =>
  withFederation({ ...SMALL, clientAgents: 1, secondaryAcl: { down_policy: 'deny' } }, async (federation) => {
    const { primary, secondary, timeline } = federation;
    const local = (SecretID, Name) =>
      jsonAt(secondary)('PUT /acl/token', { SecretID, Local: true, Policies: [{ Name }] });
    await Promise.all([local(FIRST, 'global-management'), local(SECOND, 'dns')]);
    const read = (token) => statusOf(secondary, token, 'GET', '/health/service/local?ns=shop&stale');
    const statuses = () => Promise.all([TOKENS.application, SECOND, FIRST, ''].map(read));
    await timeline.sleep(40_000);
    federation.link(primary, secondary).isCut = true;
    for (let count = 0; count < 4; count++, await timeline.sleep(5_000))
      expect(await statuses()).toEqual([200, 200, 200, 200]);
    await timeline.sleep(12_000);
    expect(await statuses()).toEqual([403, 403, 200, 200]);
    expect(await statusOf(secondary, TOKENS.operator, 'GET', '/agent/self')).toBe(403);
    federation.link(primary, secondary).isCut = false;
    await secondary.until('the copies are trusted', async () => (await statuses()).every((status) => status === 200));
  }));

test('a default policy that a namespace loses is revoked while replication is broken', () =>
  withFederation(SMALL, async ({ primary, secondary, timeline }) => {
    const json = jsonAt(primary);
    await json('PUT /acl/policy', { Name: 'shared', Rules: `namespace "shop" { ${WRITES} }` });
    await json('PUT /namespace/shop', { Name: 'shop', ACLs: { PolicyDefaults: [{ Name: 'shared' }] } });
    await json('PUT /acl/token?ns=shop', { SecretID: FIRST });
    expect(await statusOf(secondary, FIRST)).toBe(200);
    await jsonAt(secondary)('PUT /agent/token/replication', { Token: '' });
    await timeline.sleep(3_000);
    await json('PUT /namespace/shop', { Name: 'shop', ACLs: { PolicyDefaults: [] } });
    await timeline.sleep(30_000);
    expect([await statusOf(secondary, FIRST), await statusOf(secondary, TOKENS.application)]).toEqual([403, 200]);
  }));

/** Restarts the only server of a secondary under another primary, or as its own. */
async function restartUnder({ secondary, timeline }, primary_datacenter, replication = '') {
  const [server] = secondary.servers;
  await server.stop();
  const tokens = { initial_management: TOKENS.operator, replication };
  server.configure({
    primary_datacenter,
    acl: { enabled: true, default_policy: 'deny', enable_token_replication: true, tokens },
  });
  server.start();
  await timeline.sleep(40_000);
}

const replicationIn = async (cluster) => (await jsonAt(cluster)('GET /internal/replication'))[0];
const resume = (cluster, name) => cluster.command(cluster.servers[0], `operator replication resume ${name}`);

/** Only the indexes then tell its own objects from copies, as in a datacenter that has neither a mesh nor a bootstrap. */
const SIGNS_WITH_INTERMEDIATE = [
  ['lib/federation/dist/replication/primary/own-objects.js', 'if (signsWithRoot(own) ||', 'if (false &&'],
];

test.each([
  ['a datacenter of its own', true, 'combined', []],
  ['a datacenter under a primary that cannot compare copies', true, 'combined', CANNOT_COMPARE],
  ['a datacenter that does not sign with its root', true, 'combined', SIGNS_WITH_INTERMEDIATE],
  ['a promoted secondary', false, 'apart', []],
])('%s keeps its objects as a secondary, until an operator resumes replication', (_name, isNew, layout, edits) =>
  withFormerFault({ edits }, () =>
    withFederation({ ...SMALL, layout }, async (federation) => {
      const { primary, secondary, timeline } = federation;
      const json = jsonAt(secondary);
      const intention = '/connect/intentions/exact?source=web&destination=db';
      if (isNew) secondary.servers[0].machine.replaceDisk();
      await restartUnder(federation, 'dc2');
      await createToken(secondary, 'own', WRITES, SECOND);
      await json(`PUT ${intention}`, { Action: 'deny' });
      await jsonAt(primary)(`PUT ${intention}`, { Action: 'allow' });
      const effects = async () => [await statusOf(secondary, SECOND), (await json(`GET ${intention}`)).Action];
      for (const replication of ['', TOKENS.operator]) {
        await restartUnder(federation, 'dc1', replication);
        expect(await effects()).toEqual([200, 'deny']);
      }
      const { Paused, LastErrorMessage } = await replicationIn(secondary);
      expect(Paused).toBe(true);
      expect(LastErrorMessage).toMatch(/acl-policy own.*service-intentions db.*replication resume dc1/);
      const status = await secondary.command(secondary.servers[0], 'status');
      expect(status).toEqual({ code: 2, printed: expect.stringContaining('Replication from dc1 is paused') });
      // The primary's tokens work meanwhile, and can be revoked.
      await createToken(primary, 'shared', WRITES, FIRST);
      expect(await statusOf(secondary, FIRST)).toBe(200);
      await jsonAt(primary)(`DELETE /acl/token/a${FIRST.slice(1)}`);
      await timeline.sleep(30_000);
      expect(await statusOf(secondary, FIRST)).toBe(403);
      expect(await effects()).toEqual([200, 'deny']);
      expect((await resume(secondary, 'dc1')).code).toBe(0);
      await timeline.sleep(5_000);
      expect(await effects()).toEqual([403, 'allow']);
      expect((await replicationIn(secondary)).Paused).toBe(false);
    }),
  ),
);

async function serverSecretOf(cluster) {
  const { text } = await cluster.insist({ path: '/snapshot', token: TOKENS.operator, encoding: 'latin1' });
  return /server-management-token.{1,4}"([\da-f-]{36})"/s.exec(gunzipSync(Buffer.from(text, 'latin1')).toString())[1];
}

const TELLS_NO_BOOTSTRAP = [
  [
    'lib/federation/dist/replication/source/remote-source.js',
    'async bootstrapIndex() {',
    'async bootstrapIndex() { return;',
  ],
];

test.each([
  ['replicates', {}, [], false],
  ['is cut off', { replicatesTokens: false }, [], true],
  ['has no replication token', { replicationToken: '' }, [], true],
  ['sees only the new token, as under Consul', {}, TELLS_NO_BOOTSTRAP, false],
])("a reset of the bootstrap replaces the servers' token in a secondary that %s", (_name, options, edits, isCut) =>
  withFormerFault({ edits }, () =>
    withFederation({ ...SMALL, ...options }, async (federation) => {
      const { primary, secondary, timeline } = federation;
      await timeline.sleep(5_000);
      const stolen = await serverSecretOf(secondary);
      await timeline.sleep(40_000);
      expect(await statusOf(secondary, stolen)).toBe(200);
      federation.link(primary, secondary).isCut = isCut;
      const [server] = primary.servers;
      const { printed } = await primary.command(server, 'acl bootstrap', '');
      server.process
        .require('node:fs')
        .writeFileSync(`${DATA_DIR}/acl-bootstrap-reset`, /reset index: (\d+)/.exec(printed)[1]);
      const { AccessorID } = await jsonAt(primary)('PUT /acl/bootstrap');
      if (isCut) {
        await jsonAt(primary)(`DELETE /acl/token/${AccessorID}`);
        await timeline.sleep(60_000);
        federation.link(primary, secondary).isCut = false;
      }
      await timeline.sleep(isCut ? 30_000 : 3_000);
      expect([await statusOf(secondary, stolen), await statusOf(secondary, TOKENS.operator)]).toEqual([403, 200]);
    }),
  ),
);

test('keys that are replicated both ways return to an empty source, once an operator accepts it', () => {
  const secondarySettings = { kv_replication: { source: 'dc1', prefix: 'a', both_ways: true } };
  return withFederation({ ...SMALL, hasAcls: false, secondarySettings }, async ({ primary, secondary, timeline }) => {
    const statuses = () => Promise.all([primary, secondary].map((cluster) => statusOf(cluster, '', 'GET')));
    await statusOf(primary, '');
    await timeline.sleep(5_000);
    primary.servers[0].machine.replaceDisk();
    primary.servers[0].start();
    await timeline.sleep(60_000);
    expect(await statuses()).toEqual([404, 200]);
    expect(await resume(secondary, 'dcl')).toEqual({ code: 1, printed: expect.stringContaining('is not paused') });
    expect((await resume(secondary, 'dc1')).code).toBe(0);
    await timeline.sleep(5_000);
    expect(await statuses()).toEqual([200, 200]);
    expect(await statusOf(secondary, '', 'PUT', '/agent/force-leave/dc1-server-1.dc1?wan')).toBe(200);
  });
});

test('requests and replication leave a server of the primary that has lost its quorum', () =>
  withFederation({ ...SMALL, servers: 3, hasAcls: false }, async ({ primary, secondary, timeline }) => {
    const { servers, network } = primary;
    expect(await statusOf(secondary, '', 'PUT', '/kv/a?dc=dc1')).toBe(200);
    for (const { machine, name } of servers) {
      const repairs = servers.flatMap((one) => [network.cut(machine, one.machine), network.cut(one.machine, machine)]);
      await timeline.sleep(25_000);
      await secondary.json(secondary.agents.at(-1), 'PUT /config', { Kind: 'service-defaults', Name: name });
      await timeline.sleep(3_000);
      expect(await statusOf(secondary, '', 'GET', `/config/service-defaults/${name}`)).toBe(200);
      for (const repair of repairs) repair();
      await timeline.sleep(30_000);
    }
  }));

test.each([
  ['combined', 1, 25],
  ['apart', 2, 45],
])('another server replicates and holds the stream to a peer when one hangs (%s, seed %i)', (layout, seed, seconds) =>
  withFederation(
    { ...SMALL, seed, servers: 3, layout, hasPeer: true },
    async ({ primary, secondary, peer, timeline }) => {
      const Services = [{ Name: '*', Consumers: [{ Peer: 'dc1' }] }];
      await jsonAt(peer)('PUT /config', { Kind: 'exported-services', Name: 'default', Services });
      for (const at of [0, 1, 2]) {
        const hung = [primary, secondary].map(({ servers }) => servers[at]);
        const processes = hung.map((one) => (layout === 'apart' ? one.component('catalog-api') : one).process);
        const beside = (cluster, ...request) => cluster.json(cluster.servers[(at + 1) % 3], ...request);
        for (const one of processes) one.pause();
        await timeline.sleep(10_000);
        await beside(primary, 'PUT /config', { Kind: 'service-defaults', Name: `s${at}` });
        await jsonAt(peer)('PUT /catalog/register', {
          Node: 'far',
          Address: '10.1.0.1',
          Service: { Service: `s${at}` },
        });
        await timeline.sleep((seconds - 10) * 1_000);
        expect(await beside(secondary, 'GET /config/service-defaults')).toHaveLength(at + 1);
        await timeline.sleep((65 - seconds) * 1_000);
        expect(await beside(primary, `GET /health/service/s${at}?peer=dc9`)).toHaveLength(1);
        for (const one of processes) one.resume();
        await timeline.sleep(30_000);
      }
    },
  ),
);
