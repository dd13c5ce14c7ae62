import { readFileSync } from 'node:fs';
import { Resolver } from 'node:dns/promises';
import { connect, type Socket } from 'node:net';
import { AgentProcess, eventually, onLinux } from '@tribune/testkit';
import { Workload } from '../src/workload/workload';

const CONNECTIONS_MAX = 60;
/** Counts reach the other instances asynchronously, so the limit can be exceeded by the connections that are not reported yet. */
const UNREPORTED_MAX = 6;

/** Three instances of the HTTP API and two of DNS, each pair of them behind the same port. */
describe('an agent with several instances of its front ends', () => {
  let agent: AgentProcess;

  beforeAll(async () => {
    const pieces = { 'catalog-api': { instances: 3 }, 'dns-gateway': { instances: 2 } };
    const limits = { http_max_conns_per_client: CONNECTIONS_MAX };
    const kv_replication = [{ source: 'dc2', prefix: 'shared/' }];
    agent = await AgentProcess.create('several', { server: true, bootstrap: true, pieces, limits, kv_replication });
    await agent.start().ready();
    // The API responds as soon as one instance listens, but the tests need all of them.
    await agent.process.prints(/agent running/);
    await eventually('all instances have logged their start', async () => starts() > 3);
    await agent.registered();
  });
  afterAll(() => agent.dispose());

  const instancesOf = (piece: string): readonly number[] => childrenOf(agent.process.pid, piece);
  const starts = (): number => agent.process.output.split('catalog-api is ready').length;

  it('replicates in one of the instances', async () => {
    const status = async () => JSON.parse((await agent.http.send('GET', '/v1/internal/replication')).text);
    await eventually('an attempt to reach the source', async () => (await status()).length > 0);
    expect(await status()).toMatchObject([{ Type: 'kv', LastSuccess: null }]);
  });

  onLinux('/proc').test('is linearizable, also while an instance is killed and replaced', async () => {
    const workload = await new Workload([agent, agent]).start();
    const progress = async (): Promise<void> => {
      const before = workload.writes;
      await eventually('writes go on', async () => workload.writes >= before + 10);
    };
    await progress();
    const before = instancesOf('catalog-api');
    expect(before).toHaveLength(3);
    const startsBefore = starts();
    process.kill(before[0]!, 'SIGKILL');
    await progress();
    await eventually('a new instance', async () => {
      const now = instancesOf('catalog-api');
      return now.length === 3 && !now.includes(before[0]!) && starts() > startsBefore;
    });
    await progress();
    await workload.stop();
    expect(await workload.judge()).toBe('linearizable');
    expect(await workload.missing(agent.http)).toEqual([]);
    workload.close();
  });

  describe('the connection limit', () => {
    const open = new Set<Socket>();

    /** Opens a connection, keeps it if it is admitted, and returns the response. */
    const ask = async (): Promise<string> => {
      const socket = connect(agent.ports.http, '127.0.0.1');
      socket.on('close', () => open.delete(socket));
      const response = await responseOn(socket);
      if (response.startsWith('HTTP/1.1 200')) open.add(socket);
      else socket.destroy();
      return response;
    };
    const isAdmitted = async (): Promise<boolean> => (await ask()).startsWith('HTTP/1.1 200');

    beforeEach(async () => {
      agent.http.close();
      await eventually('no other connection', async () => (await connectionsOf(agent)) === 1);
    });
    afterEach(() => open.forEach((socket) => socket.destroy()));

    it('holds for all instances together, as do the metrics', async () => {
      for (let count = 0; count < CONNECTIONS_MAX + UNREPORTED_MAX; count++) await ask();
      expect(open.size).toBeGreaterThanOrEqual(CONNECTIONS_MAX);
      expect(await ask()).toMatch(/^HTTP\/1.1 429/);
      for (const socket of [...open].slice(CONNECTIONS_MAX - 10)) socket.destroy();
      await eventually('the metric', async () => (await connectionsOf(agent)) === CONNECTIONS_MAX - 10 + 1);
    });

    onLinux('/proc').test('holds for a restarted instance, which learns of the connections of the others', async () => {
      while (await isAdmitted());
      const before = starts();
      process.kill(instancesOf('catalog-api')[0]!, 'SIGKILL');
      await eventually('the connections of the killed instance end', async () => open.size < CONNECTIONS_MAX);
      await eventually('the limit is reached again', async () => {
        while (open.size < CONNECTIONS_MAX) if (!(await isAdmitted())) return false;
        return true;
      });
      await eventually('a new instance', async () => starts() > before);
      for (let count = 0; count < CONNECTIONS_MAX; count++) await ask();
      expect(open.size).toBeLessThanOrEqual(CONNECTIONS_MAX + UNREPORTED_MAX);
    });
  });

  onLinux('/proc').test('closes a connection that was in transit to a killed instance', async () => {
    const [victim] = instancesOf('catalog-api');
    const before = starts();
    process.kill(victim!, 'SIGSTOP');
    const sockets = Array.from({ length: 6 }, () => connect(agent.ports.http, '127.0.0.1'));
    const responses: string[] = [];
    for (const socket of sockets) void responseOn(socket).then((response) => responses.push(response));
    try {
      await eventually('the other instances respond', async () => responses.length >= sockets.length - 1);
      process.kill(victim!, 'SIGKILL');
      await eventually('no client waits', async () => responses.length === sockets.length);
      expect(responses.filter((response) => response === '').length).toBeLessThanOrEqual(1);
      await eventually('a new instance', async () => starts() > before);
    } finally {
      for (const socket of sockets) socket.destroy();
    }
  });

  it('shows the log of all together', async () => {
    const abort = new AbortController();
    const { body } = await fetch(`http://127.0.0.1:${agent.ports.http}/v1/agent/monitor`, { signal: abort.signal });
    let lines = '';
    const read = (async () => {
      for await (const bytes of body!) lines += Buffer.from(bytes).toString();
    })().catch(() => undefined);
    // Only the first process says so.
    await eventually('a line of another process', async () => {
      agent.process.signal('SIGHUP');
      return lines.includes('reloading configuration');
    });
    abort.abort();
    await read;
  });

  onLinux('/proc').test('answers DNS while an instance is replaced', async () => {
    await agent.http.put('/v1/agent/service/register', { Name: 'web', Port: 8080 });
    const ask = (): Promise<unknown> => {
      // Each has a port of its own, by which the system chooses the instance.
      const resolver = new Resolver({ timeout: 1_000, tries: 10 });
      resolver.setServers([`127.0.0.1:${agent.ports.dns}`]);
      return resolver.resolveSrv('web.service.consul');
    };
    await eventually('an answer', ask);
    const [killed] = instancesOf('dns-gateway');
    process.kill(killed!, 'SIGKILL');
    const answers = await Promise.all(Array.from({ length: 20 }, ask));
    expect(answers).toEqual(answers.map(() => [expect.objectContaining({ port: 8080 })]));
    await eventually('a new instance', async () => instancesOf('dns-gateway').length === 2);
  });

  it('has one rate of requests to servers for all instances of a client agent', async () => {
    const client = await AgentProcess.create('limited', {
      retry_join: [`127.0.0.1:${agent.ports.serf_lan}`],
      pieces: { 'catalog-api': { instances: 2 } },
      limits: { rpc_rate: 0, rpc_max_burst: 6 },
    });
    const write = async (): Promise<number> => (await client.http.send('PUT', '/v1/kv/limited', 'x')).status;
    /** A reload gives a full burst. */
    const refill = () => client.http.put('/v1/agent/reload');
    try {
      await client.start().process.prints(/agent running/);
      await eventually('a server answers', async () => {
        await refill();
        return (await client.http.send('GET', '/v1/kv/limited')).status === 404;
      });
      await refill();
      const ofOneConnection: number[] = [];
      for (let count = 0; count < 7; count++) ofOneConnection.push(await write());
      expect(ofOneConnection).toEqual([200, 200, 200, 200, 200, 200, 429]);
      // Connections go to the instances in turn.
      expect(await Promise.all([write(), write(), write(), write()])).toEqual([429, 429, 429, 429]);
    } finally {
      await client.dispose();
    }
  });
});

/** Sends a request, and returns the first bytes of the response, or nothing if the connection ends first. */
function responseOn(socket: Socket): Promise<string> {
  socket.write('GET /v1/status/leader HTTP/1.1\r\nHost: localhost\r\n\r\n');
  return new Promise((resolve) => {
    socket.on('error', () => undefined);
    socket.once('data', (bytes) => resolve(String(bytes))).once('close', () => resolve(''));
  });
}

/** Open HTTP connections to all instances, with the one that asks. */
async function connectionsOf({ ports }: AgentProcess): Promise<number> {
  const answer = await fetch(`http://127.0.0.1:${ports.http}/metrics`, { headers: { connection: 'close' } });
  return Number(/^tribune_catalog_api_connections (\d+)$/m.exec(await answer.text())?.[1]);
}

/** Processes of a piece, found as an operator would find them. */
function childrenOf(parent: number, piece: string): readonly number[] {
  const children = readFileSync(`/proc/${parent}/task/${parent}/children`, 'utf8').trim().split(/\s+/).map(Number);
  return children.filter((pid) => commandOf(pid).includes(`piece.js\0${piece}`));
}

/** Empty for a process that ended since its parent was asked. */
function commandOf(pid: number): string {
  try {
    return readFileSync(`/proc/${pid}/cmdline`, 'utf8');
  } catch {
    return '';
  }
}
