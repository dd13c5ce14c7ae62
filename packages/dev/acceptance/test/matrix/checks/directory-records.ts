import type { Tenant } from '../fixture/tenants';
import type { World } from '../fixture/world';
import { WRITE_SAMPLES } from '../operations/http-writes';
import { ROUTES } from '../operations/routes';
import { inClients } from './clients';
import type { Report } from './report';
import { writePaths } from './write-paths';

const WRITES = ROUTES.filter(({ name }) => /^(PUT|DELETE) \/v1\/(kv|txn)/.test(name));

/** A team may overwrite or delete a record on every path. The directory then prunes nothing, and its next apply makes a new record. */
export async function checkRecords(world: World, report: Report, tenant: Tenant): Promise<void> {
  const { team } = world.of(tenant);
  await inClients(WRITES, async (route, http) => {
    const owner = world.newSubject(tenant, world.cluster.leader);
    const pruned = async (): Promise<number> => {
      const { Changes, Problems } = await owner.manage(`POST /v1/plan/${owner.name}?prune`, {});
      return Problems.length > 0 ? NaN : Changes.length;
    };
    for (const path of writePaths(world, http, route, WRITE_SAMPLES[route.name]!, tenant)) {
      await owner.manage(`PUT /v1/apply/${owner.name}`, { Keys: [{ Key: owner.name }] });
      const before = await pruned();
      const response = await path.send(owner.renamed(`tribune/apply/${owner.name}`), team, 0);
      if (response.status !== 200 || before !== 1 || (await pruned()) !== 0)
        report.add(path.operation, 'it does not treat a record as data without authority', team.name, response);
    }
  });
}
