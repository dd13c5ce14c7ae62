import { equal } from 'node:assert';
import { accessorOf } from '../provision';
import { TOKENS } from '../settings';
import type { Drill } from './drill';

const INVENTED_NAMES = 300;

/** At every agent, DNS follows its token, and names that come and go, also amid a flood of names that do not exist. */
export const dnsNames: Drill = {
  cluster: { servers: 1, clientAgents: 1 },
  async run(cluster) {
    const { agents, clients, timeline } = cluster;
    const write = async (line: string, body?: object): Promise<void> => {
      await cluster.json(agents[0]!, line, body);
      await timeline.sleep(2_500);
    };
    const expect = async (names: readonly string[], wanted: string): Promise<void> => {
      const ask = async (name: string): Promise<void> => {
        for (const agent of agents) {
          const { code, addresses } = await clients.resolve(agent, `${name}.consul`);
          equal(
            addresses.join() || code,
            wanted,
            `${name} at ${agent.name} is ${addresses.join()} ${code}, not ${wanted}`,
          );
        }
      };
      await Promise.all(names.map(ask));
    };
    const names = ['db.service', 'DB.service.dc1', 'db.connect', 'one.rack.node', 'db.query'];
    const flood = Array.from({ length: INVENTED_NAMES }, (_, number) => `invented-${number}.service`);
    await write('POST /query', { Name: 'db', Service: { Service: 'db' } });
    for (const [round, others] of [[], flood].entries()) {
      const [Node, Address] = ['one.rack', `10.0.8.${round + 1}`];
      if (cluster.hasAcls) {
        await write(`DELETE /acl/token/${accessorOf(TOKENS.dns)}`);
        await expect(names, 'SERVFAIL');
        const ids = { SecretID: TOKENS.dns, AccessorID: accessorOf(TOKENS.dns) };
        await write('PUT /acl/token', { ...ids, TemplatedPolicies: [{ TemplateName: 'builtin/dns' }] });
      }
      await expect([...others, ...names, 'rack.node'], 'NXDOMAIN');
      await write('PUT /catalog/register', {
        Node,
        Address,
        Service: { Service: 'db', Port: 1, Connect: { Native: true } },
      });
      await expect(names, Address);
      await write('PUT /catalog/register', { Node: 'two.rack', Address, Service: { Service: 'plain' } });
      await expect(['plain.service'], Address);
      await expect(['plain.connect'], 'NXDOMAIN');
      await write('PUT /catalog/deregister', { Node });
      await expect(names, 'NXDOMAIN');
      await expect(['rack.node'], 'NOERROR');
      await write('PUT /catalog/deregister', { Node: 'two.rack' });
    }
  },
};

/** Without ACLs, agents keep their names in another way. */
export const openNames: Drill = { ...dnsNames, cluster: { ...dnsNames.cluster, hasAcls: false } };
