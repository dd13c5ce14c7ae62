import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { Metrics, silentLogger, systemClock, systemRandom } from '@tribune/platform';
import { expiredLeaseCheck, leasedNode } from '@tribune/model';
import { aCheck, aNode, aService } from '@tribune/state-store/testing';
import { eventually, LocalState } from '@tribune/testkit';
import { createHealthRunner, type HealthRunner } from '../health-runner';

const NODES = ['s1', 's2'];
const COUNT = 12;

let state: LocalState;
let target: Server;
let asked: Set<string>;
let runners: readonly HealthRunner[];

const serf = (node: string, status: string) =>
  aCheck({ node, checkId: 'serfHealth', name: 'Serf Health Status', status });

function registerServer(node: string, status: string): void {
  const service = aService({ node, id: 'consul', service: 'consul', port: 8300 });
  state.apply({ type: 'register', node: aNode({ node }), skipNodeUpdate: true, service, checks: [serf(node, status)] });
}

function registerInstance(id: string, http: string): void {
  const { port } = target.address() as AddressInfo;
  const lease = { id, ttlMs: 3_600_000 };
  state.apply({
    type: 'register',
    node: leasedNode('dc1'),
    skipNodeUpdate: true,
    service: aService({ id, service: 'web', address: '127.0.0.1', port, lease }),
    checks: [
      aCheck({
        ...{ node: 'leased', checkId: `service:${id}`, serviceId: id, status: '', type: 'http', output: '' },
        definition: { HTTP: http, Interval: '100ms' },
      }),
    ],
  });
}

beforeEach(async () => {
  asked = new Set();
  target = createServer((request, response) => {
    asked.add(request.url!);
    response.writeHead(request.url!.startsWith('/ill') ? 500 : 200).end('said');
  });
  await new Promise<void>((resolve) => void target.listen(0, '127.0.0.1', resolve));
  state = new LocalState(systemClock);
  for (const node of NODES) registerServer(node, 'passing');
  runners = NODES.map((node) => {
    const own = { id: '', node, address: '127.0.0.1', datacenter: 'dc1', taggedAddresses: {}, meta: {} };
    const ports = { clock: systemClock, random: systemRandom, logger: silentLogger, metrics: new Metrics() };
    return createHealthRunner({ node: own, leasedChecks: { isEnabled: true } }, { state, view: state.view, ...ports });
  });
  await Promise.all(runners.map((runner) => runner.start()));
  for (let i = 0; i < COUNT; i++) registerInstance(`i${i}`, `/well${i}`);
  registerInstance('ill', '/ill');
  for (let i = 0; i < COUNT; i++) await eventually(`i${i} passes`, isStatus(`i${i}`, 'passing'));
  await eventually('the reason is there', async () => checkOf('ill')?.output.includes('500'));
});
afterEach(async () => {
  await Promise.all(runners.map((runner) => runner.stop()));
  target.close();
  state.stop();
});

const checkOf = (id: string) => state.view.tables.checks.get('leased', `service:${id}`);
const isStatus = (id: string, status: string) => async (): Promise<boolean> => checkOf(id)?.status === status;

test('the servers run the checks, and write changes only', async () => {
  // Only a renewal ends it.
  const ended = { ...expiredLeaseCheck('i0'), node: 'leased', status: 'critical' };
  state.apply({ type: 'register', node: leasedNode('dc1'), skipNodeUpdate: true, checks: [aCheck(ended)] });
  const { revision } = state.view;
  asked.clear();
  await eventually('each is asked again', async () => asked.size > COUNT);
  expect(state.view.revision).toBe(revision);
  expect(state.view.tables.checks.get('leased', ended.checkId)).toMatchObject(ended);
});

test('a changed check is run as it is now, and those of a failed server by the others', async () => {
  for (let i = 0; i < COUNT; i++) registerInstance(`i${i}`, `/ill${i}`);
  for (let i = 0; i < COUNT; i++) await eventually(`i${i} is critical`, isStatus(`i${i}`, 'critical'));
  await runners[0]!.stop();
  registerServer('s1', 'critical');
  for (let i = 0; i < COUNT; i++) registerInstance(`i${i}`, `/well${i}`);
  for (let i = 0; i < COUNT; i++) await eventually(`i${i} passes again`, isStatus(`i${i}`, 'passing'));
});

test('no check is run after its instance is gone', async () => {
  state.apply({ type: 'lease-end', leases: [{ instance: 'ill', lease: 'ill' }] });
  // A request that was on its way arrives during the first round.
  for (let round = 0; round < 2; round++) {
    asked.clear();
    await eventually('the others are asked again', async () => asked.size >= COUNT);
  }
  expect(asked.has('/ill')).toBe(false);
});
