import {
  policyRecord,
  policySummaryRecord,
  roleRecord,
  tokenRecord,
  type PrintedRecord,
  type RecordOf,
  type RecordType,
} from '@tribune/http-api';
import type { EntryRow, ReadTables } from '@tribune/state-store';
import { hasBlocks } from '../rules/parse-rules';
import { builtinPolicy, rulesWithAllTenants } from './builtin-policies';
import { namedLinks, POLICY, ROLE } from './links';
import { policyOf, roleOf, tokenOf, type Owned, type Policy } from './objects';
import { ownerOf, shownOwner } from './ownership';

type Json = Readonly<Record<string, unknown>>;

/** Stored objects lack the members that are empty, which are not printed, either. */
const printed = <M, Stored extends Owned>(type: RecordType<M>, stored: Stored, hasTenants: boolean): PrintedRecord<M> =>
  type.print((hasTenants ? { ...stored, ...shownOwner(stored) } : stored) as unknown as RecordOf<M>, hasTenants);

/** Shown instead of a secret to those who may only read. */
const HIDDEN = '<hidden>';

const indexes = ({ createIndex, modifyIndex }: EntryRow) => ({ CreateIndex: createIndex, ModifyIndex: modifyIndex });

/** With the present names of policies and roles. */
export function tokenJson(tables: ReadTables, row: EntryRow, showsSecret: boolean, hasTenants: boolean): Json {
  const token = tokenOf(row);
  const owner = ownerOf(token);
  return printed(
    tokenRecord,
    {
      ...token,
      ...indexes(row),
      SecretID: showsSecret ? token.SecretID : HIDDEN,
      Policies: namedLinks(POLICY, tables, owner, token.Policies),
      Roles: namedLinks(ROLE, tables, owner, token.Roles),
      AuthMethodNamespace: token.AuthMethod && (token.AuthMethodNamespace ?? owner.namespace),
    },
    hasTenants,
  );
}

export function roleJson(tables: ReadTables, row: EntryRow, hasTenants: boolean): Json {
  const role = roleOf(row);
  return printed(
    roleRecord,
    {
      ...role,
      ...indexes(row),
      Policies: namedLinks(POLICY, tables, ownerOf(role), role.Policies),
    },
    hasTenants,
  );
}

export function policyJson(row: EntryRow, hasTenants: boolean): Json {
  const policy = policyOf(row);
  const BlocksIgnored = hasTenants && !policy.Namespace && !policy.HasBlocks && hasBlocks(policy.Rules);
  return printed(policyRecord, { ...policy, BlocksIgnored, ...indexes(row) }, hasTenants);
}

/** For users, a built-in policy shows the blocks by which it covers all tenants. Agents add those themselves. */
export function shownPolicyJson(row: EntryRow, hasTenants: boolean): Json {
  const policy = policyOf(row);
  const json = policyJson(row, hasTenants);
  return hasTenants && builtinPolicy(policy.ID) ? { ...json, Rules: rulesWithAllTenants(policy) } : json;
}

/** A policy that stands for an identity or a template. It has no entry. */
export const syntheticJson = (policy: Policy, hasTenants: boolean): Json =>
  printed(policyRecord, { ...policy, CreateIndex: 0, ModifyIndex: 0 }, hasTenants);

/** In lists, policies have no rules. */
export const policySummaryJson = (row: EntryRow, hasTenants: boolean): Json =>
  printed(policySummaryRecord, { Datacenters: null, ...policyOf(row), ...indexes(row) }, hasTenants);
