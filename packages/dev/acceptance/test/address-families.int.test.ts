import { networkInterfaces } from 'node:os';
import { AgentProcess, skipUnless } from '@tribune/testkit';

const hasIpv6 = Object.values(networkInterfaces()).some((list) => list?.some(({ address }) => address === '::1'));
const ONLY_IPV6 = { bind_addr: '::1' };
const wildcard = (advertise_addr: string) => ({ bind_addr: '0.0.0.0', advertise_addr });

const agents: AgentProcess[] = [];
afterEach(() => Promise.all(agents.splice(0).map((agent) => agent.dispose())));

skipUnless(hasIpv6, 'IPv6').test.each([
  ['only IPv6', [ONLY_IPV6, ONLY_IPV6, ONLY_IPV6], ['::1', '::1', '::1']],
  ['both families', [wildcard('::1'), wildcard('127.0.0.1'), wildcard('127.0.0.1')], ['::1', '127.0.0.1', '127.0.0.1']],
])('two servers and a client agent with %s form a cluster', async (_, places, addresses) => {
  for (const [at, place] of places.entries()) {
    const role = at < 2 ? { server: true, bootstrap_expect: 2 } : {};
    const join = { retry_join: agents.slice(0, 1).map(({ ports }) => `[::1]:${ports.serf_lan}`), retry_interval: '1s' };
    agents.push((await AgentProcess.create(`n${at}`, { ...role, ...place, ...join })).start());
  }
  const { http } = await agents[2]!.ready();
  expect(await http.send('PUT', '/v1/kv/a', '1')).toMatchObject({ status: 200 });
  const nodes = await http.until<{ Address: string }[]>('/v1/catalog/nodes', ({ length }) => length === 3);
  expect(nodes.map(({ Address }) => Address)).toEqual(addresses);
  expect(await http.json('/v1/status/peers')).toContain(`[::1]:${agents[0]!.ports.server}`);
});
