import { management } from '../fixture/callers';
import type { Tenant } from '../fixture/tenants';
import type { World } from '../fixture/world';
import { WRITE_SAMPLES } from '../operations/http-writes';
import { ROUTES } from '../operations/routes';
import { inClients } from './clients';
import type { Report } from './report';
import { writePaths } from './write-paths';

const WRITES = ROUTES.filter(({ name }) => /^(PUT|DELETE) \/v1\/(kv|txn|key-change\/propose)/.test(name));

/**
 * No write of keys changes the record of a directory, or forges one under another name. Deleting one needs `acl:write`, so only
 * the team of the default tenant, which lacks that, tries it.
 */
export async function checkRecords(world: World, report: Report, tenant: Tenant): Promise<void> {
  const { team } = world.of(tenant);
  await inClients(WRITES, async (route, http) => {
    const callers = route.method === 'PUT' ? [team, management] : team.grants.includes('acl:write') ? [] : [team];
    const owner = world.newSubject(tenant, world.cluster.leader);
    await owner.manage(`PUT /v1/apply/${owner.name}`, { Keys: [{ Key: owner.name }] });
    const stored = async (): Promise<string> =>
      JSON.stringify(await owner.manage(`GET /v1/kv/tribune/apply/${owner.name}?recurse`));
    const before = await stored();
    for (const path of writePaths(world, http, route, WRITE_SAMPLES[route.name]!, tenant))
      for (const caller of callers)
        for (const name of [owner.name, `${owner.name}-forged`]) {
          const response = await path.send(owner.renamed(`tribune/apply/${name}`), caller, 0);
          if (response.status === 200 || (await stored()) !== before)
            report.add(path.operation, 'it writes the record of a directory', caller.name, response);
        }
  });
}
