import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { run } from '../src/run';
import { FakeTerminal } from './fake-terminal';

const NAMES = ['s1', 's2', 's3'];

/** Runs the command against Consul's server s1. After the transfer, `leader` leads, and s1 has this `build`. */
async function cutover(after: { readonly leader: string; readonly build: string }) {
  const requests: string[] = [];
  let now = { leader: 's1', build: '1.22.7:abc' };
  const answers = (): Readonly<Record<string, unknown>> => ({
    '/v1/agent/self': { Member: { Name: 's1', Tags: { role: 'consul', build: now.build } } },
    '/v1/agent/members': NAMES.map((id) => ({ Tags: { id, ...(id !== 's1' && { follows: 'consul' }) } })),
    '/v1/operator/autopilot/state': { Servers: Object.fromEntries(NAMES.map((id) => [id, { Healthy: true }])) },
    '/v1/operator/raft/configuration': {
      Servers: NAMES.map((id) => ({ ID: id, Node: id, Voter: true, Leader: id === now.leader })),
    },
  });
  const server = createServer(({ url }, response) => {
    const [path] = url!.split('?') as [string];
    requests.push(path);
    if (path.endsWith('/transfer-leader')) now = after;
    response.setHeader('Content-Type', 'application/json').end(JSON.stringify(answers()[path] ?? {}));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  try {
    const address = `-http-addr=127.0.0.1:${(server.address() as AddressInfo).port}`;
    const code = await run(['migrate', 'cutover', address], new FakeTerminal());
    return { code, hasLeft: requests.includes('/v1/agent/leave') };
  } finally {
    server.close().closeAllConnections();
  }
}

test("the cutover has Consul's server leave, unless that still leads", async () => {
  expect(await cutover({ leader: 's2', build: '1.22.7:abc' })).toEqual({ code: 0, hasLeft: true });
  expect(await cutover({ leader: 's1', build: '1.22.7:abc' })).toEqual({ code: 1, hasLeft: false });
});

test.each(['s1', 's2'])('a server of Tribune that has replaced it meanwhile stays, if %s leads', async (leader) => {
  expect(await cutover({ leader, build: '2.1.0:tribune' })).toEqual({ code: 0, hasLeft: false });
});
