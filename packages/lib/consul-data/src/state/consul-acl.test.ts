import { builtinPolicy, policyOf } from '@tribune/acl';
import type { PackedMap, PackedValue } from '@tribune/formats/msgpack';
import { ACL_OBJECTS, LEGACY_TOKENS } from './consul-acl';

const TOKEN = 17;
const POLICY = 19;
const AUTH_METHOD = 27;
const MANAGEMENT = '00000000-0000-0000-0000-000000000001';

const packed = (members: Readonly<Record<string, PackedValue | string>>): PackedMap =>
  new Map(
    Object.entries(members).map(([name, value]) => [name, typeof value === 'string' ? Buffer.from(value) : value]),
  );
const read = (type: number, members: Parameters<typeof packed>[0]) => ACL_OBJECTS.get(type)!(packed(members));

test('tokens from before Consul 1.4 are named, unless they were given policies since', () => {
  const legacy = { AccessorID: 'a', SecretID: 's', Type: 'client', Rules: 'key "" { policy = "read" }' };
  expect(read(TOKEN, legacy)).toBe(LEGACY_TOKENS);
  expect(read(TOKEN, { ...legacy, AccessorID: '', Rules: '' })).toBe(LEGACY_TOKENS);
  expect(read(TOKEN, { ...legacy, Policies: [packed({ ID: MANAGEMENT })] })).toMatchObject({ kind: 'acl-token' });
});

test('a built-in policy of an earlier version covers everything here', () => {
  const entry = read(POLICY, { ID: MANAGEMENT, Name: 'all', Description: 'mine', Rules: 'acl = "write"', Hash: 'h' });
  const { Name, Description, Rules, Hash } = policyOf(entry as never);
  expect([Name, Description, Rules]).toEqual(['all', 'mine', builtinPolicy(MANAGEMENT)!.Rules]);
  expect(Hash).not.toBe(Buffer.from('h').toString('base64'));
});

test('auth methods of other types are named', () => {
  expect(read(AUTH_METHOD, { Name: 'm', Type: 'ldap' })).toBe('ACL auth methods of type ldap');
});
