import { hasDeadline } from './has-deadline';

test.each([
  ['PUT /v1/kv/', 'servers', true],
  ['PUT /v1/txn', 'servers', true],
  ['GET /v1/internal/replication/kv', 'servers', true],
  ['PUT /v1/agent/maintenance', 'agent', true],
  ['PUT /v1/agent/leave', 'agent', false],
  ['GET /v1/snapshot', 'servers', false],
  ['PUT /v1/snapshot', 'servers', false],
  ['POST /v1/snapshot/plan', 'servers', false],
  ['PUT /v1/snapshot/stored', 'servers', true],
  ['PUT /v1/namespace-restore/', 'servers', false],
  ['PUT /v1/internal/replication/kv', 'servers', false],
])('%s, answered by the %s, has a deadline: %s', (line, answeredBy, expected) => {
  const [method, route] = line.split(' ');
  expect(hasDeadline({ method, route, reach: { answeredBy } })).toBe(expected);
});
