import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { get } from 'node:http';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { Metrics } from '../metrics/metrics';
import type { Readiness } from '../lifecycle/startable';
import { AdminServer } from './admin-server';

describe('the admin server', () => {
  const metrics = new Metrics();
  let readiness: Readiness = { ready: false, reason: 'no leader yet' };
  const server = new AdminServer({ host: '127.0.0.1', port: 0 }, { metrics, readiness: () => readiness });
  const ask = async (path: string): Promise<[number, string]> => {
    const response = await fetch(`http://127.0.0.1:${server.port}${path}`);
    return [response.status, await response.text()];
  };
  beforeAll(() => server.start());
  afterAll(() => server.stop());

  it('has separate liveness and readiness probes', async () => {
    expect(await ask('/healthz')).toEqual([200, 'ok\n']);
    expect(await ask('/readyz')).toEqual([503, 'no leader yet\n']);
    readiness = { ready: true };
    expect(await ask('/readyz')).toEqual([200, 'ready\n']);
  });

  it('listens at a Unix socket, also where a killed process has left one', async () => {
    const path = join(mkdtempSync(join(tmpdir(), 'tribune-admin-')), 'socket');
    writeFileSync(path, '');
    const local = new AdminServer({ path }, { metrics, readiness: () => readiness });
    await local.start();
    const status = await new Promise((done) => {
      get({ socketPath: path, path: '/healthz', agent: false }, (answer) => done(answer.resume().statusCode));
    });
    expect(status).toBe(200);
    await local.stop();
    rmSync(dirname(path), { recursive: true });
  });

  it('exposes the metrics of the process and nothing else', async () => {
    metrics.counter('tribune_test_total', 'A test', ['kind']).inc({ kind: 'a' });
    expect((await ask('/metrics'))[1]).toContain('tribune_test_total{kind="a"} 1');
    expect(await ask('/etc/passwd')).toEqual([404, '']);
  });
});
