import { createAuthorizer, parseRules } from '@tribune/acl';
import type { CheckDefinition, ServiceDefinition } from '@tribune/model';
import { Caller } from '@tribune/pipeline';
import { ownChange, type AgentApi } from '@tribune/protocol';
import { qualify, tenant, tenantOf } from '@tribune/tenancy';
import { LocalAccess } from './local-access';

const service = (id: string, name: string) => ({ service: { id, service: name, kind: '', proxy: null } });
const agent = {
  services: () =>
    Promise.resolve([service('web1', 'web'), service('db1', 'db'), service('db1-sidecar-proxy', 'other')]),
  checks: () =>
    Promise.resolve([
      { checkId: 'disk', serviceName: '' },
      { checkId: 'alive', serviceName: 'web' },
    ]),
} as unknown as AgentApi;
const access = new LocalAccess(agent, { nodeName: 'n1' });

/** Secrets are the rules themselves. */
const holder = (...rules: readonly string[]): Caller =>
  new Caller(
    rules.join('\n'),
    {
      isEnabled: true,
      defaultPolicy: 'deny',
      resolve: (secret) => ({
        accessor: 'a1',
        authorizer: createAuthorizer([{ id: secret, name: 'p', rules: parseRules(secret) }], {
          defaultPolicy: 'deny',
          enableKeyListPolicy: false,
        }),
        isCurrent: true,
      }),
    },
    ownChange('n1'),
  );
const mayWrite = (resource: string, name: string): string => `${resource} "${name}" { policy = "write" }`;
const isAllowed = (vetted: Promise<void>): Promise<boolean> =>
  vetted.then(
    () => true,
    (error: Error) => {
      expect(error.message).toMatch(/^Permission denied: /);
      return false;
    },
  );

const definition = (id: string, name: string, rest: object = {}): ServiceDefinition =>
  ({ ...service(id, name), token: '', ...rest }) as unknown as ServiceDefinition;
const sidecar = (token: string) => ({ sidecar: { ...definition('', ''), token } });
const proxy = { service: { id: 'p', service: 'p', kind: 'connect-proxy', proxy: { DestinationServiceName: 'db' } } };

test.each<[boolean, string, ServiceDefinition, readonly string[]]>([
  [true, 'a service of its own', definition('new', 'web'), [mayWrite('service', 'web')]],
  [
    false,
    'another service',
    definition('new', 'web'),
    [mayWrite('service', 'db'), 'service "web" { policy = "read" }'],
  ],
  [false, 'in the place of another service', definition('db1', 'web'), [mayWrite('service', 'web')]],
  [false, 'a proxy that is found as another service', definition('', '', proxy), [mayWrite('service', 'p')]],
  [true, 'a proxy for both', definition('', '', proxy), [mayWrite('service', 'p'), mayWrite('service', 'db')]],
  [false, 'a sidecar without rights for it', definition('a', 'a', sidecar('')), [mayWrite('service', 'a')]],
  [true, 'with', definition('a', 'a', sidecar('')), [mayWrite('service', 'a'), mayWrite('service', 'a-sidecar-proxy')]],
  [
    false,
    'a sidecar in the place of another service',
    definition('db1', 'a', sidecar('')),
    [mayWrite('service', 'a'), mayWrite('service', 'a-sidecar-proxy'), mayWrite('service', 'db')],
  ],
  [
    false,
    'a sidecar that is found as another service',
    definition('a', 'a', { sidecar: { ...definition('', '', proxy), token: '' } }),
    [mayWrite('service', 'a'), mayWrite('service', 'p')],
  ],
  [
    false,
    'a sidecar with a token that may do less',
    definition('a', 'a', sidecar('acl = "read"')),
    [mayWrite('service', 'a')],
  ],
])('registering: %s, %s', async (expected, _what, given, permissions) => {
  expect(await isAllowed(access.registration(holder(...permissions), given))).toBe(expected);
});

test.each([
  ['disk', mayWrite('node', 'n1'), mayWrite('service', 'web')],
  ['alive', mayWrite('service', 'web'), mayWrite('node', 'n1')],
])('the check %s belongs to %s', async (checkId, right, wrong) => {
  expect(await isAllowed(access.check(holder(right), checkId))).toBe(true);
  expect(await isAllowed(access.check(holder(wrong), checkId))).toBe(false);
  // Registering it again replaces it.
  const again = { checkId, name: 'x', serviceId: '' } as CheckDefinition;
  expect(await isAllowed(access.checkRegistration(holder(mayWrite('node', 'n1'), right), again))).toBe(true);
  expect(await isAllowed(access.checkRegistration(holder(wrong), again))).toBe(false);
});

test('lists have what the token may read', async () => {
  const { rows, headers } = await access.visibleChecks(
    holder('service "web" { policy = "read" }'),
    await agent.checks(),
  );
  expect([rows.map(({ checkId }) => checkId), headers]).toEqual([
    ['alive'],
    ['X-Consul-Results-Filtered-By-Acls', 'true'],
  ]);
  expect(
    (await access.visibleChecks(holder('node "n1" { policy = "read" }', 'service "web" { policy = "read" }'), rows))
      .headers,
  ).toEqual([]);
});

test.each([
  [true, 'eu'],
  [false, 'default'],
])('%s: an agent in the partition eu accepts Envoy code with mesh:write in %s', async (expected, partition) => {
  const name = qualify(tenant('eu'), 'web');
  const allows = (resource, _permission, asked = '') => resource !== 'mesh' || tenantOf(asked).partition === partition;
  const grant = { accessor: 'a1', authorizer: { allows }, isCurrent: true };
  const caller = new Caller('', { isEnabled: true, resolve: () => grant }, ownChange('n1'));
  const given = { id: name, service: name, kind: '', proxy: { Config: { envoy_public_listener_json: '{}' } } };
  const inEu = new LocalAccess(agent, { nodeName: 'n1', partition: 'eu' });
  expect(await isAllowed(inEu.registration(caller, { service: given }))).toBe(expected);
});
