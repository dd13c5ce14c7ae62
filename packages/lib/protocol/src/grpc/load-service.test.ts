import { loadSync } from '@grpc/proto-loader';
import { loadService, PROTO_ROOT } from './load-service';

test.each([
  ['tribune.state.v1.State', 'tribune/state/v1/state.proto'],
  ['tribune.raft.v1.RaftTransport', 'tribune/raft/v1/raft.proto'],
  ['tribune.membership.v1.Membership', 'tribune/membership/v1/membership.proto'],
  ['tribune.agent.v1.Agent', 'tribune/agent/v1/agent.proto'],
  ['tribune.control.v1.Control', 'tribune/control/v1/control.proto'],
  ['tribune.authority.v1.Authority', 'tribune/authority/v1/authority.proto'],
  ['tribune.catalog.v1.Catalog', 'tribune/catalog/v1/catalog.proto'],
  ['tribune.kv.v1.KV', 'tribune/kv/v1/kv.proto'],
  ['grpc.health.v1.Health', 'grpc/health/v1/health.proto'],
] as const)('%s has the methods that proto-loader finds', (name, file) => {
  const expected = Object.entries(loadSync(file, { includeDirs: [PROTO_ROOT] })[name]!);
  const { definition } = loadService(name);
  expect(Object.keys(definition)).toEqual(expected.map(([method]) => method));
  for (const [method, { path, originalName, requestStream, responseStream }] of expected)
    expect(definition[method]).toMatchObject({ path, originalName, requestStream, responseStream });
});
