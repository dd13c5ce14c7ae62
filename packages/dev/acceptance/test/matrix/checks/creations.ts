import { type Need } from '@tribune/http-api';
import { management, type Caller } from '../fixture/callers';
import { create } from '../fixture/objects';
import type { Subject } from '../fixture/subject';
import type { Tenant } from '../fixture/tenants';
import type { World } from '../fixture/world';
import { WRITE_SAMPLES } from '../operations/http-writes';
import { needsOf, ROUTES, type Route } from '../operations/routes';
import type { HttpConnections } from '../transports/http';
import { type Response } from '../transports/messages';
import { inClients } from './clients';
import { isEmpty } from './permissions';
import { exists } from './reads';
import { isSelected } from './report';
import { writePaths } from './write-paths';
import { stateOf } from './writes';

/** A write on one path that would create an object in a namespace. */
export interface Creation {
  readonly operation: string;
  readonly subject: Subject;
  readonly needs: readonly Need[];
  /** Sends it with the caller's token, unless it brings its own. */
  send(caller: Caller): Promise<Response>;
  /** Whether the object exists now. */
  isDone(): Promise<boolean>;
}

/** An agent stores its own services before the servers do, and namespaces themselves are in no namespace. */
const isInNamespace = ({ name, reach }: Route): boolean =>
  name === 'PUT /v1/txn' || (reach.tenancy === 'namespace' && !reach.needsTenants && !name.includes('/v1/agent/'));

/** Prepares every write whose sample shows nothing before it, on each interface of the client agent. */
export async function creations(world: World, http: HttpConnections, tenant: Tenant): Promise<readonly Creation[]> {
  const { leader, client } = world.cluster;
  const found: Creation[] = [];
  const routes = ROUTES.filter(
    (route) => WRITE_SAMPLES[route.name]?.shownBy && isInNamespace(route) && isSelected(route.name),
  );
  await inClients(routes, async (route) => {
    const sample = WRITE_SAMPLES[route.name]!;
    if (!exists(route, world, tenant)) return;
    for (const path of writePaths(world, http, route, sample, tenant).filter(({ agent }) => agent === client)) {
      const subject = await create(world.newSubject(tenant, path.agent), sample.given ?? []);
      const isDone = async (): Promise<boolean> => {
        const state = (await stateOf(http, route, sample, subject, leader))!;
        return state.status === 200 && !isEmpty(state);
      };
      if (await isDone()) return;
      const send = (caller: Caller): Promise<Response> =>
        path.send(subject, sample.token ? { ...management, token: sample.token(subject) } : caller, 0);
      if (!path.isUndoneAtOnce)
        found.push({ operation: path.operation, subject, needs: needsOf(route, sample), send, isDone });
    }
  });
  return found;
}
