import { createSocket } from 'node:dgram';
import { Resolver } from 'node:dns/promises';
import { once } from 'node:events';
import { connect } from 'node:net';
import { networkInterfaces } from 'node:os';
import { joinHostPort } from '@tribune/platform';
import { eventually } from '@tribune/testkit';
import { ComposedAgent } from '../src/testing/composed-agent';

const hasIpv6 = Object.values(networkInterfaces()).some((list) => list?.some(({ address }) => address === '::1'));
const HOSTS = hasIpv6 ? ['127.0.0.1', '::1'] : ['127.0.0.1'];

let own: ComposedAgent;
beforeAll(async () => {
  own = new ComposedAgent('node_name = "both" client_addr = "0.0.0.0"', '-dev');
  await own.agent.start();
  await eventually(async () => {
    const nodes = await own.read<unknown[]>('/v1/catalog/nodes');
    return Array.isArray(nodes) && nodes.length > 0;
  });
});
afterAll(() => own.stop());

describe.each(HOSTS)('an agent at 0.0.0.0, asked at %s,', (host) => {
  it.each(['http', 'grpc', 'dns', 'serverRpc', 'serfLan'] as const)('accepts TCP connections for %s', async (name) => {
    const socket = connect(own.agent.listening()[name]!, host);
    await once(socket, 'connect');
    socket.destroy();
  });

  it('answers DNS queries over UDP', async () => {
    const resolver = new Resolver();
    resolver.setServers([joinHostPort(host, own.agent.listening().dns)]);
    expect(await resolver.resolve4('both.node.consul')).toEqual(['127.0.0.1']);
  });

  it('has the UDP port of gossip', async () => {
    const socket = createSocket(host === '::1' ? 'udp6' : 'udp4');
    const bound = once(socket.bind(own.agent.listening().serfLan, host), 'listening');
    await expect(bound.finally(() => socket.close())).rejects.toMatchObject({ code: 'EADDRINUSE' });
  });
});

test('connect.address_family gives the mesh of an IPv4 node the addresses of IPv6', async () => {
  const service = 'service { name = "web" port = 80 connect { sidecar_service {} } }';
  const agent = new ComposedAgent(`connect { address_family = "ipv6" } ${service}`, '-dev');
  try {
    await agent.agent.start();
    const [proxy] = await eventually(async () => {
      const answer = await agent.read<{ ServiceTaggedAddresses?: Record<string, object> }[]>(
        '/v1/catalog/service/web-sidecar-proxy',
      );
      const [first] = answer;
      return JSON.stringify(first?.ServiceTaggedAddresses ?? '').includes('2000::') && answer;
    });
    expect(proxy).toMatchObject({
      Address: '127.0.0.1',
      NodeMeta: { 'consul-mesh-family': 'ipv6' },
      ServiceProxy: { LocalServiceAddress: '::1' },
    });
    expect(await agent.read('/v1/agent/self')).toMatchObject({ Config: { BindAddr: '::' } });
  } finally {
    await agent.stop();
  }
});
