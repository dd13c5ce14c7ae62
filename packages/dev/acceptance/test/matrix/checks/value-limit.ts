import type { Subject } from '../fixture/subject';
import { asParameters, type Tenant } from '../fixture/tenants';
import type { World } from '../fixture/world';
import { WRITE_SAMPLES } from '../operations/http-writes';
import { ROUTES } from '../operations/routes';
import { withQuery } from '../transports/messages';
import { inClients } from './clients';
import type { Report } from './report';
import { writePaths } from './write-paths';

const VALUE_BYTES_MAX = 8_192;
export const VALUE_LIMIT = { limits: { kv_max_value_size: VALUE_BYTES_MAX } };

const WRITES = ROUTES.filter(({ name }) => /^PUT \/v1\/(kv|txn|apply|key-change\/propose)/.test(name));

async function isStored({ cluster, name, naming, value }: Subject): Promise<boolean> {
  const lines = [`GET /v1/kv/${name}`, `GET /v1/key-changes?prefix=${name}`];
  const responses = await Promise.all(lines.map((line) => cluster.send(withQuery(line, asParameters(naming)))));
  return responses.some(({ body }) => body.includes(btoa(value)));
}

/** Only the servers have a lowered `kv_max_value_size`. A value of that size is stored on every path, and a longer one on none. */
export async function checkValueLimit(world: World, report: Report, tenant: Tenant): Promise<void> {
  await inClients(WRITES, async (route, http) => {
    for (const path of writePaths(world, http, route, WRITE_SAMPLES[route.name]!, tenant))
      for (const bytes of [VALUE_BYTES_MAX, VALUE_BYTES_MAX + 1]) {
        const fits = bytes <= VALUE_BYTES_MAX;
        const subject = world.newSubject(tenant, path.agent);
        await subject.manage(`PUT /v1/kv/${subject.name}`, 'before');
        subject.value = 'x'.repeat(bytes);
        const response = await path.send(subject, world.of(tenant).team, 0);
        const problem = fits ? 'a value within the limit is refused' : 'a value above kv_max_value_size is accepted';
        if ((await isStored(subject)) !== fits || (response.status === 200) !== fits)
          report.add(path.operation, problem, `${bytes} bytes`, response);
      }
  });
}
