import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Tenant } from '../fixture/tenants';
import type { World } from '../fixture/world';

/** The servers may reach nothing but the listener of this test. */
export const EXTERNAL_CHECKS = { external_checks: { enabled: true, allowed_networks: ['127.0.0.1/32'] } };

/** Registers an external node at each agent and in each tenant, and waits until all agents show the results of the servers. */
export async function checkExternalNodes({ cluster }: World, tenants: readonly Tenant[]): Promise<void> {
  const target = createServer((_request, response) => response.writeHead(401).end('locked'));
  await once(target.listen(0, '127.0.0.1'), 'listening');
  const HTTP = `http://127.0.0.1:${(target.address() as AddressInfo).port}/`;
  const checkOf = (Name: string, ExpectedBody: string) => ({
    ...{ Name, ServiceID: 'external' },
    Definition: { HTTP, Interval: '1s', ExpectedStatus: 401, ExpectedBody },
  });
  const hasResults = ([met, unmet]: { Status: string; Output: string }[]): boolean =>
    met?.Status === 'passing' && unmet?.Output.includes('expected the body to match `open`') === true;
  const runs = tenants.flatMap(({ partition, namespace }) =>
    cluster.agents.map(async (agent, at) => {
      const [Node, query] = [`external-${namespace}-${at}`, `?partition=${partition}&ns=${namespace}`];
      const node = { Node, Address: '127.0.0.1', NodeMeta: { 'external-node': 'true' } };
      const Checks = [checkOf('met', 'locked'), checkOf('unmet', 'open')];
      await cluster.manage(
        `PUT /v1/catalog/register${query}`,
        { ...node, Service: { Service: 'external' }, Checks },
        agent,
      );
      for (const reader of cluster.agents)
        await cluster.until(`the results of ${Node}`, `GET /v1/health/node/${Node}${query}`, hasResults, reader);
      await cluster.manage(`PUT /v1/catalog/deregister${query}`, { Node }, agent);
    }),
  );
  await Promise.all(runs).finally(() => target.close());
}
