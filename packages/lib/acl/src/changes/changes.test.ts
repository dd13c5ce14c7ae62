import { StateMachine, encodeCommand, type ReadTables } from '@tribune/state-store';
import { policyEntry, roleEntry, tokenEntry, type ObjectEntry } from '../objects/entries';
import { tokenOf, type Token } from '../objects/objects';
import { BUILTIN_POLICIES } from '../objects/builtin-policies';
import { tokenWithAccessor } from '../objects/lookup';
import { changedPolicy, type GivenPolicy } from './policy';
import { changedRole } from './role';
import { changedToken, newToken, type GivenToken } from './token';

const id = (digit: number): string => '00000000-0000-4000-8000-000000000000'.replaceAll('0', String(digit));
const [ACCESSOR, SECRET, POLICY, ROLE, UNKNOWN] = [1, 2, 3, 4, 5].map(id) as [string, string, string, string, string];
const NOW_MS = Date.UTC(2026, 11, 23, 10);

function tablesWith(...entries: readonly ObjectEntry[]): ReadTables {
  const machine = new StateMachine();
  entries.forEach((entry, at) => machine.apply(at + 1, encodeCommand({ type: 'entry-set', ...entry })));
  return machine.view.tables;
}

const token: Omit<Token, 'Hash'> = {
  AccessorID: ACCESSOR,
  SecretID: SECRET,
  Description: '',
  Local: false,
  ExpirationTime: '2026-12-24T00:00:00Z',
  CreateTime: '2026-12-23T00:00:00Z',
};
const tables = tablesWith(
  ...BUILTIN_POLICIES.map((policy) => policyEntry(policy)),
  policyEntry({ ID: POLICY, Name: 'kv', Description: '', Rules: '' }),
  roleEntry({ ID: ROLE, Name: 'ops', Description: '' }),
  tokenEntry(token),
);
const stored = tokenOf(tokenWithAccessor(tables, ACCESSOR)!);
const create = (given: GivenToken) =>
  newToken(tables, given, { accessor: id(6), secret: id(7), nowMs: NOW_MS, isLogin: false });

test('a new token has links by id, each once, and the end of its life', () => {
  const made = create({
    Policies: [{ Name: 'KV' }, { ID: POLICY }],
    Roles: [{ Name: 'ops' }],
    ServiceIdentities: [
      { ServiceName: 'web', Datacenters: ['dc2'] },
      { ServiceName: 'web', Datacenters: ['dc1'] },
    ],
    NodeIdentities: [
      { NodeName: 'n', Datacenter: 'dc1' },
      { NodeName: 'n', Datacenter: 'dc1' },
    ],
    TemplatedPolicies: [
      { TemplateName: 'builtin/dns' },
      { TemplateName: 'builtin/dns', TemplateVariables: { name: 'x' } },
    ],
    ExpirationTTL: 3600e9,
  });
  expect(made).toMatchObject({
    AccessorID: id(6),
    SecretID: id(7),
    Policies: [{ ID: POLICY }],
    Roles: [{ ID: ROLE }],
    ServiceIdentities: [{ ServiceName: 'web', Datacenters: ['dc1', 'dc2'] }],
    NodeIdentities: [{ NodeName: 'n', Datacenter: 'dc1' }],
    TemplatedPolicies: [{ TemplateName: 'builtin/dns' }],
    ExpirationTime: '2026-12-23T11:00:00Z',
  });
  expect([made.Policies!.length, made.NodeIdentities!.length, made.TemplatedPolicies!.length]).toEqual([1, 1, 1]);
});

test.each<[GivenToken, string]>([
  [{ AccessorID: 'x' }, 'Invalid Token: AccessorID - not a valid UUID'],
  [
    { SecretID: '00000000-0000-0000-0000-000000000009' },
    'Invalid Token: SecretID - UUIDs with the prefix "00000000-0000-0000-0000-0000000000" are reserved',
  ],
  [{ AccessorID: ACCESSOR }, 'Invalid Token: AccessorID is already in use'],
  // The accessor of another token is not a good secret either.
  [{ SecretID: ACCESSOR }, 'Invalid Token: SecretID is already in use'],
  [{ AuthMethod: 'm' }, 'AuthMethod field is disallowed outside of login'],
  [{ Policies: [{ ID: UNKNOWN }] }, `No such ACL policy with ID "${UNKNOWN}"`],
  [{ Roles: [{ Name: 'none' }] }, 'No such ACL role with name "none"'],
  [{ ExpirationTTL: -1e9 }, "Token Expiration TTL '-1s' should be > 0"],
  [{ ExpirationTTL: 5e9 }, 'ExpirationTime cannot be less than 1m0s in the future (was 5s)'],
  [{ ExpirationTime: '2026-12-23T09:00:00Z' }, 'ExpirationTime cannot be before CreateTime'],
  [
    { ExpirationTTL: 90e9, ExpirationTime: '2026-12-25T00:00:00Z' },
    'Token Expiration TTL and Expiration Time cannot both be set',
  ],
  [{ ServiceIdentities: [{ ServiceName: '' }] }, 'Service identity is missing the service name field on this token'],
  [
    { Local: true, ServiceIdentities: [{ ServiceName: 'web', Datacenters: ['dc1'] }] },
    'Service identity "web" cannot specify a list of datacenters on a local token',
  ],
  [
    { NodeIdentities: [{ NodeName: 'n', Datacenter: '' }] },
    'Node identity is missing the datacenter field on this token',
  ],
  [
    { TemplatedPolicies: [{ TemplateName: 'builtin/api-gateway', TemplateVariables: {} }] },
    'validation error for templated policy "builtin/api-gateway": 1 error occurred:\n\t* name is required\n\n',
  ],
])('a new token like %j is refused', (given, sentence) => {
  expect(() => create(given)).toThrow(expect.objectContaining({ code: 'OBJECT_INVALID', message: sentence }));
});

test('a change keeps the ids and times of a token', () => {
  const { SecretID, ExpirationTime, CreateTime } = stored;
  const same = { ...stored, ExpirationTime: '2026-12-24T01:00:00+01:00' };
  expect(changedToken(tables, { ...same, Description: 'new' }, stored)).toMatchObject({
    AccessorID: ACCESSOR,
    Description: 'new',
    SecretID,
    ExpirationTime,
    CreateTime,
  });
});

test.each<[GivenToken, string]>([
  [{ SecretID: UNKNOWN }, "Changing a token's SecretID is not permitted"],
  [{ Local: true }, `Cannot toggle local mode of ${ACCESSOR}`],
  [{ AuthMethod: 'm' }, `Cannot change AuthMethod of ${ACCESSOR}`],
  [{ ExpirationTTL: 90e9 }, `Cannot change expiration time of ${ACCESSOR}`],
  [{ ExpirationTime: '2027-01-01T00:00:00Z' }, `Cannot change expiration time of ${ACCESSOR}`],
])('a change like %j is refused', (given, sentence) => {
  expect(() => changedToken(tables, given, stored)).toThrow(sentence);
});

const policy = (more: Partial<GivenPolicy>): GivenPolicy => ({
  ID: '',
  Name: 'new',
  Description: '',
  Rules: '',
  Datacenters: null,
  ...more,
});
const [MANAGEMENT, READ_ONLY] = BUILTIN_POLICIES as unknown as [GivenPolicy, GivenPolicy];

test('a built-in policy can get another description', () => {
  const change = { ...policy({}), ...READ_ONLY, Description: 'for auditors' };
  expect(changedPolicy(tables, change, UNKNOWN)).toMatchObject({ ID: READ_ONLY.ID, Description: 'for auditors' });
});

test.each<[string, GivenPolicy, string]>([
  ['without a name', policy({ Name: '' }), 'Invalid Policy: no Name is set'],
  ['with a taken name', policy({ Name: 'Kv' }), 'Invalid Policy: A Policy with Name "Kv" already exists'],
  ['renamed to a taken name', policy({ ID: POLICY, Name: 'global-management' }), 'A policy with name "global-man'],
  ['with a reserved name', policy({ Name: 'builtin/mine' }), "Names cannot be prefixed with '/' or 'builtin/'"],
  ['that does not exist', policy({ ID: UNKNOWN }), `cannot find policy ${UNKNOWN}`],
  ['with rules that cannot be read', policy({ Rules: 'key {' }), 'Failed to parse ACL rules'],
  [
    'that is built in, with other rules',
    { ...MANAGEMENT, Rules: '', Datacenters: null },
    'Changing the Rules for the builtin global-management policy is not permitted',
  ],
])('a policy %s is refused', (_case, given, sentence) => {
  expect(() => changedPolicy(tables, given, UNKNOWN)).toThrow(sentence);
});

test('a role keeps its own name, and gets no name of another', () => {
  const role = { ID: ROLE, Name: 'ops', Description: '' };
  expect(changedRole(tables, role, UNKNOWN)).toMatchObject({ ID: ROLE, Name: 'ops' });
  expect(() => changedRole(tables, { ...role, ID: '', Name: 'OPS' }, UNKNOWN)).toThrow('Name "OPS" already exists');
  expect(() => changedRole(tables, { ...role, Name: 'a b' }, UNKNOWN)).toThrow('invalid Name');
});
