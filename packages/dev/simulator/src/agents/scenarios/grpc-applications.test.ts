import { status } from '@grpc/grpc-js';
import type { SimAgent } from '../agent';
import { restoreOf } from '../backups';
import type { Cluster } from '../cluster';
import { startEmpty } from '../federation/incidents';
import { NAMESPACE, TOKENS, withCluster } from '../outside-jest';

const SERVICES = {
  catalog: 'tribune.catalog.v1.Catalog',
  kv: 'tribune.kv.v1.KV',
  leases: 'tribune.lease.v1.Leases',
  sessions: 'tribune.session.v1.Sessions',
  health: 'grpc.health.v1.Health',
} as const;
const HOUR_MS = 3_600_000;
const key = 'jobs/.lock';

/** An application at one agent. A failed call resolves with its status code. */
function applicationAt({ clients }: Cluster, agent: SimAgent, token: string = TOKENS.application) {
  const callOf = (name: string, request?: object) => {
    const [service, method] = name.split('.');
    return { service: SERVICES[service], method, token, request };
  };
  return {
    async call(name: string, request: object): Promise<any> {
      const { code, text, response } = await clients.call(agent, callOf(name, request));
      return response ?? { code, text };
    },
    open(name: string, request: object) {
      const messages: any[] = [];
      const isDuplex = name === 'leases.Hold';
      const leaving = new AbortController();
      let opened;
      const ended = clients.stream(agent, callOf(name, isDuplex ? undefined : request), leaving.signal, (stream) => {
        opened = stream;
        stream.on('data', (message) => messages.push(message));
        if (isDuplex) stream.write(request);
      });
      const send = (message: object) => opened.write(message);
      return { messages, ended, send, cancel: () => leaving.abort(), close: () => (opened.end(), ended) };
    },
  };
}

async function temporaryToken(cluster: Cluster): Promise<{ secret: string; revoke(): Promise<unknown> }> {
  const [server] = cluster.servers;
  const body = { Namespace: NAMESPACE, Policies: [{ Name: 'application' }] };
  const { SecretID, AccessorID } = await cluster.json(server, 'PUT /acl/token', body);
  return { secret: SecretID, revoke: () => cluster.json(server, `DELETE /acl/token/${AccessorID}?ns=${NAMESPACE}`) };
}

/** An `Unlock` without a fencing token frees the lock at any agent, also where its connection was granted an earlier one. */
async function checkUnlocksElsewhere(cluster: Cluster): Promise<void> {
  const all = [...cluster.servers.slice(0, 2), cluster.clientAgents[0]].map((agent) => applicationAt(cluster, agent));
  const held = { key: 'jobs/elsewhere', session: (await all[0].call('sessions.Create', { ttlMs: HOUR_MS })).id };
  for (const locking of all)
    for (const unlocking of all) {
      expect(await locking.call('sessions.Lock', held)).toMatchObject({ acquired: true });
      expect(await unlocking.call('sessions.Unlock', held)).toEqual({ released: true });
      expect((await locking.call('kv.Get', { key: held.key })).entry.session).toBe('');
    }
}

async function checkLocks(cluster: Cluster): Promise<void> {
  const { timeline, servers, clientAgents } = cluster;
  const [a, b] = [applicationAt(cluster, servers[0]), applicationAt(cluster, clientAgents[0])];
  const first = { key, session: (await a.call('sessions.Create', { ttlMs: HOUR_MS })).id };
  const second = { key, session: (await b.call('sessions.Create', { ttlMs: HOUR_MS, lockDelayMs: 3_000 })).id };
  const held = await a.call('sessions.Lock', first);
  expect(held).toMatchObject({ acquired: true });
  expect(await b.call('sessions.Lock', { ...second, noWait: true })).toMatchObject({ acquired: false });
  expect(await cluster.json(servers[1], `PUT /kv/${key}?ns=${NAMESPACE}&acquire=${second.session}`)).toBe(false);

  const stranger = applicationAt(cluster, clientAgents[0], TOKENS.stranger);
  for (const method of ['sessions.Lock', 'sessions.Unlock'])
    expect(await stranger.call(method, first)).toMatchObject({ code: status.PERMISSION_DENIED });
  const token = await temporaryToken(cluster);
  const revoked = applicationAt(cluster, clientAgents[0], token.secret).call('sessions.Lock', second);
  const waiting = b.call('sessions.Lock', second);
  // This is longer than the timeout of other forwarded calls.
  await timeline.sleep(11_000);
  await token.revoke();
  expect(await revoked).toMatchObject({ code: status.UNAUTHENTICATED });
  expect(await a.call('sessions.Unlock', first)).toEqual({ released: true });
  expect(Number((await waiting).fencingToken)).toBeGreaterThan(Number(held.fencingToken));

  await b.call('sessions.Destroy', { id: second.session });
  expect(await a.call('sessions.Lock', { ...first, noWait: true })).toMatchObject({ acquired: false });
  expect(await a.call('sessions.Lock', first)).toMatchObject({ acquired: true });
  expect(await b.call('sessions.Lock', second)).toMatchObject({ code: status.NOT_FOUND });
  expect(await b.call('sessions.Renew', { id: second.session })).toMatchObject({ code: status.NOT_FOUND });
  expect(await b.call('sessions.Renew', { id: first.session })).toMatchObject({ ttlMs: HOUR_MS, node: 'leased' });
  expect(await b.call('sessions.Create', { ttlMs: 1 })).toMatchObject({ code: status.INVALID_ARGUMENT });
  await a.call('kv.Put', { key: 'data' });
  expect(await b.call('sessions.Lock', { ...first, key: 'data' })).toMatchObject({ code: status.FAILED_PRECONDITION });
}

/** The client gives up on requests at a stalled agent, which finds them when it continues. */
async function checkLateRequests(cluster: Cluster, agent: SimAgent): Promise<void> {
  const [stalled, other] = [applicationAt(cluster, agent), applicationAt(cluster, await cluster.leader())];
  const { id: session } = await stalled.call('sessions.Create', { ttlMs: HOUR_MS });
  const [named, unnamed, unwanted] = ['named', 'unnamed', 'unwanted'].map((one) => ({
    key: `${agent.name}/${one}`,
    session,
  }));
  const { fencingToken } = await stalled.call('sessions.Lock', named);
  await stalled.call('sessions.Lock', unnamed);
  const registration = { service: `late-${agent.name}`, ttlMs: 9_000 };
  const first = stalled.open('leases.Hold', { registration });
  await cluster.until('the registration', () => first.messages.length > 0);

  agent.process.pause();
  first.cancel();
  other.open('leases.Hold', { registration: { ...registration, ...first.messages[0] } });
  const late = [
    ['Unlock', { ...named, fencingToken }],
    ['Unlock', unnamed],
    ['Lock', unwanted],
  ] as const;
  await Promise.all(late.map(([method, request]) => stalled.call(`sessions.${method}`, request)));
  await other.call('sessions.Unlock', unnamed);
  for (const held of [named, unnamed]) await other.call('sessions.Lock', held);
  const state = async () => [
    (await other.call('kv.List', { prefix: `${agent.name}/` })).entries,
    (await other.call('catalog.Instances', registration)).instances,
  ];
  const before = await state();
  expect(before.map(({ length }) => length)).toEqual([2, 1]);
  agent.process.resume();
  await cluster.timeline.sleep(10_000);
  expect(await state()).toEqual(before);
}

/** A process has given up on registrations at a stalled agent, and its successor has the instances when they arrive. */
async function checkLateRegistrations(cluster: Cluster, agent: SimAgent): Promise<void> {
  const [stalled, other] = [applicationAt(cluster, agent), applicationAt(cluster, await cluster.leader())];
  const service = `taken-${agent.name}`;
  const [taken, ordered, released] = ['taken', 'ordered', 'released'].map((name) => ({
    service,
    id: `${service}-${name}`,
    ttlMs: HOUR_MS,
  }));
  const lease = '00000000-0001-8001-8000-000000000001';
  await stalled.call('catalog.Instances', { service });
  agent.process.pause();
  await stalled.call('leases.Register', { ...taken, port: 1 });
  const body = JSON.stringify({ Name: service, ID: taken.id, Port: 1, TTL: '1h' });
  await cluster.clients.http(agent, { method: 'PUT', path: '/lease/register', token: TOKENS.application, body });
  for (const one of [ordered, released]) await other.call('leases.Register', { ...one, lease, port: 1 });
  await other.call('leases.Release', { ...released, lease });
  await other.call('leases.Register', { ...taken, port: 2 });
  await other.call('leases.Register', { ...ordered, lease: lease.replace('0001', '0002'), port: 2 });
  agent.process.resume();
  await cluster.timeline.sleep(10_000);
  // An ordered lease is also fenced if its client seems to wait, as it does behind a proxy.
  expect(await stalled.call('leases.Register', { ...ordered, lease })).toMatchObject({
    code: status.FAILED_PRECONDITION,
  });
  expect(await stalled.call('leases.Register', { ...released, lease })).toMatchObject({
    text: expect.stringContaining('released'),
  });
  const { instances } = await other.call('catalog.Instances', { service });
  expect(instances.map((one) => one.service.port)).toEqual([2, 2]);
}

async function checkHolds(cluster: Cluster): Promise<void> {
  const { network, applications, timeline } = cluster;
  const [agent, server] = [cluster.clientAgents[0], cluster.servers[0]];
  const [a, b] = [applicationAt(cluster, agent), applicationAt(cluster, server)];
  const registration = { service: 'held', ttlMs: 3_000 };
  const count = async () => (await b.call('catalog.Instances', registration)).instances.length;
  const hold = async (application, more = {}) => {
    const stream = application.open('leases.Hold', { registration: { ...registration, ...more } });
    await cluster.until('the registration', () => stream.messages.length > 0);
    return stream;
  };

  const oldest = await hold(a);
  const older = await hold(b, oldest.messages[0]);
  expect(await oldest.close()).toMatchObject({ code: status.FAILED_PRECONDITION });
  expect(await count()).toBe(1);
  expect(await (await hold(a, older.messages[0])).close()).toMatchObject({ code: status.OK });
  expect(await older.ended).toMatchObject({ code: status.FAILED_PRECONDITION });
  expect(await count()).toBe(0);

  // A holder that is silent for longer than its TTL loses its instance, but not its stream.
  const silent = await hold(a);
  const repair = network.cut(applications.machine, agent.machine);
  await timeline.sleep(2 * registration.ttlMs);
  expect(await count()).toBe(0);
  repair();
  await cluster.until('its return', async () => (await count()) === 1);
  expect(await silent.close()).toMatchObject({ code: status.OK });

  // Behind a proxy, pings are answered for a dead holder.
  const beating = await hold(a);
  for (let beats = 0; beats < 9; beats++, await timeline.sleep(1_000)) beating.send({ heartbeat: true });
  expect(await count()).toBe(1);
  await timeline.sleep(2 * registration.ttlMs);
  expect(await count()).toBe(0);
  beating.send({ heartbeat: true });
  await cluster.until('its return', async () => (await count()) === 1);
  beating.send({ release: true });
  expect([await beating.ended, await count()]).toMatchObject([{ code: status.OK }, 0]);
}

/** The lost cluster has given out tokens after its backups. So has the first cluster that replaced it, with the older one. */
async function checkRebuilds(cluster: Cluster): Promise<void> {
  const server = cluster.servers[0];
  const save = async () =>
    (await cluster.insist({ path: '/snapshot', token: TOKENS.operator, encoding: 'latin1' })).text;
  const backups = [await save(), await cluster.timeline.sleep(30_000).then(save)];
  const lastToken = async (): Promise<number> => {
    const { call } = applicationAt(cluster, server);
    const lock = { key: 'fenced', session: (await call('sessions.Create', {})).id };
    for (let count = 0; count < 20; count++) await call('sessions.Lock', lock);
    return Number((await call('sessions.Lock', lock)).fencingToken);
  };
  let before = await lastToken();
  for (const text of backups) {
    await startEmpty(cluster);
    await cluster.insist(restoreOf(Buffer.from(text, 'latin1')), server);
    const after = await lastToken();
    expect(after - 20).toBeGreaterThan(before);
    before = after;
  }
}

async function checkPages(cluster: Cluster): Promise<void> {
  const token = await temporaryToken(cluster);
  const all = cluster.agents.map((agent) => applicationAt(cluster, agent, token.secret));
  const [a, b, c, client] = all;
  for (const id of 'abc') {
    await a.call('kv.Put', { key: `p/${id}` });
    await a.call('leases.Register', { service: 'paged', id, ttlMs: HOUR_MS });
  }
  const [keys, instances] = [
    { prefix: 'p/', pageSize: 2 },
    { service: 'paged', pageSize: 2 },
  ];
  const { revision, nextPageToken: pageToken } = await client.call('kv.List', keys);
  const rest = { ...instances, pageToken: (await a.call('catalog.Instances', instances)).nextPageToken };
  const last = { instances: [{ service: { id: 'c' } }], nextPageToken: '', totalSize: 3 };
  expect(await b.call('catalog.Instances', rest)).toMatchObject(last);

  await a.call('kv.Txn', { ops: [{ verb: 'DELETE', key: 'p/c' }, { key: 'p/d' }] });
  await a.call('leases.Register', { service: 'paged', id: 'bb', ttlMs: HOUR_MS });
  for (const one of all)
    expect(await one.call('kv.List', { ...keys, pageToken })).toMatchObject({ revision, entries: [{ key: 'p/c' }] });
  expect(await a.call('catalog.Instances', rest)).toMatchObject(last);
  expect(await c.call('catalog.Instances', rest)).toMatchObject({ code: status.FAILED_PRECONDITION });

  const { messages } = client.open('kv.Watch', keys);
  await cluster.until('the snapshot', () => messages.length === 2);
  expect(messages.map(({ snapshot }) => `${snapshot.entries.length} ${snapshot.more}`)).toEqual(['2 true', '1 false']);
  const stranger = applicationAt(cluster, cluster.agents[0], TOKENS.stranger);
  expect(await stranger.call('catalog.Instances', rest)).toMatchObject({ code: status.FAILED_PRECONDITION });
  await token.revoke();
  expect(await a.call('catalog.Instances', rest)).toMatchObject({ code: status.UNAUTHENTICATED });
}

async function checkMissingPermissions(cluster: Cluster): Promise<void> {
  for (const agent of [cluster.servers[0], cluster.clientAgents[0]])
    for (const token of ['', TOKENS.stranger, TOKENS.operator]) {
      const { call, open } = applicationAt(cluster, agent, token);
      const request = { service: 'paged', prefix: 'p/' };
      const watches = ['catalog.Watch', 'kv.Watch'].map((name) => open(name, request));
      await cluster.until('the snapshots', () => watches.every(({ messages }) => messages.length > 0));
      const lists = [await call('catalog.Instances', request), await call('kv.List', request)];
      const expected = token === TOKENS.operator ? [undefined, undefined] : ['service:read; all', 'key:read'];
      for (const responses of [lists, watches.map(({ messages }) => messages[0])])
        expect(responses.map(({ missingPermission }) => missingPermission)).toEqual(expected);
      for (const { cancel } of watches) cancel();
    }
}

/** `fail` takes the leader away from an agent, and returns what gives it back. */
async function checkOutage(cluster: Cluster, agent: SimAgent, fail: () => () => unknown): Promise<void> {
  const [here, elsewhere] = [applicationAt(cluster, agent), applicationAt(cluster, await cluster.leader())];
  const registration = { service: agent.name, ttlMs: 9_000 };
  const createIndex = async () =>
    (await elsewhere.call('catalog.Instances', registration)).instances[0].service.createIndex;
  const health = here.open('health.Watch', { service: '' });
  const reports = (wanted: string) => cluster.until(wanted, () => health.messages.at(-1)?.status === wanted);
  const hold = here.open('leases.Hold', { registration });
  const waiting = here.call('sessions.Lock', { key, session: (await here.call('sessions.Create', {})).id });
  await cluster.timeline.sleep(4_000);
  const before = await createIndex();

  const repair = fail();
  expect(await hold.ended).toMatchObject({ code: status.UNAVAILABLE });
  await cluster.timeline.sleep(2_000);
  elsewhere.open('leases.Hold', { registration: { ...registration, ...hold.messages[0] } });
  await reports('NOT_SERVING');
  expect(await here.call('health.Check', { service: SERVICES.kv })).toEqual({ status: 'NOT_SERVING' });
  expect([status.UNAVAILABLE, status.UNKNOWN]).toContain((await waiting).code);
  repair();
  await reports('SERVING');
  expect(health.messages).toHaveLength(3);
  expect(await createIndex()).toBe(before);
}

function cutOff({ network, agents }: Cluster, { machine }: SimAgent): () => void {
  const repairs = agents.flatMap((other) => [network.cut(machine, other.machine), network.cut(other.machine, machine)]);
  return () => repairs.forEach((repair) => repair());
}

/** Its `catalog-api` would use another server, so that is cut off, too. */
function killRaftCore({ network, agents }: Cluster, server): () => unknown {
  server.component('raft-core').process.kill();
  const reconnect = cutOff({ network, agents: agents.filter((one) => one !== server) }, server);
  return () => [reconnect(), server.replace('raft-core')];
}

test.each([{}, { layout: 'apart' }] as const)('an application needs only gRPC: %j', (options) =>
  withCluster({ seed: 1, clientAgents: 1, ...options }, async (cluster) => {
    await checkLocks(cluster);
    await checkUnlocksElsewhere(cluster);
    await checkPages(cluster);
    await checkMissingPermissions(cluster);
    const leader = await cluster.leader();
    const follower = cluster.servers.find((server) => server !== leader)!;
    await checkHolds(cluster);
    if ('layout' in options) return checkOutage(cluster, follower, () => killRaftCore(cluster, follower));
    for (const agent of [cluster.clientAgents[0], follower]) {
      await checkOutage(cluster, agent, () => cutOff(cluster, agent));
      await checkLateRequests(cluster, agent);
      await checkLateRegistrations(cluster, agent);
    }
    await checkRebuilds(cluster);
  }),
);

test.each(['restore', 'rebuild'])('a Hold keeps its instance when a %s gives that to its predecessor', (event) =>
  withCluster({ seed: 1, clientAgents: 1 }, async (cluster) => {
    const { call, open } = applicationAt(cluster, cluster.clientAgents[0]);
    const registration = { service: 'web', id: 'web-1', ttlMs: 300_000 };
    const predecessor = await call('leases.Register', { ...registration, ttlMs: HOUR_MS, port: 1 });
    const { text } = await cluster.insist({ path: '/snapshot', token: TOKENS.operator, encoding: 'latin1' });
    const hold = open('leases.Hold', { registration: { ...registration, port: 2 } });
    await cluster.until('the takeover', () => hold.messages.length > 0);
    if (event === 'rebuild') await startEmpty(cluster);
    await cluster.insist(restoreOf(Buffer.from(text, 'latin1')), cluster.servers[0]);
    await cluster.timeline.sleep(registration.ttlMs / 2);
    expect(await call('catalog.Instances', registration)).toMatchObject({ instances: [{ service: { port: 2 } }] });
    expect(await call('leases.Renew', predecessor)).toMatchObject({ code: status.FAILED_PRECONDITION });
    expect(await hold.close()).toMatchObject({ code: status.OK });
  }),
);

test('a new watch of keys at a server that lags begins with the writes that were completed before it', () =>
  withCluster({ seed: 1, clientAgents: 0 }, async (cluster) => {
    const leader = await cluster.leader();
    const follower = cluster.servers.find((server) => server !== leader)!;
    const reconnect = cutOff(cluster, follower);
    await applicationAt(cluster, leader).call('kv.Put', { key: 'p/new' });
    const { messages } = applicationAt(cluster, follower).open('kv.Watch', { prefix: 'p/' });
    await cluster.timeline.sleep(200);
    reconnect();
    await cluster.until('the snapshot', () => messages.length > 0);
    expect(messages[0].snapshot.entries).toMatchObject([{ key: 'p/new' }]);
  }));

test('a transaction whose results outgrow their limit in the log says that it was applied', () =>
  withCluster({ seed: 1, clientAgents: 0, layout: 'combined' }, async (cluster) => {
    const leader = await cluster.leader();
    const application = applicationAt(cluster, leader);
    const gets = Array.from({ length: 7 }, () => 'p/grows');
    await application.call('kv.Put', { key: 'p/grows' });
    const reconnect = cutOff(cluster, leader);
    const growing = application.call('kv.Put', { key: 'p/grows', value: Buffer.alloc(500_000) });
    await cluster.timeline.sleep(100);
    const body = [{ KV: { Verb: 'set', Key: 'p/http' } }, ...gets.map((Key) => ({ KV: { Verb: 'get', Key } }))];
    const responses = Promise.all([
      cluster.clients.http(leader, { method: 'PUT', path: '/txn', token: TOKENS.application, body }),
      application.call('kv.Txn', { ops: [{ key: 'p/grpc' }, ...gets.map((one) => ({ verb: 'GET', key: one }))] }),
    ]);
    await cluster.timeline.sleep(50);
    reconnect();
    await growing;
    const text = expect.stringContaining('The transaction was applied');
    expect(await responses).toMatchObject([
      { status: 500, text },
      { code: status.UNKNOWN, text },
    ]);
    expect((await application.call('kv.List', { prefix: 'p/', keysOnly: true })).keys).toHaveLength(3);
  }));
