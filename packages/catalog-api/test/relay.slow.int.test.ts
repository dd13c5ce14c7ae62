import { Agent } from 'node:http';
import { duplexPair, type Duplex } from 'node:stream';
import { askForWhole } from '@tribune/federation/testing';
import { unavailable } from '@tribune/protocol';
import { eventually } from '@tribune/testkit';
import { AgentFixture } from './harness/agent-fixture';
import { tokensWith } from './harness/guarded-state';
import { seedOwnNode } from './harness/own-node';

/** Names of nodes can have any letter. */
const NODE = 'büro-Łódź';
const DNS_RULES = { token: '', onlyPassing: false, aRecordLimit: 0, udpAnswerLimit: 3 };

/** Connections to the API of a server without a network. */
class Wire extends Agent {
  readonly open: Duplex[] = [];
  isBroken = false;
  /** The next connection ends after the headers of the first answer. */
  cutsNext = false;

  constructor(private readonly server: () => AgentFixture) {
    super({ keepAlive: false });
  }

  override createConnection(_: object, connected?: (error: Error | null, connection: Duplex) => void): undefined {
    if (this.isBroken) return void connected!(unavailable('no server is known'), undefined as never);
    const [here, there] = connectionPair();
    if (this.cutsNext) {
      this.cutsNext = false;
      there.once('data', () => there.write('HTTP/1.1 200 OK\r\nContent-Length: 5\r\n\r\nwh', () => there.destroy()));
    } else this.server().api.accept(there);
    this.open.push(there);
    connected!(null, here);
  }
}

/** Each end is closed with the other. */
function connectionPair(): readonly [Duplex, Duplex] {
  const [here, there] = duplexPair();
  // `node:http` calls it on the connections of a network.
  for (const end of [here, there]) Object.assign(end, { setTimeout: () => end });
  here.once('close', () => there.destroy());
  there.once('close', () => here.destroy());
  return [here, there];
}

describe('a client agent that passes requests on', () => {
  let server: AgentFixture;
  let client: AgentFixture;
  let wire: Wire;
  const ask = (path: string, init?: RequestInit): Promise<Response> =>
    fetch(`http://127.0.0.1:${client.port}${path}`, init);

  beforeAll(async () => {
    const closed = { blockEndpoints: ['/v1/kv/'], responseHeaders: { 'X-Server': 'yes' } };
    server = await AgentFixture.start({ nodeName: 'server', dev: false, ...closed });
    wire = new Wire(() => server);
    const options = { nodeName: NODE, responseHeaders: { 'X-Own': 'yes' } };
    client = await AgentFixture.start(options, { servers: wire });
    const register = { method: 'PUT', body: JSON.stringify({ Node: NODE, Address: '10.0.0.1' }) };
    expect((await ask('/v1/catalog/register', register)).status).toBe(200);
  });
  /** Sends a request, and resolves when it has its connection to the server. */
  async function sent<T>(
    request: () => Promise<T>,
  ): Promise<{ readonly answer: Promise<T>; readonly connection: Duplex }> {
    const before = wire.open.length;
    const answer = request();
    const connection = await eventually('a connection to the server', async () => wire.open[before]);
    return { answer, connection };
  }

  beforeEach(() => (wire.isBroken = false));
  afterAll(async () => {
    await client.stop();
    await server.stop();
  });

  test('gets the answers of the server, with its own headers, whatever the server blocks for its clients', async () => {
    const value = 'x'.repeat(300_000);
    expect(await (await ask('/v1/kv/a', { method: 'PUT', body: value })).text()).toBe('true');
    const answer = await ask('/v1/kv/a?raw');
    expect(await answer.text()).toBe(value);
    expect(Object.fromEntries(answer.headers)).toMatchObject({ 'x-own': 'yes', 'x-consul-knownleader': 'true' });
    expect(answer.headers.has('x-server')).toBe(false);
    expect((await ask('/v1/kv/none')).status).toBe(404);
    expect(client.state.view.tables.kv.get('a')).toBeUndefined();
  });

  test('tells the server who has asked it for a change, and why', async () => {
    const proposed = jest.spyOn(server.state, 'propose') as unknown as jest.SpyInstance<unknown, unknown[]>;
    await ask('/v1/kv/why?message=f%C3%BCr+%C3%84nderung+7', { method: 'PUT', body: '1' });
    expect(proposed.mock.lastCall![2]).toEqual({ node: NODE, address: '127.0.0.1', message: 'für Änderung 7' });
    proposed.mockRestore();
  });

  test.each([
    ['too long', 'x'.repeat(513), 'message has 513 bytes, at most 512 are allowed'],
    ['not UTF-8', '%ff', 'message is not valid UTF-8'],
    ['with an escape sequence', 'a%1b%5b2J', 'message contains control characters'],
  ])('refuses a message that is %s, and changes nothing', async (_what, message, problem) => {
    const answer = await ask(`/v1/kv/unwritten?message=${message}`, { method: 'PUT', body: '1' });
    expect([answer.status, await answer.text()]).toEqual([400, problem]);
    expect((await ask(`/v1/kv/unwritten?message=${message}`)).status).toBe(404);
  });

  test('answers for itself what only it knows', async () => {
    await ask('/v1/agent/service/register', { method: 'PUT', body: '{"Name":"own"}' });
    expect(Object.keys((await (await ask('/v1/agent/services')).json()) as object)).toEqual(['own']);
    const here = wire.open.length;
    await ask('/v1/agent/self');
    expect(wire.open).toHaveLength(here);
  });

  test('a session belongs to the node of the agent that was asked', async () => {
    const created = await ask('/v1/session/create', { method: 'PUT', body: '{"Checks":[]}' });
    const { ID } = (await created.json()) as { ID: string };
    const [session] = (await (await ask(`/v1/session/info/${ID}`)).json()) as { Node: string }[];
    expect(session!.Node).toBe(NODE);
  });

  test('a blocking query waits at the server, and ends there when its client goes', async () => {
    await ask('/v1/kv/b', { method: 'PUT', body: '1' });
    const index = (await ask('/v1/kv/b')).headers.get('x-consul-index');
    const waiting = ask(`/v1/kv/b?raw&index=${index}&wait=10s`);
    await new Promise((resolve) => setTimeout(resolve, 100));
    await ask('/v1/kv/b', { method: 'PUT', body: '2' });
    expect(await (await waiting).text()).toBe('2');
    const aborter = new AbortController();
    const { answer: abandoned, connection } = await sent(() =>
      ask('/v1/kv/b?index=999999&wait=10s', { signal: aborter.signal }).catch(() => undefined),
    );
    expect(connection.destroyed).toBe(false);
    const closed = new Promise((resolve) => connection.once('close', resolve));
    aborter.abort();
    await Promise.all([abandoned, closed]);
  });

  test('of many clients with the same blocking query for a key, the first are counted and the others wait at the server once', async () => {
    await ask('/v1/kv/c', { method: 'PUT', body: '1' });
    const index = (await ask('/v1/kv/c')).headers.get('x-consul-index');
    const before = wire.open.length;
    const waitFor = (signal?: AbortSignal): Promise<string> =>
      ask(`/v1/kv/c?raw&index=${index}&wait=10s`, { signal }).then((answer) => answer.text());
    const leaving = new AbortController();
    const left = waitFor(leaving.signal).catch(() => 'left');
    const waiting = Array.from({ length: 100 }, () => waitFor());
    const other = ask(`/v1/kv/c?index=${index}&wait=10s`);
    await eventually('all questions at the server', async () => wire.open.length === before + 18);
    let looks = 0;
    const { Clients } = await eventually('18 watchers', async () => {
      looks++;
      const answer = (await (await ask('/v1/kv/c?watchers=local')).json()) as { Watchers: number; Clients: object[] };
      return answer.Watchers === 18 && answer;
    });
    expect(Clients).toMatchObject([{ Node: NODE, Address: '127.0.0.1', Count: 18 }]);
    leaving.abort();
    await ask('/v1/kv/c', { method: 'PUT', body: '2' });
    expect([await left, (await other).status]).toEqual(['left', 200]);
    expect(new Set(await Promise.all(waiting))).toEqual(new Set(['2']));
    // Asked again for those whose request was later than the first answer may have been.
    expect(wire.open.length - before - looks).toBeLessThan(40);
  });

  test('every client gets a long answer of its own', async () => {
    await ask('/v1/kv/d/0', { method: 'PUT', body: 'x' });
    const index = (await ask('/v1/kv/d/?recurse')).headers.get('x-consul-index');
    const long = Array.from({ length: 2 }, () => ask(`/v1/kv/d/?recurse&index=${index}&wait=10s`));
    for (const i of [1, 2, 3]) await ask(`/v1/kv/d/${i}`, { method: 'PUT', body: 'y'.repeat(500_000) });
    await Promise.all(long);
    const all = Array.from({ length: 3 }, () => ask(`/v1/kv/d/?recurse&index=${index}`));
    for (const answer of await Promise.all(all)) expect((await answer.text()).length).toBeGreaterThan(1_500_000);
  });

  test('a read is repeated when its answer is cut off', async () => {
    await ask('/v1/kv/e', { method: 'PUT', body: 'whole' });
    wire.cutsNext = true;
    expect(await (await ask('/v1/kv/e?raw')).text()).toBe('whole');
    expect(wire.cutsNext).toBe(false);
  });

  test('a read goes to another server when its connection is lost, a write does not', async () => {
    await ask('/v1/kv/b', { method: 'PUT', body: '1' });
    const index = (await ask('/v1/kv/b')).headers.get('x-consul-index');
    const { answer: waiting, connection } = await sent(() => ask(`/v1/kv/b?raw&index=${index}&wait=1s`));
    connection.destroy();
    expect((await waiting).status).toBe(200);
    wire.isBroken = true;
    const answer = await ask('/v1/kv/b');
    expect([answer.status, await answer.text()]).toEqual([500, 'No known Consul servers']);
  });

  test('a server answers nothing through the tunnel that concerns itself', async () => {
    const [here, there] = connectionPair();
    server.api.accept(there);
    here.write('GET /v1/agent/self HTTP/1.1\r\nHost: x\r\n\r\n');
    const [first] = await new Promise<Buffer[]>((resolve) => here.once('data', (chunk: Buffer) => resolve([chunk])));
    expect(first!.toString()).toMatch(/^HTTP\/1.1 404/);
    here.destroy();
  });
});

test('searches and explanations are those of a server, also without access control', async () => {
  const server = await AgentFixture.start({ nodeName: 'server' }, { dnsRules: () => DNS_RULES });
  const client = await AgentFixture.start({ nodeName: 'n1' }, { servers: new Wire(() => server) });
  const at = (one: AgentFixture, path: string, init?: RequestInit): Promise<string> =>
    fetch(`http://127.0.0.1:${one.port}${path}`, init).then((answer) => answer.text());
  await at(server, '/v1/kv/secret', { method: 'PUT', body: 'needle' });
  const [found, explained] = [
    await at(client, '/v1/search?q=needle'),
    await at(client, '/v1/health/service/web?explain'),
  ];
  await client.stop();
  await server.stop();
  expect(JSON.parse(found)).toMatchObject({ Results: [{ Key: 'secret' }] });
  expect(JSON.parse(explained)).toMatchObject({ DNS: { Agent: 'server' } });
});

test('an answer for another agent without a token is none for clients here, who have the default token', async () => {
  const access = tokensWith({ default: 'node_prefix "" { policy = "read" }' });
  const server = await AgentFixture.start({}, { access, userToken: () => 'default' });
  seedOwnNode(server.state, { node: 'n1', id: '' });
  const agent = new Wire(() => server);
  const path = '/v1/catalog/nodes';
  const relayed = async (): Promise<string> => {
    const { body } = await askForWhole(agent, { method: 'GET', path, headers: {} }, 1_000);
    return body!.toString();
  };
  // What is asked for again is kept.
  const elsewhere = [await relayed(), await relayed(), await relayed()];
  const here = await fetch(`http://127.0.0.1:${server.port}${path}`);
  const nodes = await here.json();
  await server.stop();
  expect(elsewhere).toEqual(['[]', '[]', '[]']);
  expect(nodes).toMatchObject([{ Node: 'n1' }]);
});

test('a client agent asks a server for the past of keys', async () => {
  const server = await AgentFixture.start();
  const client = await AgentFixture.start({}, { servers: new Wire(() => server) });
  const path = `http://127.0.0.1:${client.port}/v1/kv/a`;
  for (const value of ['one', 'two'])
    await fetch(`http://127.0.0.1:${server.port}/v1/kv/a`, { method: 'PUT', body: value });
  const { Versions } = (await (await fetch(`${path}?history`)).json()) as { Versions: { Revision: number }[] };
  const [, first] = Versions;
  const old = await (await fetch(`${path}?raw&revision=${first?.Revision}`)).text();
  const restored = await (await fetch(`${path}?restore=${first?.Revision}`, { method: 'PUT' })).json();
  const now = Buffer.from(server.state.view.tables.kv.get('a')!.value).toString();
  await client.stop();
  await server.stop();
  expect([Versions.length, old, restored, now]).toEqual([2, 'one', true, 'one']);
});
