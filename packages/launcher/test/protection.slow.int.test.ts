import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ask } from '@tribune/dns-gateway/testing';
import { connectCatalog } from '@tribune/protocol';
import { eventually, freePort } from '@tribune/testkit';
import { runAgent } from '../src/index';

const PORTS = Array.from({ length: 10 }, (_, at) => 1000 + at);

interface Row {
  readonly Service: { readonly Port: number };
  readonly Checks: readonly { readonly Status: string }[];
}

interface History {
  readonly Events: readonly { readonly Action: string }[];
}

/** Ten instances of `web` with checks of one address, which all fail when it does. */
describe('a common cause lets all checks of a service fail', () => {
  const folder = mkdtempSync(join(tmpdir(), 'protection-'));
  let isWell = true;
  let cause: Server;
  let base: string;
  let dnsPort: number;
  let grpcPort: number;
  let ended: Promise<number>;
  let silence: jest.SpyInstance;

  const put = async (path: string, body: object): Promise<void> => {
    const answer = await fetch(`${base}${path}`, { method: 'PUT', body: JSON.stringify(body) });
    expect([answer.status, await answer.text()]).toEqual([200, expect.stringMatching(/^(true)?$/)]);
  };
  const statuses = async (): Promise<string> => {
    const rows = (await (await fetch(`${base}/v1/health/service/web`)).json()) as readonly Row[];
    return [...new Set(rows.map(({ Checks }) => Checks.at(-1)?.Status))].join();
  };

  beforeAll(async () => {
    cause = createServer((_, response) => response.writeHead(isWell ? 200 : 503).end('database'));
    await new Promise<void>((listening) => cause.listen(0, '127.0.0.1', listening));
    const names = ['http', 'dns', 'grpc', 'server', 'serf_lan'];
    const ports = await Promise.all(names.map(() => freePort()));
    base = `http://127.0.0.1:${ports[0]}`;
    [dnsPort, grpcPort] = [ports[1]!, ports[2]!];
    const lines = names.map((name, at) => `${name} = ${ports[at]}`);
    writeFileSync(join(folder, 'agent.hcl'), `ports { ${lines.join(' ')} grpc_tls = -1 serf_wan = -1 }`);
    silence = jest.spyOn(process.stdout, 'write').mockReturnValue(true);
    ended = runAgent(['-dev', '-log-level=err', `-config-file=${join(folder, 'agent.hcl')}`]);
    await eventually('a leader', async () => (await (await fetch(`${base}/v1/status/leader`)).json()) !== '');
  });
  afterAll(async () => {
    await fetch(`${base}/v1/agent/leave`, { method: 'PUT' });
    await ended;
    cause.close();
    silence.mockRestore();
    rmSync(folder, { recursive: true });
  });

  /** The ports that each way of asking gives, and whether HTTP tells of the protection. */
  async function answers(): Promise<object> {
    const passing = await fetch(`${base}/v1/health/service/web?passing`);
    const query = await fetch(`${base}/v1/query/web/execute`);
    const catalog = connectCatalog({ security: 'plain', address: `127.0.0.1:${grpcPort}` });
    const sorted = (ports: readonly number[]): readonly number[] => [...ports].sort((a, b) => a - b);
    const portsIn = (rows: readonly Row[]): readonly number[] => sorted(rows.map(({ Service }) => Service.Port));
    try {
      const { value } = await catalog.instances({ service: 'web', passingOnly: true });
      const { answer } = await ask(dnsPort, { name: 'web.service.consul', type: 'SRV', tcp: true });
      return {
        http: portsIn((await passing.json()) as readonly Row[]),
        query: portsIn(((await query.json()) as { readonly Nodes: readonly Row[] }).Nodes),
        grpc: sorted(value.map(({ service }) => service.port)),
        dns: sorted(answer.map((line) => Number(line.split(' ')[5]))),
        headers: [passing, query].map(({ headers }) => headers.get('X-Tribune-Protection')),
      };
    } finally {
      catalog.close();
    }
  }
  const all = (header: string | null): object => ({
    ...{ http: PORTS, query: PORTS, grpc: PORTS, dns: PORTS, headers: [header, header] },
  });

  test('answers stay as they were, and return to normal with the checks', async () => {
    await put('/v1/config', { Kind: 'service-defaults', Name: 'web', ProtectionThreshold: 0.5 });
    await fetch(`${base}/v1/query`, { method: 'POST', body: '{"Name":"web","Service":{"Service":"web"}}' });
    const { port } = cause.address() as AddressInfo;
    const check = { HTTP: `http://127.0.0.1:${port}`, Interval: '1s', Status: 'passing' };
    for (const at of PORTS)
      await put('/v1/agent/service/register', { ID: `web-${at}`, Name: 'web', Port: at, Check: check });
    await eventually(
      'ten passing instances',
      async () => JSON.stringify(await answers()) === JSON.stringify(all(null)),
    );

    isWell = false;
    await eventually('ten critical instances', async () => (await statuses()) === 'critical');
    // DNS hears of changes by a stream of its own.
    await eventually('protection', async () => JSON.stringify(await answers()) === JSON.stringify(all('active')));
    const metrics = await (await fetch(`${base}/metrics`)).text();
    expect(metrics).toMatch(/^tribune_raft_core_protected_services 1$/m);

    isWell = true;
    await eventually('ten passing instances', async () => (await statuses()) === 'passing');
    await eventually('no protection', async () => JSON.stringify(await answers()) === JSON.stringify(all(null)));
    await eventually('the beginning and the end in the history', async () => {
      const { Events } = (await (await fetch(`${base}/v1/events?subject=service/web`)).json()) as History;
      const actions = Events.map(({ Action }) => Action).filter((action) => action.startsWith('protection'));
      return actions.join() === 'protection off,protection on';
    });
  });

  test('leases that all end at once leave their instances in the answers, until they are renewed or released', async () => {
    await put('/v1/config', { Kind: 'service-defaults', Name: 'jobs', ProtectionThreshold: 0.5 });
    const call = async (path: string, body = {}): Promise<Response> =>
      fetch(`${base}/v1/lease/${path}`, { method: 'PUT', body: JSON.stringify(body) });
    const lease = async (ID: string, TTL: string): Promise<string> => {
      const answer = await call('register', { ID, Name: 'jobs', Port: 80, TTL });
      return ((await answer.json()) as { readonly Lease: string }).Lease;
    };
    const passing = async (): Promise<string> => {
      const answer = await fetch(`${base}/v1/health/service/jobs?passing`);
      const rows = (await answer.json()) as readonly { readonly Service: { readonly ID: string } }[];
      return `${rows.map(({ Service }) => Service.ID).join()} ${answer.headers.get('X-Tribune-Protection')}`;
    };
    const [a] = await Promise.all([lease('a', '1s'), lease('b', '1s')]);
    await eventually('the end of both leases', async () => (await passing()) === 'a,b active');
    expect((await call(`renew/a?lease=${a}`)).status).toBe(404);
    const next = await lease('a', '10m');
    expect(await passing()).toBe('a null');
    expect((await call(`release/a?lease=${next}`)).status).toBe(200);
    expect(await passing()).toBe('b active');
    // The other test counts the protected services.
    await put('/v1/config', { Kind: 'service-defaults', Name: 'jobs' });
  });
});
