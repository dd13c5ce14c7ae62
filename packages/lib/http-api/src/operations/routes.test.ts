import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { patternOf, reachOf } from '../description/reach';
import { httpApi } from './index';

/** Who answers each route, and which parameters count there. */
const TABLE = join(__dirname, 'routes.txt');

const HEADER = 'route | answered by | dc | tenancy | further';

function lineOf([name, operation]) {
  const [method, path] = name.split(' ');
  const reach = reachOf(method, operation);
  const { answeredBy, dc, tenancy, shared, sharedPast, askedOfServers } = reach;
  const further = Object.entries(reach).flatMap(([fact, value]) => (value === true && fact !== 'dc' ? [fact] : []));
  if (reach.atAgent) further.push(`atAgent=${reach.atAgent}`);
  if (shared) further.push(`shared=${shared}`);
  if (sharedPast) further.push(`sharedPast=${sharedPast}`);
  if (askedOfServers.length > 0) further.push(`askedOfServers=${askedOfServers}`);
  return [`${method} ${patternOf(path)}`, answeredBy, dc ? 'dc' : '-', tenancy, further.join(' ') || '-'].join(' | ');
}

test('each route is answered by whom the table names', () => {
  const lines = Object.entries(httpApi).map(lineOf);
  expect([HEADER, ...lines.sort()].join('\n')).toBe(readFileSync(TABLE, 'utf8').trim());
});

test('operations of one route are answered by the same', () => {
  const byRoute = new Map();
  for (const [name, operation] of Object.entries(httpApi)) {
    const [method, path] = name.split(' ');
    const { askedOfServers: _, parameters: _own, ...reach } = reachOf(method, operation);
    const route = `${method} ${patternOf(path)}`;
    expect([route, reach]).toEqual([route, byRoute.get(route) ?? reach]);
    byRoute.set(route, reach);
  }
});
