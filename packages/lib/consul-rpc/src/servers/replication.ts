import { entryRowOf, replicatedRow } from '@tribune/consul-data';
import { flag, structure, text, type Form } from '@tribune/consul-data/forms';
import { unpackFirst, type PackedMap, type PackedValue } from '@tribune/formats/msgpack';
import { encodeJson, parseJson, serviceHealthRecord } from '@tribune/http-api';
import { FEDERATION_STATE, type CertificateRoot, type FederationState } from '@tribune/model';
import type { EntryRow } from '@tribune/state-store';
import { unscoped } from '@tribune/tenancy';
import * as acl from '../structures/access';
import { dcSpecificRequest } from '../structures/catalog';
import { caSignRequest, configEntryListAllRequest } from '../structures/mesh';
import { federationStateRequest, indexedFederationStates } from '../structures/operator';
import { META, type Meta } from '../structures/read-options';
import type { Asked, Read } from './answer';
import { Refusal, write, type Json } from './operation';
import { instancesOf, read } from './reads';

/** An object of the primary. Lists of ACL objects have no rows: those that have changed are asked for by their IDs. */
interface Item {
  readonly id: string;
  readonly index: number;
  readonly row?: EntryRow | undefined;
}

const meta = structure(META);

/** An answer whose members are converted as they are, by the rules of an import. */
const unconverted: Form<Meta & { readonly members: PackedMap }> = {
  read: (value) => ({ ...meta.read(value), members: value as PackedMap }),
  write: () => undefined,
};

const objectsIn = (members: PackedMap, name: string): readonly PackedMap[] =>
  (members.get(name) ?? []) as readonly PackedMap[];
const itemOf = (row: EntryRow): Item => ({ id: `${row.kind}/${row.name}`, index: row.modifyIndex, row });

/** What a token may not read would be deleted here. */
function requireAll(isFiltered: boolean | undefined, needs: string): void {
  if (isFiltered)
    throw new Refusal(
      403,
      `the replication token may not read everything in the primary datacenter: it needs ${needs}`,
    );
}

function accessObjects(
  kind: 'token' | 'policy' | 'role',
  [singular, plural, idMember]: readonly [string, string, string],
  [listRequest, batchRequest]: readonly [Form<unknown>, Form<unknown>],
): Readonly<Record<string, Read>> {
  const items = (members: PackedMap, isWhole: boolean): string =>
    JSON.stringify(
      objectsIn(members, plural).map((one): Item => ({
        id: String(one.get(idMember)),
        index: Number(one.get('ModifyIndex')),
        row: isWhole ? replicatedRow(kind, one) : undefined,
      })),
    );
  const idsMember = kind === 'token' ? 'AccessorIDs' : `${singular}IDs`;
  return {
    [`GET /v1/internal/replication/${kind}`]: read(
      `ACL.${singular}List`,
      listRequest,
      unconverted,
      () => ({ IncludeGlobal: true }),
      ({ members }) => items(members, false),
    ),
    [`POST /v1/internal/replication/${kind}`]: read(
      `ACL.${singular}BatchRead`,
      batchRequest,
      unconverted,
      ({ body }) => ({ [idsMember]: JSON.parse(body) as readonly string[] }),
      ({ members }) => {
        requireAll(members.get('Redacted') === true || members.get('Removed') === true, 'acl = "write"');
        return items(members, true);
      },
    ),
  };
}

/** The number of entries, the kind and the members of each, and the index, inside of bytes. */
const allEntries: Form<Meta & { readonly rows: readonly EntryRow[] }> = {
  read(value) {
    const count = Number(unpackFirst(value as Buffer, 1)[0]);
    const values = unpackFirst(value as Buffer, 2 * count + 2);
    const rowAt = (_: unknown, at: number): EntryRow | undefined =>
      entryRowOf(String(values[2 * at + 1]), values[2 * at + 2] as PackedValue);
    return { ...meta.read(values.at(-1)), rows: Array.from({ length: count }, rowAt).flatMap((row) => row ?? []) };
  },
  write: () => undefined,
};

/** Consul does not tell when a root was replaced. Without that time, a root counts as one that only this datacenter has. */
function rootRows(members: PackedMap): readonly EntryRow[] {
  const rows = objectsIn(members, 'Roots').flatMap((root) => replicatedRow('root', root) ?? []);
  const roots = rows.map(({ value }) => JSON.parse(value) as CertificateRoot);
  const rotatedOutAt = roots.find(({ isActive }) => isActive)?.notBefore;
  return rows.map((row, at) =>
    roots[at]!.isActive ? row : { ...row, value: JSON.stringify({ rotatedOutAt, ...roots[at] }) },
  );
}

function gatewaysOf({ body }: Asked): object {
  const { datacenter, gateways, updatedAt } = JSON.parse(body) as FederationState;
  const MeshGateways = parseJson(encodeJson(gateways.map((gateway) => serviceHealthRecord.print(gateway, false))));
  return { Op: 'upsert', State: { Datacenter: datacenter, MeshGateways, UpdatedAt: updatedAt } };
}

/** What the servers of a secondary datacenter ask a primary that Consul runs. No client reaches these paths. */
export const replicationOperations: Readonly<Record<string, Read>> = {
  ...accessObjects('token', ['Token', 'Tokens', 'AccessorID'], [acl.aclTokenListRequest, acl.aclTokenBatchGetRequest]),
  ...accessObjects('policy', ['Policy', 'Policies', 'ID'], [acl.aclPolicyListRequest, acl.aclPolicyBatchGetRequest]),
  ...accessObjects('role', ['Role', 'Roles', 'ID'], [acl.aclRoleListRequest, acl.aclRoleBatchGetRequest]),
  'GET /v1/internal/replication/config': read(
    'ConfigEntry.ListAll',
    configEntryListAllRequest,
    allEntries,
    ({ query }) => ({ Kinds: query.all('kind') }),
    ({ rows, ResultsFilteredByACLs }) => {
      requireAll(ResultsFilteredByACLs, 'operator = "write", and to read all services and their intentions');
      return JSON.stringify(rows.map(itemOf));
    },
  ),
  'GET /v1/internal/replication/roots': read(
    'ConnectCA.Roots',
    dcSpecificRequest,
    unconverted,
    () => ({}),
    ({ members }) => JSON.stringify(rootRows(members).map(itemOf)),
  ),
  'GET /v1/internal/replication/gateways': read(
    'FederationState.List',
    dcSpecificRequest,
    indexedFederationStates,
    () => ({}),
    ({ States }) => {
      const rows = (States ?? []).map((state): EntryRow => {
        const { Datacenter: name, MeshGateways, UpdatedAt: updatedAt, CreateIndex, ModifyIndex } = state!;
        const value = JSON.stringify({ datacenter: name, gateways: instancesOf(MeshGateways), updatedAt });
        const indexes = { createIndex: Number(CreateIndex), modifyIndex: Number(ModifyIndex) };
        return { kind: FEDERATION_STATE, name: unscoped(name), value, session: '', ...indexes };
      });
      return JSON.stringify(rows.map(itemOf));
    },
  ),
  'PUT /v1/internal/replication/gateways': write({
    method: 'FederationState.Apply',
    forms: [federationStateRequest, flag],
    members: gatewaysOf,
  }),
  'PUT /v1/internal/connect/intermediate': write({
    method: 'ConnectCA.SignIntermediate',
    forms: [caSignRequest, text],
    members: ({ body }) => ({ CSR: (JSON.parse(body) as Json)['CSR'] }),
    print: (Certificate) => JSON.stringify({ Certificate }),
  }),
};
