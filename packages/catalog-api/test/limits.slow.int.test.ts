import net from 'node:net';
import http from 'node:http';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { eventually } from '@tribune/testkit';
import { catalogApiDefaults } from '../src/index';
import { startHarness, type Harness } from './harness/agent-harness';
import { asking, jsonOf, textOf } from './harness/ask';

async function withHarness(
  overrides: Parameters<typeof startHarness>[0],
  run: (harness: Harness) => Promise<void>,
): Promise<void> {
  const harness = await startHarness(overrides);
  try {
    await run(harness);
  } finally {
    await harness.stop();
  }
}

/** Sends `head`, then chunks for as long as the other side takes them; gives what came back and how much went out. */
function flood(
  port: number,
  head: string,
  chunkBytes: number,
  chunks: number,
): Promise<{ answer: string; sent: number }> {
  const chunk = `${chunkBytes.toString(16)}\r\n${'x'.repeat(chunkBytes)}\r\n`;
  return new Promise((resolve) => {
    let answer = '';
    let sent = 0;
    const socket = net.connect(port, '127.0.0.1');
    const push = (): void => {
      while (sent < chunks && !socket.destroyed) {
        sent++;
        if (!socket.write(chunk)) return void socket.once('drain', push);
      }
    };
    socket.on('data', (data) => (answer += data.toString()));
    socket.on('error', () => undefined);
    socket.on('close', () => resolve({ answer, sent }));
    socket.write(head);
    push();
  });
}

test('a chunked body over the limit is answered 413 while it is still coming', async () => {
  await withHarness({}, async ({ api }) => {
    const head = 'PUT /v1/kv/big HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n\r\n';
    const { answer, sent } = await flood(api.port, head, 60_000, 10_000);
    expect(answer).toMatch(/^HTTP\/1\.1 413 Request Entity Too Large\r\n/);
    expect(answer).toContain('too large, max size: 524288 bytes');
    // 600 MB were on their way; a few megabytes were read.
    expect(sent).toBeLessThan(1_000);
  });
});

test.each(['PUT /v1/kv/big', 'PUT /v1/session/destroy/zz'])(
  '%s: a client that writes far more than is read, and reads late, still gets its answer',
  async (line) => {
    await withHarness({}, async ({ api }) => {
      const socket = net.connect({ port: api.port, host: '127.0.0.1', allowHalfOpen: true });
      socket.on('error', () => undefined);
      socket.write(`${line} HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n\r\n`);
      for (let i = 0; i < 500; i++) socket.write(`ffff\r\n${'x'.repeat(0xffff)}\r\n`);
      socket.pause();
      await new Promise((resolve) => setTimeout(resolve, 200));
      let answer = '';
      socket.on('data', (data) => (answer += data.toString())).resume();
      const closed = new Promise((resolve) => socket.once('close', resolve));
      await eventually('an answer', async () => answer !== '' || socket.closed);
      expect(answer).toMatch(/^HTTP\/1\.1 (413|200) /);
      // The server closes the connection.
      await closed;
    });
  },
);

test('an unread body is not buffered', async () => {
  await withHarness({}, async ({ api }) => {
    const head = 'PUT /v1/session/destroy/zz HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n\r\n';
    const before = process.memoryUsage().external;
    const { answer, sent } = await flood(api.port, head, 60_000, 10_000);
    expect(answer).toMatch(/^HTTP\/1\.1 200 /);
    expect(sent).toBeLessThan(1_000);
    expect(process.memoryUsage().external - before).toBeLessThan(64 * 1_048_576);
  });
});

test('a Content-Length over the limit is refused at once', async () => {
  await withHarness({}, async ({ api }) => {
    const head = 'PUT /v1/kv/big HTTP/1.1\r\nHost: x\r\nContent-Length: 400000000\r\nExpect: 100-continue\r\n\r\n';
    const { answer } = await flood(api.port, head, 1, 0);
    expect(answer).toMatch(/^HTTP\/1\.1 413 Request Entity Too Large\r\n/);
    expect(answer).toContain('Request body(400000000 bytes) too large');
  });
});

test('a transaction value over the limit is refused', async () => {
  const limits = { ...catalogApiDefaults.limits, kvMaxValueSize: 100, txnMaxReqLen: 10_000 };
  await withHarness({ limits }, async (harness) => {
    const value = Buffer.alloc(101).toString('base64');
    const answer = await asking(harness)('PUT /v1/txn', [{ KV: { Verb: 'set', Key: 'k', Value: value } }]);
    expect([answer.status, textOf(answer)]).toEqual([413, 'Value for key "k" is too large (101 > 100 bytes)']);
  });
});

test('connections above the limit per client get 429 until others are closed', async () => {
  const limits = { ...catalogApiDefaults.limits, httpMaxConnsPerClient: 3 };
  await withHarness({ limits }, async (harness) => {
    const { port } = harness.api;
    const heartbeat = (socket: net.Socket): Promise<string> =>
      new Promise((resolve) =>
        socket.once('data', (data) => resolve(data.toString())).write('GET /v1/heartbeat HTTP/1.1\r\nHost: a\r\n\r\n'),
      );
    const open = [await connected(port)];
    // A heartbeat keeps its connection only while the client uses at most half of its limit.
    expect(await heartbeat(open[0])).toMatch(/X-Tribune-Room: used=1, spare=0\r.*Connection: keep-alive/s);
    const second = await connected(port);
    expect((await heartbeat(second)).match(/.*Connection: .*/g)).toEqual(['Connection: close']);
    await eventually('its end', () => second.destroyed);
    await counted(harness, 'tribune_catalog_api_connections 1\n');
    open.push(await connected(port), await connected(port));
    const refused = await new Promise<string>((resolve) => {
      let text = '';
      const socket = net.connect(port, '127.0.0.1');
      socket.on('data', (data) => (text += data.toString()));
      socket.on('close', () => resolve(text));
    });
    expect(refused).toMatch(/^HTTP\/1\.1 429 /);
    expect(await harness.metrics.expose()).toContain('tribune_catalog_api_connections_refused_total 1\n');
    await Promise.all(open.map((socket) => new Promise((resolve) => socket.once('close', resolve).destroy())));
    await eventually('an answer', async () => (await asking(harness)('GET /v1/status/leader')).status === 200);
  });
});

const counted = (harness: Harness, line: string): Promise<true> =>
  eventually(line, async () => (await harness.metrics.expose()).includes(line));

const connected = (port: number): Promise<net.Socket> =>
  new Promise((resolve) => {
    const socket = net.connect(port, '127.0.0.1', () => resolve(socket));
  });

test('blocking queries above the limit get 429 with Retry-After', async () => {
  const limits = { ...catalogApiDefaults.limits, blockingQueriesMax: 2 };
  await withHarness({ limits }, async (harness) => {
    const ask = asking(harness);
    await ask('PUT /v1/kv/a', 'x');
    const index = (await ask('GET /v1/kv/a')).headers['x-consul-index'];
    const parked = [1, 2].map(() => ask(`GET /v1/kv/a?index=${index}&wait=30s`));
    await counted(harness, 'tribune_catalog_api_blocking_queries 2');
    const third = await ask(`GET /v1/kv/a?index=${index}&wait=30s`);
    expect([third.status, third.headers['retry-after']]).toEqual([429, '1']);
    await ask('PUT /v1/kv/a', 'y');
    await Promise.all(parked);
  });
});

test('a disconnected client no longer counts', async () => {
  await withHarness({}, async (harness) => {
    const ask = asking(harness);
    await ask('PUT /v1/kv/a', 'x');
    const index = (await ask('GET /v1/kv/a')).headers['x-consul-index'];
    const request = http.get({ port: harness.api.port, path: `/v1/kv/a?index=${index}&wait=5m`, agent: false });
    request.on('error', () => undefined);
    await counted(harness, 'tribune_catalog_api_blocking_queries 1');
    request.destroy();
    await counted(harness, 'tribune_catalog_api_blocking_queries 0');
  });
});

test('a slow sender does not delay others', async () => {
  await withHarness({}, async (harness) => {
    const socket = await connected(harness.api.port);
    socket.write('PUT /v1/kv/slow HTTP/1.1\r\nHost: x\r\nContent-Length: 5\r\n\r\nab');
    for (let i = 0; i < 20; i++) expect((await asking(harness)('GET /v1/status/leader')).status).toBe(200);
    const answered = new Promise<string>((resolve) => socket.once('data', (data) => resolve(data.toString())));
    socket.write('cde');
    expect(await answered).toMatch(/^HTTP\/1\.1 200 /);
    socket.destroy();
    expect(textOf(await asking(harness)('GET /v1/kv/slow?raw'))).toBe('abcde');
  });
});

test('a client that does not read is disconnected and does not delay others', async () => {
  const limits = { ...catalogApiDefaults.limits, stalledReaderMs: 200 };
  await withHarness({ limits }, async (harness) => {
    const ask = asking(harness);
    for (let i = 0; i < 40; i++) await ask(`PUT /v1/kv/large/${i}`, Buffer.alloc(500_000, 97));
    const socket = await connected(harness.api.port);
    socket.pause();
    socket.write('GET /v1/kv/large/?recurse HTTP/1.1\r\nHost: x\r\n\r\n');
    const cutOff = new Promise((resolve) => socket.once('close', resolve));
    socket.on('error', () => undefined);
    expect((await ask('GET /v1/status/leader')).status).toBe(200);
    // The end of the connection is only seen by a client that reads.
    await counted(harness, 'route="/v1/kv/",method="GET",status="200"} 1');
    await counted(harness, 'tribune_catalog_api_connections 0');
    let taken = 0;
    socket.on('data', (data) => (taken += data.length));
    socket.resume();
    await cutOff;
    expect(taken).toBeLessThan(20_000_000);
  });
});

test('an incomplete body leaks nothing', async () => {
  await withHarness({}, async (harness) => {
    const socket = await connected(harness.api.port);
    socket.write('PUT /v1/kv/half HTTP/1.1\r\nHost: x\r\nContent-Length: 5\r\n\r\nab');
    await new Promise((resolve) => socket.once('close', resolve).destroy());
    expect((await asking(harness)('GET /v1/kv/half')).status).toBe(404);
  });
});

test('the API is served on a Unix socket too', async () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'catalog-api-'));
  const socketPath = path.join(folder, 'http.sock');
  try {
    await withHarness({ http: [{ path: socketPath }] }, async () => {
      const status = await new Promise((resolve) =>
        http.get({ socketPath, path: '/v1/status/leader' }, (response) => resolve(response.statusCode)),
      );
      expect(status).toBe(200);
    });
  } finally {
    rmSync(folder, { recursive: true });
  }
});

test('blocked endpoints answer 403, configured headers are on every answer', async () => {
  await withHarness(
    { blockEndpoints: ['/v1/kv'], responseHeaders: { 'Access-Control-Allow-Origin': '*' } },
    async (harness) => {
      const blocked = await asking(harness)('GET /v1/kv/a');
      expect([blocked.status, textOf(blocked), blocked.headers['access-control-allow-origin']]).toEqual([
        403,
        'Endpoint is blocked by agent configuration',
        '*',
      ]);
    },
  );
});

test('requests that write come from the allowed networks only', async () => {
  await withHarness({ allowWriteFrom: ['10.0.0.0/8'] }, async (harness) => {
    const ask = asking(harness);
    const refused = await ask('PUT /v1/kv/a');
    expect([refused.status, textOf(refused)]).toEqual([403, 'Access is restricted']);
    expect((await ask('GET /v1/status/leader')).status).toBe(200);
  });
  await withHarness({ allowWriteFrom: ['127.0.0.0/8'] }, async (harness) =>
    expect((await asking(harness)('PUT /v1/kv/a')).status).toBe(200),
  );
});

test('requests of a client agent to the servers have a limit', async () => {
  await withHarness(
    { server: false, limits: { ...catalogApiDefaults.limits, rpcRate: { perSecond: 0, burst: 2 } } },
    async (harness) => {
      const ask = asking(harness);
      for (const path of ['PUT /v1/kv/a', 'GET /v1/kv/a']) expect((await ask(path)).status).toBe(200);
      for (const path of ['PUT /v1/kv/a', 'GET /v1/kv/b']) {
        const refused = await ask(path);
        expect([refused.status, textOf(refused)]).toEqual([429, 'RPC rate limit exceeded']);
      }
      expect((await ask('GET /v1/kv/a?stale')).status).toBe(200);
    },
  );
});

test('profiles are served with enable_debug only', async () => {
  await withHarness({}, async (harness) =>
    expect((await asking(harness)('GET /debug/pprof/goroutine')).status).toBe(404),
  );
  await withHarness({ enableDebug: true }, async (harness) => {
    const ask = asking(harness);
    for (const name of ['goroutine', 'heap', 'profile?seconds=1', 'trace?seconds=1', 'cmdline'])
      expect([name, (await ask(`GET /debug/pprof/${name}`)).status]).toEqual([name, 200]);
    expect((await ask('GET /debug/pprof/nope')).status).toBe(404);
    const heaps = await Promise.all([ask('GET /debug/pprof/heap'), ask('GET /debug/pprof/heap')]);
    expect(heaps.map(({ status }) => status)).toEqual([200, 200]);
  });
});

test('idle connections are not closed', async () => {
  await withHarness({}, async ({ api }) => {
    const agent = new http.Agent({ keepAlive: true });
    const response = await new Promise<http.IncomingMessage>((resolve, reject) =>
      http.get({ port: api.port, path: '/v1/status/leader', agent }, resolve).on('error', reject),
    );
    response.resume();
    // Node announces after how long it would close.
    expect(response.headers).toMatchObject({ connection: 'keep-alive' });
    expect(response.headers['keep-alive']).toBeUndefined();
    agent.destroy();
  });
});

describe('costly queries', () => {
  const CANCELLED = 'The query took too long and was cancelled. Ask for fewer rows, or use a simpler filter.';
  const costly = encodeURIComponent('Output matches "(x|xx|xxx){0,300}[yz]"');
  const checks = Array.from({ length: 50 }, (_, i) => ({
    CheckID: `c${i}`,
    Name: 'c',
    Status: 'passing',
    Output: 'x'.repeat(2_000),
  }));

  test('time out without delaying other requests', async () => {
    const limits = { ...catalogApiDefaults.limits, queryTimeMs: 500 };
    await withHarness({ limits }, async (harness) => {
      const ask = asking(harness);
      await ask('PUT /v1/catalog/register', { Node: 'many', Address: '10.0.0.1', Checks: checks });
      let isOver = false;
      const answers = Promise.all([1, 2, 3].map((i) => ask(`GET /v1/health/state/any?filter=${costly}&nr=${i}`)));
      void answers.finally(() => (isOver = true));
      let others = 0;
      for (; !isOver; others++) expect((await ask('GET /v1/status/leader')).status).toBe(200);
      for (const answer of await answers) expect([answer.status, textOf(answer)]).toEqual([503, CANCELLED]);
      expect(others).toBeGreaterThan(3);
    });
  });

  test('responses have a size limit', async () => {
    const limits = { ...catalogApiDefaults.limits, replyBytesMax: 1_000_000 };
    await withHarness({ limits }, async (harness) => {
      const ask = asking(harness);
      for (let i = 0; i < 8; i++) await ask(`PUT /v1/kv/large/${i}`, Buffer.alloc(100_000));
      expect((await ask('GET /v1/kv/large/?recurse')).status).toBe(413);
      expect((await ask('GET /v1/kv/large/1?recurse')).status).toBe(200);
      const trees = Array.from({ length: 3 }, () => ({ KV: { Verb: 'get-tree', Key: 'large/' } }));
      expect((await ask('PUT /v1/txn', trees)).status).toBe(413);
    });
  });
});

test('the costliest client and route come first in the top list', async () => {
  await withHarness({}, async (harness) => {
    const ask = asking(harness);
    for (let i = 0; i < 4; i++) await ask('PUT /v1/kv/large', 'x'.repeat(400_000));
    const top = jsonOf<{ Clients: object[] }>(await ask('GET /v1/operator/top?local'));
    expect(top.Clients[0]).toMatchObject({
      Client: expect.stringMatching(/^agent /) as string,
      Route: 'PUT /v1/kv/',
      Share: expect.closeTo(1, 1) as number,
    });
  });
});
