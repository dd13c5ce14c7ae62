import { RequestRelay } from '@tribune/pipeline/forwarding';
import { TO_SERVER } from '@tribune/pipeline';
import { httpCall } from '../../test/http-call';
import { UiController } from './areas/ui/ui.controller';
import { Forwarder } from './forwarder';
import { MeshDefault } from './mesh-default';
import { catalogApiDefaults } from '../wiring/options';

afterEach(() => jest.restoreAllMocks());

function keyOf(operation, query, client) {
  const pass = jest.spyOn(RequestRelay.prototype, 'pass').mockImplementation(() => undefined);
  new Forwarder(catalogApiDefaults, { servers: {} }).forward(
    httpCall(operation, query, undefined, client),
    TO_SERVER,
    {},
  );
  return pass.mock.lastCall[0].sharedKey;
}

const HEALTH = 'GET /v1/health/service/{service}';

test.each([
  ['GET /v1/kv/{key}', 'index=5', false],
  ['GET /v1/kv/{key}', 'index=5&dc=dc1', false],
  ['GET /v1/session/list', 'index=5', false],
  [HEALTH, 'index=5&near=_ip', false],
  [HEALTH, 'index=5&near=%5Fip', false],
  [HEALTH, 'index=5&near=_agent', false],
  [HEALTH, 'index=5', true],
])('whether clients at different addresses share %s?%s: %s', (operation, query, isShared) => {
  const [one, same, other] = ['10.0.0.1', '10.0.0.1', '10.0.0.2'].map((address) =>
    keyOf(operation, query, { address }),
  );
  expect(one).toEqual(expect.any(String));
  expect([one === same, one === other]).toEqual([true, isShared]);
});

test('requests that can get different responses share nothing', () => {
  const clients = [
    {},
    { token: 'other' },
    ...['x-consul-namespace', 'x-consul-partition', 'accept-encoding', 'cache-control'].map((name) => ({
      headers: { [name]: 'default' },
    })),
  ];
  const queries = ['index=6', 'index=5&stale', 'index=5&wait=1s', 'index=5&dc=dc2', 'index=5&ns=a', 'index=5&pretty'];
  const keys = [...clients.map((one) => keyOf(HEALTH, 'index=5', one)), ...queries.map((one) => keyOf(HEALTH, one))];
  expect(new Set(keys).size).toBe(keys.length);
});

test('only blocking queries are shared', () => {
  expect([keyOf(HEALTH, ''), keyOf(HEALTH, 'index=0')]).toEqual([undefined, undefined]);
});

test.each(['topology', 'meshCalls'])('%s is forwarded until the server has announced its default intention', (name) => {
  const call = { query: new Map([['kind', '']]), requiredTail: () => 'db', qualify: String, header: () => undefined };
  const outcomes = [undefined, 'deny'].map((serverIntentionPolicy) => {
    const meshDefault = new MeshDefault({}, { defaultPolicy: 'allow' }, { isPartial: true, serverIntentionPolicy });
    return new UiController({ serve: (_call, spec) => spec.isForServers }, meshDefault, catalogApiDefaults)[name](call);
  });
  expect(outcomes).toEqual([true, false]);
});
