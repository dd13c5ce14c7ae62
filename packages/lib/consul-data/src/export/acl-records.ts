import { ACL_KINDS, policyJson, roleJson, tokenJson } from '@tribune/acl';
import * as api from '@tribune/http-api';
import type { ReadTables } from '@tribune/state-store';
import { formOf } from '../forms/described';
import { ACL_RECORD } from '../state/consul-acl';
import { recordOf, valueOf, type Exported } from './snapshot-record';

const token = formOf(api.tokenRecord);
const policy = formOf(api.policyRecord);
const role = formOf(api.roleRecord);
const bindingRule = formOf(api.bindingRuleRecord);
const authMethod = formOf(api.authMethodRecord);

export function* aclRecords(tables: ReadTables): Generator<Exported> {
  const { entries } = tables;
  for (const row of entries.ofKind(ACL_KINDS.token))
    yield recordOf(ACL_RECORD.token, token, tokenJson(tables, row, true, false));
  for (const row of entries.ofKind(ACL_KINDS.policy)) yield recordOf(ACL_RECORD.policy, policy, policyJson(row, false));
  for (const row of entries.ofKind(ACL_KINDS.role)) yield recordOf(ACL_RECORD.role, role, roleJson(tables, row, false));
  for (const row of entries.ofKind(ACL_KINDS.bindingRule))
    yield recordOf(ACL_RECORD.bindingRule, bindingRule, valueOf(row));
  for (const row of entries.ofKind(ACL_KINDS.authMethod)) {
    const method = valueOf(row) as { readonly Type: string };
    yield recordOf(ACL_RECORD.authMethod, authMethod, method);
    if (method.Type === 'oidc') yield { what: 'OIDC logins (they need Consul Enterprise)', name: row.name };
  }
}
