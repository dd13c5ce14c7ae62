import { Client, credentials, Server, ServerCredentials, type ServiceError, status } from '@grpc/grpc-js';
import { proxyVariables } from '@tribune/testkit';
import { InstanceList } from './instance-list';
import type { Instance } from '../src/services/instance';
import type { Tribune } from '../src/tribune';
import { registerResolver } from '../src/grpc/register-resolver';

const METHOD = '/greeter.Greeter/Who';
const text = { in: (bytes: Buffer): string => bytes.toString(), out: (value: string): Buffer => Buffer.from(value) };

const list = new InstanceList();
const tribune = { services: { watch: (_name: string, { signal }: { signal: AbortSignal }) => list.watch(signal) } };
const servers = new Map<string, Server>();
const clients: Client[] = [];

afterEach(() => {
  for (const client of clients.splice(0)) client.close();
  for (const server of servers.values()) server.forceShutdown();
  servers.clear();
});

/** A server that answers with its name; the call `wait` ends only with the server. */
async function start(id: string, change: Partial<Instance> = {}): Promise<Instance> {
  const server = new Server();
  servers.set(id, server);
  const who = {
    path: METHOD,
    requestStream: false,
    responseStream: false,
    requestDeserialize: text.in,
    requestSerialize: text.out,
    responseDeserialize: text.in,
    responseSerialize: text.out,
  } as const;
  server.addService(
    { who },
    {
      who: ({ request }: { request: string }, reply: (error: null, id: string) => void) =>
        request !== 'wait' && reply(null, id),
    },
  );
  const bound = await new Promise<number>((resolve, reject) => {
    const done = (error: Error | null, port: number): void => (error ? reject(error) : resolve(port));
    server.bindAsync(`127.0.0.1:${change.port ?? 0}`, ServerCredentials.createInsecure(), done);
  });
  return {
    id,
    address: '127.0.0.1',
    tags: [],
    meta: {},
    weight: 1,
    status: 'passing',
    node: 'n1',
    ...change,
    port: bound,
  };
}

function connect(target = 'tribune:///greeter'): (request?: string) => Promise<string> {
  const client = new Client(target, credentials.createInsecure());
  clients.push(client);
  return (request = 'who') =>
    new Promise((resolve, reject) => {
      const deadline = Date.now() + 30_000;
      client.makeUnaryRequest(METHOD, text.out, text.in, request, { deadline }, (error, reply) =>
        error ? reject(error) : resolve(reply!),
      );
    });
}

async function counts(call: () => Promise<string>, calls: number): Promise<Record<string, number>> {
  const count: Record<string, number> = {};
  for (let i = 0; i < calls; i += 1) {
    const id = await call();
    count[id] = (count[id] ?? 0) + 1;
  }
  return count;
}

/** Calls until all these instances have answered: connections are made one after the other. */
async function connectedTo(call: () => Promise<string>, ...ids: string[]): Promise<void> {
  const seen = new Set<string>();
  while (ids.some((id) => !seen.has(id))) seen.add(await call());
}

describe('tribune:///NAME', () => {
  it('spreads calls over the instances, and follows the list', async () => {
    registerResolver(tribune as unknown as Tribune);
    const [a, b, c] = [await start('a'), await start('b'), await start('c')];
    list.set(a, b);
    const call = connect();
    await connectedTo(call, 'a', 'b');
    expect(await counts(call, 10)).toEqual({ a: 5, b: 5 });
    list.set(b, c);
    await connectedTo(call, 'c');
    expect(await counts(call, 10)).toEqual({ b: 5, c: 5 });
  });

  it('reaches the instances directly on a machine with a proxy', async () => {
    registerResolver(tribune as unknown as Tribune);
    list.set(await start('a'));
    const environment = jest.replaceProperty(process, 'env', { ...process.env, ...(await proxyVariables()) });
    expect(await connect()().finally(() => environment.restore())).toBe('a');
  });

  it('a stopped server gets no calls, and calls again when it is back', async () => {
    registerResolver(tribune as unknown as Tribune);
    const [a, b] = [await start('a'), await start('b')];
    list.set(a, b);
    const call = connect();
    await connectedTo(call, 'a', 'b');
    servers.get('a')!.forceShutdown();
    expect(await counts(call, 10)).toEqual({ b: 10 });
    await start('a', { port: a.port });
    await connectedTo(call, 'a');
  });

  it('weights', async () => {
    registerResolver(tribune as unknown as Tribune, { policy: 'weighted' });
    list.set(await start('a', { weight: 3 }), await start('b'));
    const call = connect();
    await connectedTo(call, 'a', 'b');
    expect(await counts(call, 8)).toEqual({ a: 6, b: 2 });
  });

  it('least requests: an instance with a call in progress gets the next one last', async () => {
    registerResolver(tribune as unknown as Tribune, { policy: 'leastRequests' });
    list.set(await start('a'), await start('b'));
    const call = connect();
    await connectedTo(call, 'a', 'b');
    const waiting = call('wait').catch((error: ServiceError) => error.code);
    const others = await counts(call, 6);
    expect(Object.values(others)).toEqual([6]);
    for (const server of servers.values()) server.forceShutdown();
    expect(await waiting).not.toBe(status.OK);
  });

  it('without instances, the error names the service', async () => {
    registerResolver(tribune as unknown as Tribune);
    list.set();
    await expect(connect()()).rejects.toMatchObject({
      code: status.UNAVAILABLE,
      details: expect.stringContaining('no healthy instance of "greeter"'),
    });
  });
});
