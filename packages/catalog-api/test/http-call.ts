import { NO_ACCESS_CONTROL } from '@tribune/acl';
import { Caller, createPipeline } from '@tribune/pipeline';
import { seededRandom } from '@tribune/platform';
import { Query } from '@tribune/platform/http';
import { LocalState, SimClock } from '@tribune/testkit';
import { Parking } from '../src/http/answers/parking';
import { Reads } from '../src/http/answers/reads';
import { Call } from '../src/http/call';
import { catalogApiDefaults } from '../src/wiring/options';
import { createQueryResources } from '../src/core/queries/query-run';
import { routesFor } from '../src/http/route';

/** Returns a request without a connection, as the dispatcher would have decoded it. */
export function httpCall(operation, query, handler, { token = '', address = '10.0.0.1', headers = {} } = {}) {
  const [route] = routesFor([operation]);
  const request = {
    method: route.method,
    url: `${route.pattern}?${query}`,
    headers,
    rawHeaders: Object.entries(headers).flat(),
    socket: {},
    resume: () => undefined,
  };
  return new Call(
    request,
    { once: () => undefined },
    {
      method: route.method,
      route: { ...route, handler },
      path: route.pattern,
      tail: '',
      query: Query.parse(query),
      layout: 'compact',
      caller: new Caller(token, NO_ACCESS_CONTROL, { node: 'n1', address, message: '' }),
      keyLimits: catalogApiDefaults.limits,
      bodyBytesMax: catalogApiDefaults.limits.bodyBytesMax,
      here: 'dc1',
    },
  );
}

/** Returns the pipeline of a single server in virtual time. `viewParts` replace those of its view. */
export function testPipeline({ viewParts = {}, random = seededRandom(1), ...settings } = {}) {
  const clock = new SimClock();
  const state = new LocalState(clock);
  const view = Object.assign(Object.create(state.view), viewParts);
  const { limits } = catalogApiDefaults;
  const resources = createQueryResources(limits);
  const parking = new Parking(view, limits, resources, clock, () => undefined);
  const reads = new Reads({ ...catalogApiDefaults, nodeName: 'n' }, view, parking, resources, random);
  const access = NO_ACCESS_CONTROL;
  const run = createPipeline({ datacenter: 'dc1', leaderHoldMs: 0, state, view, access, clock, random, ...settings });
  const read = async (query, spec, operation = 'GET /v1/kv/{key}') =>
    run(httpCall(operation, query, (call) => reads.serve(call, spec)));
  return { clock, state, run, read };
}
