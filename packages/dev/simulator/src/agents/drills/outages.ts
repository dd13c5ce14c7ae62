import { deepStrictEqual, equal, match, ok } from 'node:assert';
import type { SimAgent } from '../agent';
import { restoreOf } from '../backups';
import type { Cluster } from '../cluster';
import { applicationToken, accessorOf } from '../provision';
import { agentTokenOf, DATA_DIR, NAMESPACE, secretOf, TOKENS } from '../settings';
import { filesOf, restartWith, timed, type Drill } from './drill';

const FILE = `${DATA_DIR}/stored-answers`;
const ADDRESS = '10.1.0.1';
const AT_ONCE_MS = 100;
const [EXPIRING, DELETED, NARROW] = [secretOf(20), secretOf(21), secretOf(22)];

/** This limit counts every read and rejects none. */
export const COUNTING_LIMIT = { limits: { request_limits: { mode: 'permissive', read_rate: 10_000 } } };

async function register(cluster: Cluster, names: readonly string[], Namespace?: string): Promise<void> {
  for (const Service of names) {
    const body = { Node: 'elsewhere', Address: ADDRESS, Service: { Service, Namespace } };
    await cluster.json(cluster.servers[0]!, 'PUT /catalog/register', body);
  }
}

async function expectDns(cluster: Cluster, agent: SimAgent, expected: Readonly<Record<string, string>>): Promise<void> {
  for (const [name, wanted] of Object.entries(expected)) {
    const [{ code, addresses }, tookMs] = await timed(cluster, cluster.clients.resolve(agent, `${name}.consul`));
    equal(addresses.join() || code, wanted, `${name} gives ${addresses.join() || code}`);
    ok(tookMs < AT_ONCE_MS, `${name} takes ${tookMs} ms`);
  }
}

/** `expected` is a text that the body must have, or the status of a failure. */
async function expectHttp(cluster: Cluster, agent: SimAgent, token: string, path: string, expected: string | number) {
  const [{ status, text }, tookMs] = await timed(cluster, cluster.clients.http(agent, { path, token }));
  const isRight = typeof expected === 'number' ? status === expected : status === 200 && text.includes(expected);
  ok(isRight, `${path} with token ${token.slice(-2)} gives ${status} ${text.slice(0, 200)}`);
  ok(tookMs < AT_ONCE_MS, `${path} takes ${tookMs} ms`);
}

/** Ends all servers, and then the agent, which starts again alone. */
async function blackOut(cluster: Cluster, agent: SimAgent): Promise<void> {
  await cluster.timeline.sleep(cluster.timeline.between(11_000, 15_000));
  for (const { machine } of [...cluster.servers, agent]) machine.losePower();
  await restartWith(cluster, agent);
  await cluster.timeline.sleep(1_500);
}

async function createTokens(cluster: Cluster): Promise<void> {
  const create = (body: object): Promise<void> => cluster.json(cluster.servers[0]!, 'PUT /acl/token', body);
  const Rules = 'service "local" { policy = "read" } node_prefix "" { policy = "read" }';
  await cluster.json(cluster.servers[0]!, 'PUT /acl/policy', { Name: 'narrow', Namespace: NAMESPACE, Rules });
  await create({ ...applicationToken(EXPIRING), ExpirationTTL: '60s' });
  await create(applicationToken(DELETED));
  await create({ ...applicationToken(NARROW), Policies: [{ Name: 'narrow' }] });
}

/** After its own restart without servers, a client agent serves what it has used and what is named, to the tokens that may read it. */
export const storedAnswers: Drill = {
  cluster: { servers: 1, clientAgents: 1 },
  async run(cluster) {
    const [server, agent] = cluster.agents as [SimAgent, SimAgent];
    const { application, stranger } = TOKENS;
    const inShop = (name: string): string => `${name}.service.${NAMESPACE}.ns`;
    const http = (...args: [string, string, string | number]): Promise<void> => expectHttp(cluster, agent, ...args);
    await register(cluster, ['by-dns', 'by-http', 'named', 'unused'], NAMESPACE);
    await createTokens(cluster);
    await cluster.json(server, 'POST /query', {
      Name: 'nearest',
      Service: { Service: 'unused', Namespace: NAMESPACE },
    });
    await restartWith(cluster, agent, { stored_answers: { services: [`${NAMESPACE}/named`, `${NAMESPACE}/typo`] } });
    await cluster.insist({ method: 'PUT', path: '/kv/password', token: application, body: 'swordfish' }, agent);
    for (const token of [application, EXPIRING, DELETED, stranger])
      for (const path of ['/health/service/by-http', '/catalog/services?stale'])
        await cluster.insist({ path, token }, agent);
    await http(application, '/kv/password?stale&raw', 'swordfish');
    // This token may not read the proxies of the service, so a server responds.
    await cluster.insist({ path: '/health/service/local?stale', token: NARROW }, agent);
    const used = { [inShop('by-dns')]: ADDRESS, 'elsewhere.node': ADDRESS, 'nearest.query': ADDRESS };
    for (const name of Object.keys(used)) await cluster.clients.resolve(agent, `${name}.consul`);
    await cluster.timeline.sleep(11_000);
    ok(agent.hasPrinted(/nothing is stored for a named service.*typo.*no instances/), 'a typo is not reported');
    await cluster.json(server, `DELETE /acl/token/${accessorOf(DELETED)}?ns=${NAMESPACE}`);
    await blackOut(cluster, agent);

    await expectDns(cluster, agent, { ...used, [inShop('by-http')]: ADDRESS, [inShop('named')]: ADDRESS });
    await expectDns(cluster, agent, {
      [inShop('unused')]: 'SERVFAIL',
      'other.node': 'SERVFAIL',
      'other.query': 'SERVFAIL',
    });
    for (const name of ['by-dns', 'by-http', 'named'])
      for (const path of [`/health/service/${name}?stale&passing`, `/catalog/service/${name}?cached`])
        await http(application, path, ADDRESS);
    await http(NARROW, '/health/service/local?cached', server.address);
    await http(EXPIRING, '/health/service/named?stale', ADDRESS);
    for (const path of ['/health/service/unused?stale', '/health/service/named?max_stale=1s'])
      await http(application, path, 500);
    for (const token of [NARROW, stranger]) await http(token, `/health/service/named?stale&ns=${NAMESPACE}`, 500);
    await http(application, '/catalog/services?stale', 'unused');
    await http(stranger, `/catalog/services?stale&ns=${NAMESPACE}`, 500);
    for (const [token, path] of [
      [DELETED, '/health/service/named?stale'],
      [application, '/health/service/named'],
      [application, '/kv/password?stale'],
    ] as const)
      equal((await cluster.clients.http(agent, { path, token })).status, 500, `${path} is served`);
    expectNoSecrets(agent, ['swordfish', ...Object.values(TOKENS), EXPIRING, NARROW, agentTokenOf(1)]);
    await cluster.timeline.sleep(40_000);
    await http(EXPIRING, '/health/service/named?stale', 403);

    const { index } = await cluster.clients.http(agent, { path: '/health/service/named?stale', token: application });
    const waiting = timed(
      cluster,
      cluster.clients.http(agent, { path: `/health/service/named?stale&index=${index}`, token: application }),
    );
    await cluster.timeline.sleep(2_000);
    server.start();
    const [{ status }, waitedMs] = await waiting;
    ok(status === 200 && waitedMs > 2_000, `a blocking query gets ${status} after ${waitedMs} ms`);
    await cluster.insist({
      method: 'PUT',
      path: '/catalog/deregister',
      token: TOKENS.operator,
      body: { Node: 'elsewhere' },
    });
    await cluster.timeline.sleep(2_000);
    await expectDns(cluster, agent, { [inShop('named')]: 'NXDOMAIN', [inShop('unused')]: 'NXDOMAIN' });
  },
};

function expectNoSecrets(agent: SimAgent, secrets: readonly string[]): void {
  const text = filesOf(agent).readFileSync(FILE, 'utf8');
  const decoded = text.match(/[\w+/]{16,}/g)!.map((part) => Buffer.from(part, 'base64').toString('latin1'));
  match(decoded.join(), /by-dns/);
  deepStrictEqual(
    secrets.filter((secret) => [text, ...decoded].some((part) => part.includes(secret))),
    [],
  );
}

/** A token that is deleted or changed while it is not in use loses its stored answers within a minute. The others keep theirs. */
export const revokedAnswers: Drill = {
  cluster: { servers: 1, clientAgents: 1 },
  async run(cluster) {
    const [server, agent] = cluster.agents as [SimAgent, SimAgent];
    const path = `/health/service/by-http?stale&ns=${NAMESPACE}`;
    const [changed, kept] = [secretOf(23), TOKENS.application];
    const tokenPath = (secret: string): string => `/acl/token/${accessorOf(secret)}?ns=${NAMESPACE}`;
    await register(cluster, ['by-http'], NAMESPACE);
    for (const secret of [DELETED, changed]) await cluster.json(server, 'PUT /acl/token', applicationToken(secret));
    for (const token of [DELETED, changed, kept]) await cluster.insist({ path, token }, agent);
    // The next process knows only the hashes of their secrets.
    await agent.stop('SIGQUIT');
    agent.start();
    await cluster.timeline.sleep(cluster.timeline.between(1_000, 30_000));
    await cluster.json(server, `DELETE ${tokenPath(DELETED)}`);
    await cluster.json(server, `PUT ${tokenPath(changed)}`, { Policies: [] });
    await cluster.timeline.sleep(45_000);
    await blackOut(cluster, agent);
    for (const token of [DELETED, changed]) await expectHttp(cluster, agent, token, path, 500);
    await expectHttp(cluster, agent, kept, path, ADDRESS);
  },
};

/** With `down_policy = "deny"`, stored answers end with `token_ttl`. */
export const deniedAnswers: Drill = {
  cluster: { servers: 1, clientAgents: 1 },
  async run(cluster) {
    const [server, agent] = cluster.agents as [SimAgent, SimAgent];
    const { acl } = agent.settings as { acl: object };
    const [name, path] = [`local.service.${NAMESPACE}.ns`, '/health/service/local?stale'];
    await restartWith(cluster, agent, { acl: { ...acl, down_policy: 'deny' } });
    await cluster.timeline.sleep(11_000);
    await cluster.insist({ path, token: TOKENS.application }, agent);
    const { addresses } = await cluster.clients.resolve(agent, `${name}.consul`);
    server.process.kill();
    await cluster.timeline.sleep(500);
    await restartWith(cluster, agent);
    await cluster.timeline.sleep(1_500);
    equal((await cluster.clients.resolve(agent, `${name}.consul`)).addresses.length, addresses.length);
    await expectHttp(cluster, agent, TOKENS.application, path, server.address);
    await cluster.timeline.sleep(30_000);
    await expectDns(cluster, agent, { [name]: 'SERVFAIL' });
    await expectHttp(cluster, agent, TOKENS.application, path, 403);
    await restartWith(cluster, agent, { acl: { ...acl, down_policy: 'allow' } });
    await cluster.timeline.sleep(1_500);
    await expectHttp(cluster, agent, secretOf(99), `${path}&ns=${NAMESPACE}`, server.address);
    // The agent first tries to ask a server about this token.
    const statusOf = async (path: string) => (await cluster.clients.http(agent, { path, token: secretOf(99) })).status;
    equal(await statusOf(`/agent/services?ns=${NAMESPACE}`), 200);
    for (const guessed of [path, '/agent/services']) equal(await statusOf(guessed), 500);
  },
};

/** Without ACLs, too, answers are stored. They end at their age limit, and a damaged file is ignored with a warning. */
export const agedAnswers: Drill = {
  cluster: {
    servers: 1,
    clientAgents: 1,
    hasAcls: false,
    settings: { stored_answers: { max_age: '40s', services: ['named'] } },
  },
  async run(cluster) {
    const agent = cluster.clientAgents[0]!;
    const expect = async (isServed: boolean): Promise<void> => {
      await expectDns(cluster, agent, { 'web.service': isServed ? ADDRESS : 'SERVFAIL', 'db.service': 'SERVFAIL' });
      await expectDns(cluster, agent, { 'named.service': isServed ? ADDRESS : 'SERVFAIL' });
      await expectHttp(cluster, agent, '', '/health/service/web?cached', isServed ? ADDRESS : 500);
    };
    await register(cluster, ['web', 'named']);
    await expectDns(cluster, agent, { 'web.service': ADDRESS });
    await blackOut(cluster, agent);
    await expect(true);
    const whole = filesOf(agent).readFileSync(FILE, 'utf8');
    const restartOn = async (text: string): Promise<void> => {
      filesOf(agent).writeFileSync(FILE, text);
      await restartWith(cluster, agent);
      await cluster.timeline.sleep(1_000);
    };
    await restartOn(whole.slice(0, cluster.timeline.random.integer(whole.length)));
    ok(agent.hasPrinted(/WARN.*the stored answers are ignored.*damaged/), 'a damaged file is not reported');
    await expect(false);
    await restartOn(whole);
    await expect(true);
    await cluster.timeline.sleep(40_000);
    await expect(false);
  },
};

/** The answers of a lost cluster last until the restore, and no longer. A token that the new cluster deletes loses them sooner. */
export const formerAnswers: Drill = {
  // With `auto_encrypt`, the new cluster would refuse the agent until the restore, so the agent could not learn of a deletion.
  cluster: { servers: 1, clientAgents: 1, hasTls: false },
  async run(cluster) {
    const [server, agent] = cluster.agents as [SimAgent, SimAgent];
    const createToken = (secret = DELETED): Promise<void> =>
      cluster.json(server, 'PUT /acl/token', {
        SecretID: secret,
        AccessorID: accessorOf(secret),
        TemplatedPolicies: [{ TemplateName: 'builtin/dns' }],
      });
    const expectSoon = async (token: string, expected: string | number): Promise<void> => {
      await cluster.timeline.sleep(12_000);
      await expectHttp(cluster, agent, token, '/health/service/db?stale', expected);
    };
    const backup = await cluster.insist({ path: '/snapshot', token: TOKENS.operator, encoding: 'latin1' });
    await Promise.all([register(cluster, ['db', 'cache']), createToken(), createToken(NARROW)]);
    await expectHttp(cluster, agent, NARROW, '/health/service/cache?stale', ADDRESS);
    for (const token of [DELETED, TOKENS.operator]) await expectSoon(token, ADDRESS);
    server.machine.replaceDisk();
    await restartWith(cluster, server, { retry_join: [agent.address] });
    for (const token of [DELETED, TOKENS.operator]) await expectSoon(token, ADDRESS);
    await createToken();
    await expectSoon(DELETED, ADDRESS);
    await cluster.json(server, `DELETE /acl/token/${accessorOf(DELETED)}`);
    await expectSoon(DELETED, 403);
    await expectHttp(cluster, agent, NARROW, '/health/service/cache?stale', ADDRESS);
    await cluster.insist(restoreOf(Buffer.from(backup.text, 'latin1')), server);
    await cluster.timeline.sleep(10_000);
    deepStrictEqual(await cluster.json(agent, 'GET /health/service/db?stale'), []);
    await expectHttp(cluster, agent, NARROW, '/health/service/cache?stale', 403);
  },
};

/** A stored answer follows later changes, also if a server filters it for the DNS token. */
export const changedAnswers: Drill = {
  cluster: { servers: 1, clientAgents: 1 },
  async run(cluster) {
    const [server, agent] = cluster.agents as [SimAgent, SimAgent];
    const Rules = 'service "web" { policy = "read" } node "elsewhere" { policy = "read" }';
    await cluster.json(server, 'PUT /acl/policy', { Name: 'narrow', Rules });
    await cluster.json(server, `PUT /acl/token/${accessorOf(TOKENS.dns)}`, { Policies: [{ Name: 'narrow' }] });
    await cluster.json(server, 'PUT /catalog/register', {
      Node: 'hidden',
      Address: '10.2.0.1',
      Service: { Service: 'web' },
    });
    for (const Address of ['10.1.0.2', ADDRESS]) {
      await cluster.json(server, 'PUT /catalog/register', { Node: 'elsewhere', Address, Service: { Service: 'web' } });
      await cluster.timeline.sleep(1_000);
      await expectDns(cluster, agent, { 'web.service': Address });
      await cluster.timeline.sleep(11_000);
    }
    await blackOut(cluster, agent);
    await expectDns(cluster, agent, { 'web.service': ADDRESS });
  },
};

/** Without ACLs, a stored response with central configuration is served until its own service changes. */
export const mergedAnswers: Drill = {
  cluster: { servers: 1, clientAgents: 1, hasAcls: false },
  async run(cluster) {
    const [server, agent] = cluster.agents as [SimAgent, SimAgent];
    const merged = (name: string): string => `/health/service/${name}?stale&merge-central-config`;
    await register(cluster, ['web', 'db']);
    await cluster.timeline.sleep(5_000);
    for (const name of ['web', 'db']) await expectHttp(cluster, agent, '', merged(name), ADDRESS);
    const Address = '10.2.0.1';
    await cluster.json(server, 'PUT /catalog/register', { Node: 'added', Address, Service: { Service: 'db' } });
    await expectHttp(cluster, agent, '', '/health/service/db', Address);
    await blackOut(cluster, agent);
    await expectHttp(cluster, agent, '', '/health/service/db?stale', Address);
    await expectHttp(cluster, agent, '', merged('db'), 500);
    await expectHttp(cluster, agent, '', merged('web'), ADDRESS);
    const { headers = {} } = await cluster.ask(agent, `GET ${merged('web')}`);
    deepStrictEqual([headers['vary'], headers['x-consul-default-acl-policy']], ['Accept-Encoding', 'allow']);
  },
};

/** Without ACLs, too, a server without a state empties no answer. After the restore, answers are stored for the next outage. */
export const emptyServer: Drill = {
  cluster: { servers: 1, clientAgents: 1, hasAcls: false },
  async run(cluster) {
    const [server, agent] = cluster.agents as [SimAgent, SimAgent];
    const expectAnswers = async (): Promise<void> => {
      await cluster.timeline.sleep(8_000);
      await expectDns(cluster, agent, { 'web.service': ADDRESS });
      await expectHttp(cluster, agent, '', '/health/service/web?stale', ADDRESS);
      await expectHttp(cluster, agent, '', '/catalog/services?stale', 'web');
    };
    await register(cluster, ['web']);
    await cluster.json(server, 'PUT /kv/color', 'blue');
    await expectAnswers();
    await expectAnswers();
    const backup = await cluster.insist({ path: '/snapshot', token: '', encoding: 'latin1' });
    const { index } = await cluster.insist({ path: '/kv/color?stale', token: '' }, agent);
    const watch = cluster.ask(agent, `GET /kv/color?stale&index=${index}&wait=15s`);
    await cluster.timeline.sleep(500);
    server.machine.replaceDisk();
    await restartWith(cluster, server, { retry_join: [agent.address], bootstrap_expect: 3 });
    await expectAnswers();
    await expectAnswers();
    ok((await watch).status !== 404, 'a watched key has disappeared');
    ok(!agent.hasPrinted(/those of a new cluster/), 'the agent follows a server without a state');
    await restartWith(cluster, server, { bootstrap_expect: 1 });
    await cluster.insist(restoreOf(Buffer.from(backup.text, 'latin1')), server);
    await expectAnswers();
    await blackOut(cluster, agent);
    await expectAnswers();
  },
};
