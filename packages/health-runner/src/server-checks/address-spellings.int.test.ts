/** The rows go straight into the state, as those of a proposal at the RPC port do. No handler has seen them. */
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { createServer, type AddressInfo } from 'node:net';
import { leasedNode, type JsonObject } from '@tribune/model';
import { joinHostPort, type AddressRules } from '@tribune/platform';
import { addressSpellings } from '@tribune/platform/testing';
import { aCheck, aNode, aService } from '@tribune/state-store/testing';
import { eventually } from '@tribune/testkit';
import { NODE, RunnerFixture } from '../testing/runner-fixture';
import { isRefusal } from './refusal';

const MOCK = '127.0.0.1';
const HOSTS = [...addressSpellings(MOCK), 'localhost', 'LOCALHOST'];
const KINDS = ['HTTP', 'TCP', 'UDP', 'GRPC', 'H2PING'];

let server: RunnerFixture;
let contacts: number;
let ports: { tcp: number; udp: number };
let closeMocks: () => void;

beforeEach(async () => {
  contacts = 0;
  const tcp = createServer((socket) => (contacts++, socket.destroy()));
  const udp = createSocket('udp4', (_message, from) => (contacts++, udp.send('pong', from.port, from.address)));
  await Promise.all([once(tcp.listen(0, MOCK), 'listening'), once(udp.bind(0, MOCK), 'listening')]);
  ports = { tcp: (tcp.address() as AddressInfo).port, udp: udp.address().port };
  closeMocks = () => void [tcp.close(), udp.close()];
});
afterEach(async () => {
  await server.stop();
  closeMocks();
});

async function start(address: string, networks: Partial<AddressRules>): Promise<void> {
  server = await new RunnerFixture({
    node: { ...NODE, address },
    leasedChecks: { isEnabled: true },
    externalChecks: { nodeMeta: {} },
    checkNetworks: { allowedNetworks: [], deniedNetworks: [], ...networks },
  }).start();
  const service = aService({ node: 'n1', id: 'consul', service: 'consul', meta: { ext_checks: 'true' } });
  const checks = [aCheck({ node: 'n1', checkId: 'serfHealth', status: 'passing' })];
  server.state.apply({ type: 'register', node: aNode({ node: 'n1' }), skipNodeUpdate: true, service, checks });
}

/** Gives each host a leased instance and an external node with a check of this kind. Returns the outputs of their first runs. */
async function outputsOf(kind: string, hosts: readonly string[]): Promise<string[]> {
  const port = kind === 'UDP' ? ports.udp : ports.tcp;
  const rows = hosts.flatMap((address, at) => {
    const id = `${kind}-${at}`;
    const target = `${kind === 'HTTP' ? 'http://' : ''}${joinHostPort(address, port)}`;
    const definition: JsonObject = { [kind]: target, Interval: '1m', Timeout: '1m' };
    const external = aNode({ node: id, meta: { 'external-node': 'true' } });
    return [leasedNode('dc1'), external].map((node) => {
      const lease = node === external ? {} : { lease: { id, ttlMs: 86_400_000 } };
      const service = aService({ node: node.node, id, service: 'web', address, port, ...lease });
      const check = aCheck({ node: node.node, checkId: id, serviceId: id, status: 'critical', output: '', definition });
      server.state.apply({ type: 'register', node, skipNodeUpdate: true, service, checks: [check] });
      return check;
    });
  });
  const outputs = () => rows.map(({ node, checkId }) => server.state.view.tables.checks.get(node, checkId).output);
  // The probes take real time, so the clock must not reach their deadline meanwhile.
  await server.clock.elapse(5_100);
  await eventually('every check has a result', async () => {
    await server.clock.elapse(10);
    return !outputs().includes('');
  });
  return outputs();
}

describe.each(KINDS)('a %s check', (kind) => {
  test.each<[string, string, Partial<AddressRules>]>([
    ['by default', NODE.address, {}],
    ['of a server at another loopback address', '127.0.0.2', {}],
    ['in a denied network', MOCK, { allowedNetworks: ['127.0.0.0/8'], deniedNetworks: [`${MOCK}/32`] }],
    ['outside of the allowed networks', MOCK, { allowedNetworks: ['127.0.0.2/32'] }],
  ])('reaches no spelling of an address %s, and says so', async (_title, address, networks) => {
    await start(address, networks);
    expect((await outputsOf(kind, HOSTS)).filter((output) => !isRefusal(output))).toEqual([]);
    expect(contacts).toBe(0);
  });

  test('reaches an address that the operator has allowed', async () => {
    await start(NODE.address, { allowedNetworks: [`${MOCK}/32`] });
    expect((await outputsOf(kind, [MOCK, '::ffff:7f00:1'])).filter(isRefusal)).toEqual([]);
    await eventually('the mock is reached', () => contacts >= 4);
  });

  test("reaches its agent's loopback address only for a leased instance", async () => {
    await start(MOCK, {});
    expect((await outputsOf(kind, [MOCK, '::ffff:7f00:1', '127.1'])).map(isRefusal)).toEqual([
      false,
      ...Array(5).fill(true),
    ]);
  });
});
