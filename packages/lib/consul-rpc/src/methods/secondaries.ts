import {
  ACL_KINDS,
  enforce,
  flatPolicyJson,
  ifOwnedBy,
  policyWithId,
  roleJson,
  roleWithId,
  tokenJson,
  tokenWithAccessor,
  toRead,
  toWrite,
  type Requirement,
} from '@tribune/acl';
import { flag, text, type Form } from '@tribune/consul-data/forms';
import { decodeJson, importedHealthRecord, list } from '@tribune/http-api';
import { FEDERATION_STATE, type FederationState } from '@tribune/model';
import type { AuthorityApi } from '@tribune/protocol';
import { hasTenants, healthOf, latestEntryIndex, type EntryRow, type ReadTables } from '@tribune/state-store';
import { DEFAULT_TENANT, unscoped } from '@tribune/tenancy';
import { encodeBody } from '../http/request-body';
import {
  aclPolicyBatchGetRequest,
  aclPolicyBatchResponse,
  aclRoleBatchGetRequest,
  aclRoleBatchResponse,
  aclTokenBatchGetRequest,
  aclTokenBatchResponse,
} from '../structures/access';
import { caSignRequest } from '../structures/mesh';
import { federationStateRequest } from '../structures/operator';
import type { ReadOptions } from '../structures/read-options';
import { method, type Methods } from './method';

interface Batch<Request> {
  readonly kind: string;
  readonly needs: Requirement;
  readonly ids: (request: Request) => readonly string[] | null;
  readonly find: (tables: ReadTables, id: string) => EntryRow | undefined;
  readonly shape: (tables: ReadTables, row: EntryRow, hasTenants: boolean) => object;
  readonly member: string;
}

/** The whole of objects that a list has named. */
const batch = <Request extends ReadOptions>(
  request: Form<Request>,
  answer: Form<unknown>,
  { kind, needs, ids, find, shape, member }: Batch<Request>,
) =>
  method(request, answer, async (given, { state, signal }) => {
    const { value, ...meta } = await state.read(given, signal, (tables, grant) => {
      enforce(grant, needs);
      return {
        index: Math.max(1, latestEntryIndex(tables, [kind])),
        watch: [`entries/${kind}`],
        value: (ids(given) ?? []).flatMap((id) => {
          const row = ifOwnedBy(DEFAULT_TENANT, find(tables, id));
          return row ? [shape(tables, row, hasTenants(tables))] : [];
        }),
      };
    });
    return { [member]: value, ...meta };
  });

const gateways = list(importedHealthRecord);

/** What servers of Consul in other datacenters copy from this one, if it is their primary. */
export const secondaryMethods = (authority: AuthorityApi): Methods => ({
  'ACL.PolicyBatchRead': batch(aclPolicyBatchGetRequest, aclPolicyBatchResponse, {
    ...{ kind: ACL_KINDS.policy, needs: toRead.acl(), member: 'Policies' },
    ...{ ids: ({ PolicyIDs }) => PolicyIDs, find: policyWithId, shape: (_, row, isOn) => flatPolicyJson(row, isOn) },
  }),
  'ACL.RoleBatchRead': batch(aclRoleBatchGetRequest, aclRoleBatchResponse, {
    ...{ kind: ACL_KINDS.role, needs: toRead.acl(), member: 'Roles' },
    ...{ ids: ({ RoleIDs }) => RoleIDs, find: roleWithId, shape: roleJson },
  }),
  'ACL.TokenBatchRead': batch(aclTokenBatchGetRequest, aclTokenBatchResponse, {
    // With the secrets.
    ...{ kind: ACL_KINDS.token, needs: toWrite.acl(), member: 'Tokens' },
    ...{ ids: ({ AccessorIDs }) => AccessorIDs, find: tokenWithAccessor },
    shape: (tables, row, isOn) => tokenJson(tables, row, true, isOn),
  }),
  'ConnectCA.SignIntermediate': method(caSignRequest, text, async ({ CSR, Token }, { agent }) => {
    const { readRequest } = require('@tribune/formats/x509') as typeof import('@tribune/formats/x509');
    const { publicKey } = readRequest(CSR);
    const request = { datacenter: agent.datacenter ?? 'secondary', publicKey: publicKey + CSR };
    return (await authority.signIntermediate(request, Token)).certificate;
  }),
  'FederationState.Apply': method(federationStateRequest, flag, async ({ Op, State, Token }, { state, agent }) => {
    const { Datacenter: datacenter = '', MeshGateways, UpdatedAt: updatedAt = '' } = State ?? {};
    if (datacenter === '') throw new Error('invalid request: missing federation state datacenter');
    const entry = { kind: FEDERATION_STATE, name: unscoped(datacenter) };
    if (Op === 'delete') return state.write({ type: 'entry-delete', ...entry }, Token, agent);
    const given = decodeJson(encodeBody(MeshGateways), gateways, false) ?? [];
    const value: FederationState = { datacenter, gateways: given.map((one) => healthOf(one)), updatedAt };
    return state.write({ type: 'entry-set', ...entry, value: JSON.stringify(value) }, Token, agent);
  }),
});
