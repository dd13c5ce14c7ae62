import { Resolver } from 'node:dns/promises';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { connect } from 'node:tls';
import { once } from 'node:events';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { BUILD, CONSUL_VERSION } from '@tribune/platform';
import { connectCatalog, connectMembership } from '@tribune/protocol';
import { eventually } from '@tribune/testkit';
import { ComposedAgent } from '../testing/composed-agent';

const WEB = 'service { name = "web" port = 8080 tags = ["v1"] check { ttl = "1h" status = "passing" } }\n';

describe('a development agent', () => {
  let one: ComposedAgent;
  beforeAll(async () => {
    one = new ComposedAgent(WEB, '-dev', '-node=dev-1');
    await one.agent.start();
  });
  afterAll(() => one.stop());

  it('accepts a write as soon as it has started, and is ready', async () => {
    expect(await one.put('/v1/kv/color', 'blue')).toBe('true');
    await eventually(async () => (await one.read<string>('/readyz')) === 'ready\n');
    expect(await one.read<string>('/metrics')).toContain('tribune_');
  });

  it('serves a service from a file by HTTP and DNS', async () => {
    await eventually(async () => (await one.read<unknown[]>('/v1/health/service/web?passing')).length === 1);
    const resolver = new Resolver();
    resolver.setServers([`127.0.0.1:${one.agent.listening().dns}`]);
    // DNS hears of it by a stream of its own.
    const records = await eventually(async () => {
      const found = await resolver.resolveSrv('web.service.consul').catch(() => []);
      return found.length > 0 && found;
    });
    expect(records).toMatchObject([{ port: 8080, name: 'dev-1.node.dc1.consul' }]);
    expect(await resolver.resolve4('v1.web.service.consul')).toEqual(['127.0.0.1']);
  });

  it('serves the membership API by gRPC on loopback', async () => {
    const client = connectMembership({ security: 'plain', address: `127.0.0.1:${one.agent.listening().grpc}` });
    const query = { name: 'load', payload: Buffer.alloc(0), nodes: [], tags: {}, relayFactor: 0, timeoutMs: 60_000 };
    const asked = client.queries(['load'], new AbortController().signal)[Symbol.asyncIterator]();
    expect((await asked.next()).value).toEqual({ kind: 'listening' });
    const asking = client.query('lan', query);
    const { value } = await asked.next();
    expect(await client.answerQuery(value.query.id, Buffer.from('0.5'))).toEqual({ ok: true });
    expect(await asking).toEqual({ ok: true, acks: ['dev-1'], responses: new Map([['dev-1', Buffer.from('0.5')]]) });
    expect(await client.members('lan')).toMatchObject([{ name: 'dev-1', status: 'alive' }]);
    client.close();
  });

  it('has the gossip tags that Consul reads', async () => {
    const [member] = await one.read<{ Tags: Record<string, string> }[]>('/v1/agent/members');
    expect(member!.Tags).toMatchObject({
      role: 'consul',
      dc: 'dc1',
      build: `${CONSUL_VERSION}:tribune`,
      tribune: BUILD.version,
      vsn: '2',
      vsn_min: '2',
      vsn_max: '3',
      raft_vsn: '3',
      acls: '0',
      segment: '',
    });
  });

  it('applies a changed file on reload, and keeps the old configuration if the file is invalid', async () => {
    const names = async (): Promise<string[]> => Object.keys(await one.read<object>('/v1/catalog/services')).sort();
    one.configure('services { name = "api" }\nservices { name = "db" }\n');
    await one.put('/v1/agent/reload');
    await eventually(async () => (await names()).join() === 'api,consul,db');
    one.configure('services { port = "x" }\n');
    expect(await one.agent.reload()).toEqual(
      expect.arrayContaining([expect.stringContaining('services[0].port: expected a whole number')]),
    );
    expect(await names()).toEqual(['api', 'consul', 'db']);
    one.configure(WEB);
    await one.put('/v1/agent/reload');
  });

  it('uses a temporary folder that is removed when it stops', async () => {
    const other = new ComposedAgent('', '-dev', '-node=dev-2');
    await other.agent.start();
    expect(existsSync(other.dataPath)).toBe(true);
    await other.stop();
    expect(existsSync(other.dataPath)).toBe(false);
  });
});

test('a client finds the server, reads and writes through it, and leaves the catalog', async () => {
  const server = new ComposedAgent('', '-dev', '-node=server-1');
  await server.agent.start();
  const rpcPort = server.agent.listening();
  expect(rpcPort.serfLan).toBeGreaterThan(0);
  const client = new ComposedAgent(
    `bind_addr = "127.0.0.1"\n${WEB}`,
    '-node=client-1',
    `-data-dir=${join(server.folder, 'client')}`,
    `-retry-join=127.0.0.1:${rpcPort.serfLan}`,
  );
  try {
    await client.agent.start();
    const nodes = async (): Promise<string[]> =>
      (await server.read<{ Node: string }[]>('/v1/catalog/nodes')).map(({ Node }) => Node).sort();
    expect(
      await eventually(async () => {
        const list = await nodes();
        return list.length === 2 && list;
      }),
    ).toEqual(['client-1', 'server-1']);
    await client.whenRegistered('client-1');
    expect(await client.put('/v1/kv/from-client', 'x')).toMatch(/^true/);
    expect(await server.read('/v1/kv/from-client?raw')).toBe('x');
    await eventually(async () => (await server.read<unknown[]>('/v1/health/service/web?passing')).length === 1);
    await client.put('/v1/agent/leave');
    expect(
      await eventually(async () => {
        const list = await nodes();
        return list.length === 1 && list;
      }),
    ).toEqual(['server-1']);
    await eventually(async () => client.hasLeft);
  } finally {
    await client.stop();
    await server.stop();
  }
});

test('a server without certificates gets one for gRPC from its own authority', async () => {
  const path = join(mkdtempSync(join(tmpdir(), 'grpc-')), 'socket');
  const one = new ComposedAgent(`addresses { grpc_tls = "unix://${path}" }`, '-dev', '-grpc-tls-port=8503');
  await one.agent.start();
  const { Roots: roots, TrustDomain: domain } = await eventually(async () => {
    const answer = await one.read<{ Roots: { RootCert: string }[] | null; TrustDomain: string }>(
      '/v1/connect/ca/roots',
    );
    const { Roots } = answer;
    return Boolean(Roots) && answer;
  });
  const ca = roots!.map(({ RootCert }) => RootCert);
  const isSecure = (): Promise<boolean> =>
    new Promise((resolve) => {
      const socket = connect({ path, ca, servername: `server.dc1.peering.${domain}`, ALPNProtocols: ['h2'] });
      socket.once('secureConnect', () => resolve(socket.authorized)).once('error', () => resolve(false));
      socket.once('close', () => resolve(false)).once('secureConnect', () => socket.destroy());
    });
  expect(
    await eventually(async () => {
      const answer = await isSecure();
      return Boolean(answer) && answer;
    }),
  ).toBe(true);
  await one.stop();
  rmSync(dirname(path), { recursive: true });
});

test('a port in use stops the start with an error that names the component', async () => {
  const holder = createServer().listen(0, '127.0.0.1');
  await once(holder, 'listening');
  const { port } = holder.address() as { port: number };
  const agent = new ComposedAgent('', '-dev', `-http-port=${port}`);
  try {
    await expect(agent.agent.start()).rejects.toThrow(/^catalog-api: listen tcp .*: bind: address already in use$/);
  } finally {
    await agent.stop();
    holder.close();
  }
});

describe('an agent that denies by default', () => {
  const SECRET = '11111111-aaaa-4bbb-8ccc-000000000001';
  let one: ComposedAgent;
  let log: string;
  beforeAll(async () => {
    const acl = `acl { enabled = true default_policy = "deny" tokens { initial_management = "${SECRET}" } }\n`;
    log = join(mkdtempSync(join(tmpdir(), 'audit-')), 'audit.json');
    one = new ComposedAgent(`${acl}audit { enabled = true sink "f" { path = "${log}" } }`, '-dev');
    await one.agent.start();
    await eventually(async () => typeof (await one.read<string>(`/v1/acl/token/self?token=${SECRET}`)) === 'object');
  });
  afterAll(async () => {
    await one.stop();
    rmSync(dirname(log), { recursive: true });
  });

  it('records HTTP and gRPC requests with the accessor of their token, and never the secret', async () => {
    const { AccessorID: accessor } = await one.read<{ AccessorID: string }>(`/v1/acl/token/self?token=${SECRET}`);
    const address = `127.0.0.1:${one.agent.listening().grpc}`;
    const catalog = connectCatalog({ security: 'plain', address, token: () => SECRET });
    await catalog.listServices();
    catalog.close();
    const seen = async (): Promise<string> => readFileSync(log, 'utf8');
    const text = await eventually(async () => {
      const lines = await seen();
      return /GRPCEvent.*OperationComplete/.test(lines) && lines;
    });
    const events = text
      .trimEnd()
      .split('\n')
      .map((line) => (JSON.parse(line) as { payload: object }).payload);
    const auth = { accessor_id: accessor };
    const request = { operation: 'ListServices' };
    expect(events).toContainEqual(
      expect.objectContaining({ type: 'GRPCEvent', auth, request: expect.objectContaining(request) }),
    );
    expect(events).toContainEqual(expect.objectContaining({ type: 'HTTPEvent', auth, response: { status: '200' } }));
    expect(text).not.toContain(SECRET);
  });

  it('syncs as soon as it has a token for the services in its files', async () => {
    const syncNow = jest.fn(async () => ({ ok: true }));
    const replaced = jest.replaceProperty(one.agent['composition'], 'agent', { syncNow } as never);
    await one.put(`/v1/agent/token/config_file_service_registration?token=${SECRET}`, `{"Token": "${SECRET}"}`);
    replaced.restore();
    expect(syncNow).toHaveBeenCalledTimes(1);
  });

  it('does not serve the membership API, which knows no tokens', async () => {
    const address = `127.0.0.1:${one.agent.listening().grpc}`;
    const client = connectMembership({ security: 'plain', address });
    await expect(client.members('lan')).rejects.toThrow(/unimplemented|does not implement/i);
    client.close();
  });
});
