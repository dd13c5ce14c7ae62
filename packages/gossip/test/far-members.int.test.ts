import { once } from 'node:events';
import { connect, createServer, type AddressInfo, type Server } from 'node:net';
import { eventually } from '@tribune/testkit';
import type { FarConnection, FarMembers, Gossip } from '../src';
import { FAST, membersAre, startAgent, stopAgents } from './pool-of-agents';

/** Servers of two datacenters that do not reach one another at their addresses, which are the same. */
describe('a WAN pool through mesh gateways', () => {
  const servers: Server[] = [];
  const ways = new Map<string, number>();
  const agents = new Map<string, Gossip>();
  let isCut = false;

  const far = (own: string): FarMembers => ({
    isFar: (member) => !member.endsWith(own),
    connect(member, kind) {
      if (isCut) throw new Error('no gateway');
      return connect(ways.get(`${kind} ${member.replace('*.dc1', 'a.dc1')}`)!, '127.0.0.1');
    },
  });
  const start = async (name: string, datacenter: string): Promise<Gossip> => {
    const wan = {
      port: 0,
      advertiseAddress: '192.0.2.1',
      advertisePort: 8302,
      profile: 'wan',
      overrides: FAST,
    } as const;
    const tags = { role: 'consul', dc: datacenter, id: name };
    const agent = await startAgent(name, { datacenter, wan, tags }, { far: far(datacenter) });
    agents.set(name, agent);
    for (const kind of ['packets', 'stream'] satisfies FarConnection[]) {
      const server = createServer((socket) => agent.accept(socket, kind)).listen(0, '127.0.0.1');
      await once(server, 'listening');
      servers.push(server);
      ways.set(`${kind} ${name}.${datacenter}`, (server.address() as AddressInfo).port);
    }
    return agent;
  };
  afterEach(async () => {
    await stopAgents();
    for (const server of servers.splice(0)) server.close();
  });

  it('finds members by their names, detects that the way is cut, and that it is back', async () => {
    const [a, b] = [await start('a', 'dc1'), await start('b', 'dc2')];
    expect(await b.join('wan', ['*.dc1/192.0.2.2'])).toEqual({ joined: 1, errors: [] });
    const alive = { 'a.dc1': 'alive', 'b.dc2': 'alive' };
    await Promise.all([a, b].map((agent) => membersAre(agent, alive, 'wan')));
    isCut = true;
    await eventually(async () => (await a.members('wan')).some(({ status }) => status === 'failed'));
    isCut = false;
    await Promise.all([a, b].map((agent) => membersAre(agent, alive, 'wan')));
  });
});
