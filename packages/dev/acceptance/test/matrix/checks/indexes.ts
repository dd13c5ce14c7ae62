import { create } from '../fixture/objects';
import type { Tenant } from '../fixture/tenants';
import type { World } from '../fixture/world';
import { HTTP_READS } from '../operations/http-reads';
import type { Response } from '../transports/messages';
import { inClients } from './clients';
import { canBlock } from './http-paths';
import { exists, sendRead } from './reads';
import { isSelected, type Report } from './report';

export const indexOf = ({ headers }: Response): number => Number(headers['x-consul-index'] ?? Number.NaN);

/**
 * A client goes from agent to agent with the same query, while unrelated objects change. The agents evaluate the query at different
 * revisions and cache it, and `X-Consul-Index` must still never decrease, neither for an object that exists nor for a missing one.
 */
export async function checkIndexes(world: World, report: Report, tenant: Tenant): Promise<void> {
  const { agents, leader } = world.cluster;
  const { team, web } = world.of(tenant);
  const reads = HTTP_READS.filter(
    (read) =>
      isSelected(read.name) &&
      canBlock(read) &&
      !read.sample.until &&
      exists(read.route, world, tenant) &&
      read.route.reach.answeredBy !== 'agent',
  );
  const queries = [web, world.newSubject(tenant, leader)].flatMap((subject) =>
    reads.map((read) => ({ read, subject, last: undefined as Response | undefined })),
  );
  for (const agent of [...agents, ...agents]) {
    await inClients(queries, async (query, http) => {
      for (let repeat = 0; repeat < 2; repeat++) {
        const response = await sendRead(http, agent, query.read, query.subject, team, { namedBy: 'token' });
        const { last = response } = query;
        if (indexOf(response) < indexOf(last))
          report.add(
            query.read.name,
            'X-Consul-Index decreases',
            `from ${indexOf(last)} to ${indexOf(response)}`,
            last,
            response,
          );
        query.last = response;
      }
    });
    await create(world.newSubject(tenant, leader), ['node', 'key', 'history', 'service', 'defaults']);
  }
}
