import { patternOf, reaches } from '@tribune/http-api';
import { CONSUL_METRICS } from '@tribune/telemetry';

test("every route that one of Consul's metrics selects is a route of the API", () => {
  const routes = Object.keys(reaches).map((name) => patternOf(name.split(' ')[1]));
  const selected = CONSUL_METRICS.flatMap(({ where }) => where?.route ?? []);
  expect(selected.length).toBeGreaterThan(20);
  expect(selected.filter((route) => !routes.includes(route))).toEqual([]);
});
