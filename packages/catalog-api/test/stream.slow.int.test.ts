import { CLUSTER_ID } from '@tribune/model';
import { systemClock } from '@tribune/platform';
import type { Command } from '@tribune/state-store';
import { eventually } from '@tribune/testkit';
import { watchDefaults } from '../src/core/watch/watches';
import { startGuarded } from './harness/access';
import { startHarness, type Harness } from './harness/agent-harness';
import { asking, jsonOf, textOf, type Ask } from './harness/ask';
import { EventReader, type SentEvent } from './harness/event-reader';

interface Changes {
  readonly Topic: string;
  readonly Rows: readonly Record<string, unknown>[];
  readonly Removed: readonly unknown[];
}
const changesOf = (event: SentEvent | undefined): readonly Changes[] => event!.data.Changes as readonly Changes[];

const readers: EventReader[] = [];
async function open({ base }: Harness, query: string, headers?: Record<string, string>): Promise<EventReader> {
  const reader = await EventReader.open(`${base}/v1/watch?${query}`, headers);
  readers.push(reader);
  return reader;
}
const closeAll = (): void => readers.splice(0).forEach((reader) => reader.close());

function set(harness: Harness, key: string, value = key): number {
  const operation = { verb: 'set', key, value: Buffer.from(value), flags: 0n } as const;
  harness.state.apply({ type: 'kv', operation } satisfies Command);
  return harness.state.machine.revision;
}

describe('an event stream', () => {
  let harness: Harness;
  let ask: Ask;
  beforeAll(async () => {
    harness = await startHarness();
    ask = asking(harness);
  });
  afterEach(async () => {
    closeAll();
    jest.restoreAllMocks();
    for (const Node of ['n8', 'm']) await ask('PUT /v1/catalog/deregister', { Node });
  });
  afterAll(() => harness.stop());

  const register = (node: string, id: string, status = 'passing') =>
    ask('PUT /v1/catalog/register', {
      Node: node,
      Address: '10.0.0.1',
      Service: { ID: id, Service: 'web', Port: 80 },
      Check: { CheckID: `${id}-alive`, Name: 'alive', Status: status, ServiceID: id },
    });

  it('names the history to a client that asks, and resumes only within it', async () => {
    const found = (id: string) => harness.state.apply({ type: 'entry-set', ...CLUSTER_ID, value: JSON.stringify(id) });
    found('first');
    const since = set(harness, 'told/a');
    const reader = await open(harness, 'topic=kv:told/&history=');
    const { event, data } = (await reader.next())!;
    expect([event, (await reader.next())!.event]).toEqual(['history', 'snapshot']);
    set(harness, 'told/b');
    const resumed = `topic=kv:told/&since=${since}&history=${String(data.History)}`;
    expect(await (await open(harness, resumed)).next()).toMatchObject({ event: 'change' });
    await reader.next();
    found('second');
    for (const one of [reader, await open(harness, resumed)]) {
      expect(await one.next()).toMatchObject({
        event: 'history',
        data: { History: expect.stringContaining('second') },
      });
      expect(await one.next()).toMatchObject({ event: 'snapshot', data: { Rows: [{}, {}] } });
    }
  });

  it('ends with a heartbeat once it is current, if the client asks for that', async () => {
    const poll = async (query = '') => textOf(await ask(`GET /v1/watch?topic=kv:once/&topic=nodes&once${query}`));
    const first = set(harness, 'once/a');
    expect(await poll()).toMatch(new RegExp(`^event: snapshot.*once/a.*\\n:\\nid: ${first}\\n\\n$`, 's'));
    expect(await poll(`&since=${first}`)).toBe(`:\nid: ${first}\n\n`);
    const second = set(harness, 'once/b');
    expect(await poll(`&since=${first}`)).toMatch(
      new RegExp(`^event: change.*once/b.*\\n:\\nid: ${second}\\n\\n$`, 's'),
    );
  });

  it('begins with a snapshot, and then has every change with its revision as the id', async () => {
    set(harness, 'app/a');
    const reader = await open(harness, 'topic=kv:app/');
    const { headers } = reader.response;
    expect(['content-type', 'x-accel-buffering', 'content-encoding'].map((name) => headers.get(name))).toEqual([
      'text/event-stream',
      'no',
      'gzip',
    ]);
    const first = await reader.next();
    const revision = harness.state.machine.revision;
    expect(first).toMatchObject({
      event: 'snapshot',
      id: String(revision),
      data: { Topic: 'kv:app/', Revision: revision, More: false, Rows: [{ Key: 'app/a', Value: 'YXBwL2E=' }] },
    });
    set(harness, 'other');
    const written = set(harness, 'app/b');
    expect(await reader.next()).toMatchObject({ event: 'change', id: String(written), data: { Revision: written } });
    await ask('DELETE /v1/kv/app/a');
    expect(changesOf(await reader.next())).toEqual([{ Topic: 'kv:app/', Rows: [], Removed: ['app/a'] }]);
  });

  it('resumes after the last id, also if a browser repeats the old address', async () => {
    const since = set(harness, 'back/a');
    const revisions = ['back/b', 'x', 'back/a'].map((key) => set(harness, key, 'new'));
    for (const reader of [
      await open(harness, `topic=kv:back/&since=${since}`),
      await open(harness, 'topic=kv:back/&since=1', { 'Last-Event-ID': String(since) }),
    ]) {
      const events = [await reader.next(), await reader.next()];
      expect(events.map((event) => event!.id)).toEqual([revisions[0], revisions[2]].map(String));
      expect(events.map((event) => changesOf(event)[0]!.Rows[0]!.Key)).toEqual(['back/b', 'back/a']);
    }
  });

  it('says so if it cannot resume, and begins anew', async () => {
    // The agent would wait for seconds until it has caught up.
    const { setTimer } = systemClock;
    jest
      .spyOn(systemClock, 'setTimer')
      .mockImplementation((ms, run) => setTimer(ms === watchDefaults.catchUpMs ? 0 : ms, run));
    // Such a revision belongs to another cluster, or to one that was restored from a backup.
    const reader = await open(harness, 'topic=kv:back/&since=999999999');
    expect(await reader.next()).toMatchObject({ event: 'reset', data: { Since: 999_999_999 } });
    expect(await reader.next()).toMatchObject({ event: 'snapshot' });
  });

  it('tells the drain of an instance from a failure in the row of its node', async () => {
    await register('n8', 'web-8', 'passing');
    await ask('PUT /v1/catalog/instance/n8/web-8', { Drain: true });
    // The shared summary can still be behind, and then the drain follows as a change.
    const reader = await open(harness, 'topic=nodes');
    let { Rows } = (await reader.next())!.data as Changes;
    while (!Rows.some(({ ChecksCritical, Node }) => Node === 'n8' && ChecksCritical))
      Rows = changesOf(await reader.next())?.flatMap((one) => one.Rows) ?? [];
    expect(Rows).toContainEqual(expect.objectContaining({ Node: 'n8', ChecksCritical: 1, ChecksOfOverrides: 1 }));
    await ask('PUT /v1/catalog/deregister', { Node: 'n8' });
  });

  it('follows many things, and has all changes of a revision in one event', async () => {
    const reader = await open(harness, 'topic=services,nodes&topic=service:web&topic=node:n7');
    for (let i = 0; i < 4; i++) expect((await reader.next())!.event).toBe('snapshot');
    await register('n7', 'web-7', 'critical');
    const seen = new Map<string, Changes>();
    while (seen.size < 4) for (const one of changesOf(await reader.next())) seen.set(one.Topic, one);
    expect(seen.get('services')!.Rows).toMatchObject([{ Name: 'web', InstanceCount: 1, ChecksCritical: 1 }]);
    expect(seen.get('nodes')!.Rows).toMatchObject([{ Node: 'n7', Services: ['web'], ChecksCritical: 1 }]);
    expect(seen.get('service:web')!.Rows).toMatchObject([
      { Node: { Node: 'n7' }, Service: { ID: 'web-7' }, Checks: [{ Status: 'critical' }] },
    ]);
    expect(seen.get('node:n7')!.Rows.map((row) => Object.keys(row)[0])).toEqual(['Node', 'Service', 'Check']);
    const [revision] = [harness.state.machine.revision];
    const both = await open(harness, `topic=service:web&topic=node:n7&since=${revision}`);
    await ask('PUT /v1/catalog/deregister', { Node: 'n7' });
    const last = await both.next();
    expect(changesOf(last)).toMatchObject([
      { Topic: 'service:web', Removed: [{ Node: 'n7', ServiceID: 'web-7' }] },
      { Topic: 'node:n7', Removed: [{ Node: 'n7' }, { Service: 'web-7' }, { Check: 'web-7-alive' }].reverse() },
    ]);
  });

  it('tells what was changed and by whom', async () => {
    set(harness, 'events/0');
    const reader = await open(harness, 'topic=events');
    const rows = (await reader.next())!.data.Rows as object[];
    expect(rows.at(-1)).toMatchObject({ Kind: 'kv', Subject: 'key/events/0', Action: 'created', Author: {} });
    const since = reader.lastId;
    const written = set(harness, 'events/1');
    expect(changesOf(await reader.next())).toMatchObject([
      { Topic: 'events', Rows: [{ Revision: written, Subject: 'key/events/1' }] },
    ]);
    const back = await open(harness, `topic=events&since=${since}`);
    expect(changesOf(await back.next())).toMatchObject([{ Rows: [{ Subject: 'key/events/1' }] }]);
  });

  it('does not tell a summary that looks as before', async () => {
    await register('n8', 'web-8');
    const reader = await open(harness, 'topic=services');
    await reader.next();
    const output = {
      Node: 'n8',
      SkipNodeUpdate: true,
      Check: { CheckID: 'web-8-alive', Name: 'alive', Status: 'passing' },
    };
    await ask('PUT /v1/catalog/register', {
      ...output,
      Check: { ...output.Check, ServiceID: 'web-8', Output: 'fine' },
    });
    await register('n8', 'web-9');
    expect(changesOf(await reader.next())).toMatchObject([{ Rows: [{ Name: 'web', InstanceCount: 2 }] }]);
  });

  it('counts an instance as critical while its sidecar is, without passing on what the checks of that say', async () => {
    const add = (ID: string, Service: string, more = {}, Check?: object) =>
      ask('PUT /v1/catalog/register', {
        Node: 'm',
        Address: '10.0.0.1',
        Service: { ID, Service, Port: 80, ...more },
        Check,
      });
    await add('shop-1', 'shop');
    await add('shop-2', 'shop');
    const Proxy = { DestinationServiceName: 'shop', DestinationServiceID: 'shop-1' };
    const Check = {
      CheckID: 'listening',
      Name: 'listening',
      ServiceID: 'proxy',
      Status: 'critical',
      Output: 'refused',
    };
    await add('proxy', 'shop-proxy', { Kind: 'connect-proxy', Proxy }, Check);
    // Summaries are made in the background, so the snapshot can be of an earlier revision, which changes then follow.
    const reader = await open(harness, 'topic=services');
    let event = (await reader.next())!;
    let streamed = event.data.Rows as { Name: string }[];
    while (Number(event.id) < harness.state.machine.revision) {
      event = (await reader.next())!;
      if (event.event === 'change') streamed = changesOf(event)[0]!.Rows as { Name: string }[];
    }
    const listed = jsonOf<{ Name: string }[]>(await ask('GET /v1/internal/ui/services?health'));
    for (const rows of [streamed, listed])
      expect(rows.find(({ Name }) => Name === 'shop')).toMatchObject({
        Instances: { Passing: 1, Critical: 1 },
        Reason: { IsSidecar: true, Output: 'The sidecar proxy is failing' },
      });
  });

  it('cuts a large snapshot into events', async () => {
    for (let i = 0; i < 5; i++) set(harness, `big/${i}`, 'x'.repeat(40_000));
    const reader = await open(harness, 'topic=kv:big/');
    const events: SentEvent[] = [];
    do events.push((await reader.next())!);
    while (events.at(-1)!.data.More);
    expect(events.length).toBeGreaterThan(2);
    expect(events.flatMap(({ data }) => (data.Rows as { Key: string }[]).map(({ Key }) => Key))).toEqual(
      [0, 1, 2, 3, 4].map((i) => `big/${i}`),
    );
    expect(events.map(({ id }) => id !== '')).toEqual(events.map((_, at) => at === events.length - 1));
  });

  it('gives a client that reads too slowly the newest state, and keeps no queue for it', async () => {
    const reader = await open(harness, 'topic=kv:slow/', { 'accept-encoding': 'identity' });
    await reader.next();
    const [writes, bytes] = [400, 100_000];
    for (let i = 0; i < writes; i++) {
      set(harness, 'slow/key', String(i).padEnd(bytes));
      if (i % 10 === 0) await new Promise(setImmediate);
    }
    let [received, value] = [0, ''];
    while (!value.startsWith(String(writes - 1))) {
      const event = (await reader.next())!;
      const rows = event.event === 'snapshot' ? event.data.Rows : changesOf(event)[0]!.Rows;
      value = Buffer.from((rows as { Value: string }[])[0]!.Value, 'base64').toString();
      received++;
    }
    // The network has room for some of them.
    expect(received).toBeLessThan(writes / 2);
  });

  it('has heartbeats, from which a client can resume as well', async () => {
    const reader = await open(harness, 'topic=kv:quiet/&heartbeat=1s');
    await reader.next();
    const revision = set(harness, 'unrelated');
    for (let block = await reader.block(); !block?.includes(`id: ${revision}`); block = await reader.block())
      expect(block).toMatch(/^:/);
  });

  it('has no heartbeats while there is no leader, as its data may be old', async () => {
    const reader = await open(harness, 'topic=kv:quiet/');
    await reader.next();
    harness.state.setLeading(false);
    const heartbeats: (string | undefined)[] = [];
    const reading = (async () => {
      for (;;) heartbeats.push(await reader.block());
    })();
    await new Promise((resolve) => setTimeout(resolve, 2_000));
    const before = heartbeats.length;
    await new Promise((resolve) => setTimeout(resolve, 2_000));
    expect(heartbeats).toHaveLength(before);
    harness.state.setLeading(true);
    await eventually('a heartbeat', async () => heartbeats.length > before);
    reader.close();
    await expect(reading).rejects.toThrow();
  });

  it.each([
    ['', /^400 Missing parameter topic: there are services, nodes, events, service:<name>/],
    ['topic=things', /^400 Invalid parameter topic: there is no topic "things"/],
    ['topic=service:', /^400 Invalid parameter topic: service: needs a name/],
    ['topic=nodes&since=x', /^400 Invalid since: "x" is not a revision/],
    ['topic=nodes&heartbeat=x', /^400 Invalid heartbeat: /],
    [Array.from({ length: 65 }, (_, i) => `topic=kv:${i}`).join('&'), /^400 Invalid parameter topic: more than 64/],
  ])('is refused with a reason: %s', async (query, reason) => {
    await expect(open(harness, query)).rejects.toThrow(reason);
  });
});

describe('an event stream under access control', () => {
  let harness: Harness;
  let ask: Ask;
  let manager: Record<string, string>;
  beforeAll(async () => {
    harness = await startGuarded();
    ask = asking(harness);
    const { SecretID } = jsonOf<{ SecretID: string }>(await ask('PUT /v1/acl/bootstrap'));
    manager = { 'X-Consul-Token': SecretID };
  });
  afterEach(closeAll);
  afterAll(() => harness.stop());

  async function tokenFor(name: string, rules: string): Promise<{ AccessorID: string; SecretID: string }> {
    await ask('PUT /v1/acl/policy', { Name: name, Rules: rules }, manager);
    return jsonOf(await ask('PUT /v1/acl/token', { Policies: [{ Name: name }] }, manager));
  }

  it('has only what the token may read, follows changes of its policies, and ends with the token', async () => {
    const { SecretID, AccessorID } = await tokenFor('some', 'key_prefix "a/" { policy = "read" }');
    for (const key of ['a/1', 'b/1']) set(harness, key);
    const reader = await open(harness, 'topic=kv:', { 'X-Consul-Token': SecretID });
    const keys = (event: SentEvent | undefined): unknown =>
      (event!.data.Rows as { Key: string }[]).map(({ Key }) => Key);
    expect(keys(await reader.next())).toEqual(['a/1']);
    set(harness, 'b/2');
    set(harness, 'a/2');
    expect(changesOf(await reader.next())[0]!.Rows).toMatchObject([{ Key: 'a/2' }]);
    const since = reader.lastId;

    const { ID } = jsonOf<{ ID: string }>(await ask('GET /v1/acl/policy/name/some', undefined, manager));
    await ask(`PUT /v1/acl/policy/${ID}`, { ID, Name: 'some', Rules: 'key_prefix "b/" { policy = "read" }' }, manager);
    const again = await reader.next();
    expect([again!.event, keys(again)]).toEqual(['snapshot', ['b/1', 'b/2']]);
    expect(again!.data.MissingPermission).toBe('key:read');
    // Who was away meanwhile has seen other rows.
    const back = await open(harness, `topic=kv:&since=${since}`, { 'X-Consul-Token': SecretID });
    expect([(await back.next())!.event, keys(await back.next())]).toEqual(['reset', ['b/1', 'b/2']]);

    await ask(`DELETE /v1/acl/token/${AccessorID}`, undefined, manager);
    expect(await reader.next()).toMatchObject({ event: 'end', data: { Reason: 'ACL not found' } });
    expect(await reader.next()).toBeUndefined();
    expect(textOf(await ask('GET /v1/watch?topic=kv:', undefined, { 'X-Consul-Token': SecretID }))).toContain(
      'ACL not found',
    );
  });
});

test('a server that stops ends its streams with the time after which clients come back', async () => {
  const harness = await startHarness();
  const reader = await open(harness, 'topic=nodes');
  await reader.next();
  const stopped = harness.stop();
  let block = await reader.block();
  while (block?.startsWith(':')) block = await reader.block();
  expect(block).toMatch(/^retry: \d+\nevent: end\ndata: \{"Reason":"This agent is stopping"\}$/);
  await stopped;
});
