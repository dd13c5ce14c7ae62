import { MsgpackWriter } from '@tribune/formats/msgpack';
import { CONSUL_STATE_START } from '../archive/consul-records';
import { measured, metaWithoutServers, writeConsulArchive } from '../archive/snapshot-archive';
import { recordOf } from '../export/snapshot-record';
import { anything, sealed, text } from '../forms/form';
import { RECORD } from '../state/consul-rows';

export type PlainRecord = readonly [type: number, value: object];

const INDEX = 50;

/** Returns a snapshot file with these records. No snapshot of Consul Enterprise is public, so tests write what its documentation implies. */
export async function consulArchiveOf(records: readonly PlainRecord[]): Promise<Buffer> {
  const encoded = records.map(([type, value]) =>
    type === RECORD.configEntry
      ? recordOf(type, sealed(text, anything), [(value as { readonly Kind: string }).Kind, { Entry: value }])
      : recordOf(type, anything, value),
  );
  async function* bytes(): AsyncGenerator<Buffer> {
    yield Buffer.concat([CONSUL_STATE_START, new MsgpackWriter().integer(INDEX).finish(), ...encoded]);
  }
  const { size, sha256 } = await measured(bytes());
  const pieces: Uint8Array[] = [];
  for await (const piece of writeConsulArchive(
    metaWithoutServers('1-50-0', INDEX, size),
    { size, sha256, bytes: bytes() },
    0,
  ))
    pieces.push(piece);
  return Buffer.concat(pieces);
}

const id = (digit: number): string => `${String(digit).repeat(8)}-1111-1111-1111-111111111111`;
const at = (Partition: string, Namespace: string): object => ({ Partition, Namespace, CreateIndex: 7, ModifyIndex: 8 });
const [HOME, TEAM, SHOP] = [at('default', 'default'), at('default', 'team'), at('eu', 'shop')];

const node = (Partition: string, Address: string): object => ({ Node: 'n1', Address, Partition });
const web = (owner: object, Port: number): object => ({ Service: { ID: 'web', Service: 'web', Port, ...owner } });
const alive = { Node: 'n1', CheckID: 'alive', Name: 'alive', Status: 'passing', ServiceID: 'web', ServiceName: 'web' };
const token = (digit: number, policy: string, owner: object): PlainRecord => [
  17,
  {
    AccessorID: id(digit),
    SecretID: id(digit),
    Policies: [{ ID: policy }],
    CreateTime: '2025-01-01T00:00:00Z',
    ...owner,
  },
];

/** The secrets of the tokens in {@link ENTERPRISE_RECORDS}. */
export const ENTERPRISE_TOKENS = { root: id(1), team: id(2) };

/** The namespace `eu/shop` has no record of its own, and the deletion of `old` has begun. */
export const ENTERPRISE_RECORDS: readonly PlainRecord[] = [
  [0, node('default', '10.0.0.1')],
  [0, { ...node('default', '10.0.0.1'), ...web(HOME, 1) }],
  [0, { ...node('default', '10.0.0.1'), ...web(TEAM, 2) }],
  [0, { ...node('default', '10.0.0.1'), Check: { ...alive, ...TEAM } }],
  [0, node('eu', '10.0.0.2')],
  [0, { ...node('eu', '10.0.0.2'), ...web(SHOP, 3) }],
  [3, { ID: id(3), Node: 'n1', ServiceChecks: [{ ID: 'alive', Namespace: 'team' }], ...TEAM }],
  [2, { Key: 'color', Value: 'red', ...HOME }],
  [2, { Key: 'color', Value: 'blue', Session: id(3), LockIndex: 1, ...TEAM }],
  [2, { Key: 'color', Value: 'green', ...SHOP }],
  [2, { Key: 'left', Value: 'over', ...at('default', 'old') }],
  token(1, '00000000-0000-0000-0000-000000000001', HOME),
  token(2, id(4), TEAM),
  [19, { ID: id(4), Name: 'keys', Rules: 'key_prefix "" { policy = "write" }', ...TEAM }],
  [
    19,
    {
      ID: id(5),
      Name: 'discovery',
      Rules: 'namespace_prefix "" { service_prefix "" { policy = "read" } node_prefix "" { policy = "read" } }',
      ...HOME,
    },
  ],
  [27, { Name: 'sso', Type: 'jwt', Config: {}, NamespaceRules: [{ BindNamespace: 'team' }], ...HOME }],
  [27, { Name: 'sso', Type: 'jwt', Config: {}, ...TEAM }],
  [25, { ID: id(6), AuthMethod: 'sso', BindType: 'service', BindName: 'web', ...TEAM }],
  [7, { ID: id(7), Name: 'theirs', Service: { Service: 'web', Namespace: 'team', Partition: 'default' } }],
  [22, { Kind: 'service-defaults', Name: 'web', Protocol: 'http', ...TEAM }],
  [22, { Kind: 'service-defaults', Name: 'api', Protocol: 'http', ...HOME }],
  [22, { Kind: 'service-resolver', Name: 'api', Redirect: { Service: 'web', Namespace: 'team' }, ...HOME }],
  [
    22,
    {
      Kind: 'service-intentions',
      Name: 'db',
      ...HOME,
      Sources: [
        { Name: 'web', Action: 'allow', Precedence: 9, Type: 'consul', Namespace: 'team', Partition: 'default' },
        { Name: 'api', Action: 'allow', Precedence: 9, Type: 'consul', Namespace: 'default', Partition: 'default' },
      ],
    },
  ],
  [64, { Name: 'default', Description: 'Builtin Default Namespace', Partition: 'default' }],
  [
    64,
    {
      Name: 'team',
      Description: 'A team',
      ACLs: { PolicyDefaults: [{ ID: id(5) }] },
      Meta: { owner: 'ann' },
      CreateIndex: 5,
    },
  ],
  [64, { Name: 'old', DeletedAt: '2025-01-02T00:00:00Z' }],
  [67, { Name: 'eu', Description: 'Europe', DisableGossip: true }],
];
