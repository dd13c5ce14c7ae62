import { once, type EventEmitter } from 'node:events';
import { silentLogger } from '@tribune/platform';
import { addRelay, DISCOVERY_SERVICE, GrpcServer, openClient, ServerLink } from '@tribune/protocol';
import { ProxyRoute } from './proxy-route';

const [PERMISSION_DENIED, RESOURCE_EXHAUSTED] = [7, 8];

const listener = (): GrpcServer => new GrpcServer({ address: '127.0.0.1:0', security: 'plain' }, silentLogger);

/** It ends each stream with this status. */
const server = (code: number, details: string): GrpcServer =>
  listener().add(DISCOVERY_SERVICE, {
    deltaAggregatedResources: (call: EventEmitter) => call.emit('error', { code, details }),
  });

test('the proxies of a client agent go to another server after theirs has had too many', async () => {
  const servers = [server(RESOURCE_EXHAUSTED, 'full'), server(PERMISSION_DENIED, 'other')];
  const route = new ProxyRoute(
    new ServerLink({ servers: () => servers.map(({ port }) => `127.0.0.1:${port}`), security: 'plain' }),
  );
  const agent = listener();
  addRelay(agent, DISCOVERY_SERVICE, route.relay);
  for (const one of [...servers, agent]) await one.start();
  const client = openClient(DISCOVERY_SERVICE, { address: `127.0.0.1:${agent.port}`, security: 'plain' });
  const stub = client as unknown as {
    deltaAggregatedResources(): EventEmitter;
  };
  const connect = (): Promise<string> =>
    new Promise((resolve) =>
      stub.deltaAggregatedResources().on('error', ({ details }: { details: string }) => resolve(details)),
    );
  try {
    expect([await connect(), await connect(), await connect()]).toEqual(['full', 'other', 'other']);
  } finally {
    client.close();
    route.close();
    await Promise.all([...servers, agent].map((one) => one.stop()));
  }
});

test('open streams end, and reach the next server, when the feed has left theirs for lack of a leader', async () => {
  const greeting = (name: string): GrpcServer =>
    listener().add(DISCOVERY_SERVICE, { deltaAggregatedResources: (call) => void call.write({ nonce: name }) });
  const servers = [greeting('leaderless'), greeting('other')];
  const addresses = () => servers.map(({ port }) => `127.0.0.1:${port}`);
  const link = new ServerLink({ servers: addresses, security: 'plain' });
  const route = new ProxyRoute(link);
  const agent = listener();
  addRelay(agent, DISCOVERY_SERVICE, route.relay);
  for (const one of [...servers, agent]) await one.start();
  const client = openClient(DISCOVERY_SERVICE, { address: `127.0.0.1:${agent.port}`, security: 'plain' });
  const connect = async () => {
    const stream = client.deltaAggregatedResources();
    const ended = new Promise((resolve) => stream.on('error', resolve));
    return { ended, server: (await once(stream, 'data'))[0].nonce };
  };
  try {
    const first = await connect();
    link.abandon(addresses()[0]);
    await first.ended;
    expect([first.server, (await connect()).server]).toEqual(['leaderless', 'other']);
  } finally {
    client.close();
    route.close();
    await Promise.all([...servers, agent].map((one) => one.stop()));
  }
});
