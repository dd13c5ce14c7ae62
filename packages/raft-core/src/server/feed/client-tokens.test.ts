import { ACL_KINDS, NO_ACCESS_CONTROL, policyEntry, secretName, tokenEntry, TokenResolver } from '@tribune/acl';
import { CLUSTER_ID, STAGED_KEY } from '@tribune/model';
import { Metrics, seededRandom, silentLogger } from '@tribune/platform';
import type { FeedEvent, FeedStream, Topic } from '@tribune/protocol';
import { createReplica } from '@tribune/replica';
import { decodeDeltas, encodeCommand, StateMachine, type Command } from '@tribune/state-store';
import { aNode, aService } from '@tribune/state-store/testing';
import { SimClock } from '@tribune/testkit';
import { RequestAccess } from '../request-access';
import { FeedHub } from './feed-hub';
import { feedSourceOf } from './feed-source';

const APP = '11111111-1111-1111-1111-111111111111';
const OFFLINE_MS = 30_000;
const prefix = (name: string): Topic => ({ kind: 'kvPrefix', prefix: name });

/** A server, and a client agent whose own token may read nothing. */
async function scene({ serverHasAcls = true, defaultPolicy = 'deny' } = {}) {
  const clock = new SimClock();
  const machine = new StateMachine();
  const hub = new FeedHub(feedSourceOf(machine), clock);
  const rules = { defaultPolicy: 'deny', enableKeyListPolicy: false, datacenter: 'dc1' } as const;
  const resolver = new TokenResolver(machine.view, rules, () => clock.wallMs());
  const access = new RequestAccess(serverHasAcls ? resolver : NO_ACCESS_CONTROL, machine.view);
  const server = { isUp: true, countsReads: false };
  const events: FeedEvent[] = [];
  let stream: FeedStream;
  const feed = (signal: AbortSignal): FeedStream => {
    if (!server.isUp) throw new Error('no server');
    const tokens = access.tokenSource(() => server.countsReads);
    const own = (stream = hub.open(signal, access.visibilityOf(''), tokens));
    return {
      send: (request) => own.send(request),
      close: () => own.close(),
      async *[Symbol.asyncIterator]() {
        for await (const event of own) yield events[events.push(event) - 1]!;
      },
    };
  };
  const settle = async (ms = 0) => {
    for (let step = 0; step < 4; step++) await clock.elapse(ms / 4);
  };
  const apply = async (command: Command) => {
    const revision = machine.revision + 1;
    hub.record(revision, machine.apply(revision, encodeCommand(command)).deltas, 0);
    hub.commit(revision);
    await settle();
  };
  const setPolicy = (Rules: string) =>
    apply({ type: 'entry-set', ...policyEntry({ ID: 'p', Name: 'p', Description: '', Rules }) });
  const setCluster = (id: string) => apply({ type: 'entry-set', ...CLUSTER_ID, value: JSON.stringify(id) });
  const put = (key: string, value = 'v') =>
    apply({ type: 'kv', operation: { verb: 'set', key, value: Buffer.from(value), flags: 0n } });
  await setCluster('one');
  await setPolicy('key_prefix "app/" { policy = "read" } key_prefix "app/secret" { policy = "deny" }');
  const CreateTime = new Date(clock.wallMs()).toISOString();
  const token = { AccessorID: 'a', SecretID: APP, Description: '', Local: false, CreateTime, Policies: [{ ID: 'p' }] };
  await apply({ type: 'entry-set', ...tokenEntry(token as never) });
  await put('app/a');
  await put('other');
  const view = createReplica(
    { topics: 'on-demand', tokens: { defaultPolicy, offlineMs: OFFLINE_MS } },
    { state: { feed }, clock, random: seededRandom(1), logger: silentLogger, metrics: new Metrics() },
  );
  await view.start();
  await settle();
  return {
    hub,
    access,
    resolver,
    server,
    events,
    view,
    settle,
    apply,
    put,
    setPolicy,
    setCluster,
    async permit(topic: Topic, secret = APP, use = 'held') {
      const permit = view.permits!.get({ token: secret, origin: { node: 'c', address: '' } }, topic, use);
      await settle();
      return permit;
    },
    /** Runs `change` while the agent has no server. */
    async reconnect(change: () => Promise<unknown>) {
      server.isUp = false;
      stream.close();
      await settle();
      await change();
      server.isUp = true;
      events.length = 0;
      await settle(4_000);
    },
    receivedKeys: () =>
      events
        .flatMap((event) => ('rows' in event ? decodeDeltas(event.rows) : []))
        .flatMap((delta) => (delta.table === 'kv' ? delta.row.key : [])),
    deleteToken: () => apply({ type: 'entry-delete', kind: ACL_KINDS.token, name: secretName(APP) }),
  };
}

test('a token gets a topic that it may read whole, and its changes', async () => {
  const { permit, put, view, receivedKeys } = await scene();
  expect(await permit(prefix('app/'))).toMatchObject({ accessor: 'a', isCurrent: true });
  await put('app/b');
  await put('other');
  expect(receivedKeys()).toEqual(['app/a', 'app/b']);
  expect(view.tables.kv.size).toBe(2);
});

test.each([
  ['no other rule', '', true],
  ['a denied node without an instance', 'node "other" { policy = "deny" }', true],
  ['a denied node with an instance', 'node "n1" { policy = "deny" }', false],
  ['a denied proxy of the service', 'service "web-proxy" { policy = "deny" }', false],
])('a token for all nodes and services with %s', async (_, rule, getsTopic) => {
  const { permit, apply, setPolicy } = await scene();
  const proxy = { DestinationServiceName: 'web' };
  const service = aService({ node: 'n1', id: 'web-proxy', service: 'web-proxy', kind: 'connect-proxy', proxy });
  await apply({ type: 'register', node: aNode({ node: 'n1' }), skipNodeUpdate: false, service, checks: [] });
  await setPolicy(`node_prefix "" { policy = "read" } service_prefix "" { policy = "read" } ${rule}`);
  expect((await permit({ kind: 'service', service: 'web' })) !== undefined).toBe(getsTopic);
});

test('a token counts as used from its agent while it is followed', async () => {
  const { permit, resolver, settle } = await scene();
  const uses = () => resolver.takeUses().filter(({ accessor }) => accessor === 'a');
  await permit(prefix('app/'));
  uses();
  await settle(10_000);
  expect(uses()).toEqual([{ accessor: 'a', place: { node: 'c', address: '' } }]);
  for (let minute = 0; minute < 2; minute++) await settle(60_000);
  uses();
  await settle(10_000);
  expect(uses()).toEqual([]);
});

test('rows of one token are no permit for another', async () => {
  const { permit } = await scene();
  await permit(prefix('app/'));
  expect(await permit(prefix('app/'), '')).toBeUndefined();
  expect(await permit(prefix('app/'), 'unknown')).toBeUndefined();
});

test.each([prefix(''), prefix('other'), prefix('missing'), { kind: 'settings' } as const])(
  '%j is refused without a row',
  async (topic) => {
    const { permit, events } = await scene();
    expect(await permit(topic)).toBeUndefined();
    expect(events.filter((event) => 'rows' in event)).toEqual([]);
  },
);

type Scene = Awaited<ReturnType<typeof scene>>;
const CHANGES: [string, (scene: Scene) => Promise<unknown>][] = [
  ['a hidden row', ({ put }) => put('app/secret')],
  ['the deletion of the token', ({ deleteToken }) => deleteToken()],
  ['a change of its policy', ({ setPolicy }) => setPolicy('key_prefix "" { policy = "read" }')],
  ['a canary value', ({ apply }) => apply({ type: 'entry-set', kind: STAGED_KEY, name: 'app/a', value: '{}' })],
];

describe.each(['while connected', 'during a change of servers'])('%s', (when) => {
  test.each(CHANGES)('%s ends the permit before its rows disappear', async (_name, change) => {
    const world = await scene();
    const permit = (await world.permit(prefix('app/')))!;
    const rowsAtEnd: number[] = [];
    permit.hold(() => rowsAtEnd.push(world.view.tables.kv.size));
    await (when === 'while connected' ? change(world) : world.reconnect(() => change(world)));
    await world.put('app/later');
    expect([permit.isCurrent, rowsAtEnd, world.view.tables.kv.size]).toEqual([false, [1], 0]);
    expect(world.receivedKeys().filter((key) => key !== 'app/a')).toEqual([]);
  });

  test('a rate limit leaves the rows, and the permit says whether its reads count', async () => {
    const { permit, server, settle, reconnect, view } = await scene();
    const given = (await permit(prefix('app/')))!;
    for (const countsReads of [true, true, false]) {
      const change = () => ((server.countsReads = countsReads), settle(5_000));
      await (when === 'while connected' ? change() : reconnect(change));
      expect([given.isCurrent, given.isCounted, view.tables.kv.size]).toEqual([true, countsReads, 1]);
    }
  });
});

describe('an agent without ACLs', () => {
  test.each([false, true])(
    'gets every kind of topic under a rate limit, unless that has ACLs: %s',
    async (serverHasAcls) => {
      const { permit, server, reconnect } = await scene({ serverHasAcls, defaultPolicy: 'none' });
      await reconnect(async () => Object.assign(server, { countsReads: true }));
      for (const topic of [prefix('other'), { kind: 'sessions' }, { kind: 'entries', of: 'mesh' }] as const)
        expect((await permit(topic, '', 'once'))?.isCounted).toBe(serverHasAcls ? undefined : false);
    },
  );
});

test('after a change of servers only the topics that have changed are sent again', async () => {
  const { permit, put, reconnect, view, receivedKeys } = await scene();
  const permits = [await permit(prefix('app/a')), await permit(prefix('app/b'))];
  await reconnect(() => put('app/b'));
  expect(receivedKeys()).toEqual(['app/b']);
  await put('app/a', 'new');
  expect(permits.map((one) => one!.isCurrent)).toEqual([true, true]);
  expect(Buffer.from(view.tables.kv.get('app/a')!.value).toString()).toBe('new');
});

test('a change visits only the subscriptions that it concerns', async () => {
  const { permit, put, hub } = await scene();
  for (let key = 0; key < 50; key++) await permit(prefix(`app/k${key}/`));
  const nextChange = jest.spyOn(hub.topics, 'nextChange');
  await put('app/k7/x');
  expect(new Set(nextChange.mock.calls.map(([key]) => key))).toEqual(new Set(['kvPrefix/app/k7/']));
});

test('a token that is created or deleted wakes only the feeds that use it', async () => {
  const { permit, apply, deleteToken, hub, access } = await scene();
  const granted = await permit(prefix('app/a'));
  const feeds = [APP, ''].map((secret) => hub.open(new AbortController().signal, access.visibilityOf(secret)));
  const woken = feeds.map((feed) => jest.spyOn(feed, 'wake'));
  const entry = tokenEntry({ AccessorID: 'b', SecretID: 'other', Description: '', Local: false, CreateTime: '' });
  await apply({ type: 'entry-set', ...entry });
  await apply({ type: 'entry-delete', kind: entry.kind, name: entry.name });
  expect([granted.isCurrent, ...woken.map(({ mock }) => mock.calls.length)]).toEqual([true, 0, 0]);
  await deleteToken();
  expect([granted.isCurrent, ...woken.map(({ mock }) => mock.calls.length)]).toEqual([false, 1, 0]);
});

test('a feed that has ended is no longer found by its tokens', async () => {
  const { permit, hub, view } = await scene();
  await permit(prefix('app/a'));
  const users = () => [APP, 'anonymous'].flatMap((secret) => [...hub.tokenUsers.of(secretName(secret))]);
  expect(users()).toHaveLength(2);
  await view.stop();
  expect(users()).toEqual([]);
});

test('nothing is resumed in another cluster', async () => {
  const { permit, reconnect, setCluster, receivedKeys } = await scene();
  await permit(prefix('app/a'));
  await reconnect(() => setCluster('two'));
  expect(receivedKeys()).toEqual(['app/a']);
});

test('without a server a permit lasts as long as down_policy allows', async () => {
  const { permit, reconnect, settle } = await scene();
  const granted = (await permit(prefix('app/a')))!;
  await reconnect(async () => {
    await settle(OFFLINE_MS - 1_000);
    expect(granted.isCurrent).toBe(true);
    await settle(2_000);
    expect(granted.isCurrent).toBe(false);
    await expect(permit(prefix('app/a'))).rejects.toMatchObject({ code: 'DENIED' });
  });
  expect(granted.isCurrent).toBe(true);
});

test('an unused topic is dropped, one for cached reads later', async () => {
  const { permit, settle } = await scene();
  const permits = [await permit(prefix('app/a')), await permit(prefix('app/b'), APP, 'cached')];
  await settle(120_000);
  expect(permits.map((one) => one!.isCurrent)).toEqual([false, true]);
});

test('when the replica is full, the topics of cached reads that were idle for longest make room', async () => {
  const { view, permit, settle } = await scene();
  const who = { token: APP, origin: { node: 'c', address: '' } };
  const readCached = async (name, length) => {
    const permits = Array.from({ length }, (_, n) => view.permits.get(who, prefix(`app/${name}-${n}`), 'cached'));
    await settle(20_000);
    return Promise.all(permits.map(async (one) => one));
  };
  const held = await permit(prefix('app/held'), APP, 'cached');
  held.hold(() => undefined);
  const [older, newer] = [await readCached('older', 600), await readCached('newer', 1_500)];
  expect(await permit(prefix('app/a'))).toBeUndefined();
  await settle(120_000);
  expect((await permit(prefix('app/a'))).isCurrent).toBe(true);
  const current = (permits) => permits.filter(({ isCurrent }) => isCurrent).length;
  expect([held.isCurrent, current(older), current(newer)]).toEqual([true, 34, 1_500]);
});

test('a snapshot that has waited for its turn follows the permissions of that time', async () => {
  const { hub, access, put, setPolicy, settle } = await scene();
  let giveTurn = () => {};
  const turn = new Promise<void>((resolve) => (giveTurn = resolve));
  jest.spyOn(hub.snapshots, 'run').mockImplementation((take) => turn.then(take));
  const stream = hub.open(new AbortController().signal, access.visibilityOf(APP));
  stream.send({ kind: 'subscribe', id: 1, topic: prefix('app/'), fromRevision: 0 });
  const first = stream[Symbol.asyncIterator]().next();
  await settle();
  await setPolicy('key "app/a" { policy = "read" }');
  await put('app/b');
  giveTurn();
  const rows = decodeDeltas((await first).value.rows);
  expect(rows.flatMap((delta) => (delta.table === 'kv' ? delta.row.key : []))).toEqual(['app/a']);
});

test("a feed continues only from a revision at which its token had today's permissions", async () => {
  const { hub, access, put, setPolicy } = await scene();
  const firstEvent = async (fromRevision) => {
    const stream = hub.open(new AbortController().signal, access.visibilityOf(APP));
    stream.send({ kind: 'subscribe', id: 1, topic: { kind: 'all' }, fromRevision });
    return (await stream[Symbol.asyncIterator]().next()).value.kind;
  };
  const before = hub.revision;
  await put('app/secret', 'former');
  await put('app/secret', 'present');
  await setPolicy('key_prefix "app/" { policy = "read" }');
  const granted = hub.revision;
  await put('app/b');
  expect([await firstEvent(before), await firstEvent(granted)]).toEqual(['snapshot', 'deltas']);
});

describe('a second token', () => {
  const SECOND = '22222222-aaaa-4bbb-8ccc-000000000009';
  async function withSponsor() {
    const all = await scene();
    const token = { AccessorID: 'b', SecretID: SECOND, Description: '', Local: false, Policies: [{ ID: 'p' }] };
    await all.apply({ type: 'entry-set', ...tokenEntry({ ...token, CreateTime: '' }) });
    await all.permit(undefined, SECOND);
    await all.permit(prefix('app/a'));
    return { ...all, read: (use) => all.permit(prefix('app/a'), SECOND, use) };
  }

  test.each(['once', 'stale', 'held'])(
    'shares a topic for the use %s, and takes it over from an idle token',
    async (use) => {
      const { read, receivedKeys, settle, put, resolver, view } = await withSponsor();
      for (let second = 0; second <= 120; second += 10) {
        resolver.takeUses();
        expect(await read(use)).toMatchObject({ accessor: 'b', isCurrent: true });
        await settle(10_000);
      }
      expect(resolver.takeUses().map(({ accessor }) => accessor)).not.toContain('a');
      expect(receivedKeys()).toEqual(['app/a']);
      await put('app/a', 'new');
      expect(Buffer.from(view.tables.kv.get('app/a').value).toString()).toBe('new');
    },
  );

  test('keeps a topic for an outage after the deletion of the first token', async () => {
    const { reconnect, read, deleteToken } = await withSponsor();
    await read('stale');
    await deleteToken();
    await reconnect(async () => expect(await read('stale')).toMatchObject({ accessor: 'b', isCurrent: true }));
  });

  test.each([
    ['stale', 50_000],
    ['cached', 3_500_000],
  ])('keeps the topic of a %s read for an outage, although the first token is idle', async (use, idleMs) => {
    const { read, reconnect, settle } = await withSponsor();
    await settle(30_000);
    await read(use);
    await settle(idleMs);
    await reconnect(async () => expect(await read(use)).toMatchObject({ accessor: 'b', isCurrent: true }));
  });

  test('learns from the shared topic that reads count for a rate limit', async () => {
    const { read, server, settle } = await withSponsor();
    const shared = await read('once');
    server.countsReads = true;
    await settle(6_000);
    expect([shared.isCounted, (await read('once')).isCounted]).toEqual([true, true]);
  });
});

test('tokens with long policies are followed until their texts fill the room, and again when some has become free', async () => {
  const { permit, apply, setPolicy, deleteToken } = await scene();
  await setPolicy(`key_prefix "app/" { policy = "read" }\n#${'x'.repeat(500_000)}`);
  const secrets = Array.from({ length: 40 }, (_, at) => `secret-${at}`);
  const facts = { Description: '', Local: false, CreateTime: '2020-01-01T00:00:00Z', Policies: [{ ID: 'p' }] };
  for (const SecretID of secrets)
    await apply({ type: 'entry-set', ...tokenEntry({ ...facts, AccessorID: SecretID, SecretID } as never) });
  const permits = [await permit(prefix('app/'))];
  for (const secret of secrets.slice(1)) permits.push(await permit(prefix('app/'), secret));
  expect(permits.filter(Boolean)).toHaveLength(34);
  await deleteToken();
  expect(await permit(prefix('app/'), secrets[0])).toMatchObject({ isCurrent: true });
});
