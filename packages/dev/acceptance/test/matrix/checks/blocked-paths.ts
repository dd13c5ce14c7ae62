import { management } from '../fixture/callers';
import { create, keyOperation } from '../fixture/objects';
import { Subject } from '../fixture/subject';
import { DEFAULT } from '../fixture/tenants';
import type { World } from '../fixture/world';
import { HTTP_READS } from '../operations/http-reads';
import type { Agent } from '../transports/messages';
import { inClients } from './clients';
import { variantsOf, type HttpPath } from './http-paths';
import { sendRead } from './reads';
import type { Report } from './report';

const NAMES = { servers: 'blockedatservers', client: 'blockedatclient' };

/** The reads of the datacenter whose path ends with a name. */
const READS = HTTP_READS.filter(
  ({ route, sample }) =>
    route.method === 'GET' &&
    route.reach.answeredBy !== 'agent' &&
    /^[^{]*\{(key|node|service)\}$/.test(route.pattern) &&
    !sample.parts,
);

/** Returns the setting that blocks those reads for one name, so that the rest of the matrix does not notice. */
export const blockingAt = (agents: keyof typeof NAMES): Record<string, unknown> => ({
  http_config: { block_endpoints: READS.map(({ route }) => route.pattern.replace(/\{.*/, NAMES[agents])) },
});

/** An agent's `block_endpoints` applies to its own clients, whatever other agents have forwarded or cached. */
export async function checkBlockedPaths(world: World, report: Report): Promise<void> {
  const { cluster } = world;
  for (const [where, name] of Object.entries(NAMES)) {
    const subject = await create(new Subject(DEFAULT, name, [], world.unmarked), ['node', 'session', 'service']);
    await cluster.manage('PUT /v1/txn', keyOperation(subject, 'set'));
    const blocks = ({ isServer }: Agent): boolean => isServer === (where === 'servers');
    // The client agent forwards to any server, and the agents that allow a read fill the caches first.
    const agents = [...cluster.servers, cluster.client].sort((a, b) => Number(blocks(a)) - Number(blocks(b)));
    await inClients(READS, async (read, http) => {
      const paths: readonly HttpPath[] = [{}, {}, {}, { framing: 'HTTP/2' }, ...variantsOf(read, '1')];
      for (const agent of agents)
        for (const path of paths) {
          const response = await sendRead(http, agent, read, subject, management, { ...path, namedBy: 'token' });
          const isBlocked = response.status === 403 && response.body.includes('blocked');
          if (isBlocked !== blocks(agent))
            report.add(
              read.name,
              isBlocked ? "another agent's block_endpoints applies" : 'block_endpoints is bypassed',
              `blocked at the ${where}`,
              response,
            );
        }
    });
  }
}
