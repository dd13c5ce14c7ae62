import { hash } from 'node:crypto';
import { parseTime } from '@tribune/http-api';
import { NAMESPACE, type Namespace } from '@tribune/model';
import type { ReadTables } from '@tribune/state-store';
import { DEFAULT_NAME, unscoped } from '@tribune/tenancy';
import { ACL_KINDS } from '../kinds';
import type { ObjectEntry } from '../objects/entries';
import { policyWithId, roleWithId, tokenWithAccessor } from '../objects/lookup';
import { namedDefaults } from '../objects/namespace-objects';
import type { Link, Token } from '../objects/objects';

/** Names one version of a token, policy, role or namespace. Only somebody who has that version can compute it, and it has no secret. */
export interface Fingerprint {
  readonly Kind: string;
  readonly ID: string;
  readonly Version: string;
}

export type CopyVerdict = 'current' | 'changed' | 'missing';

/** A request compares at most this many. */
export const FINGERPRINTS_MAX = 1_024;

export function fingerprintOf(tables: ReadTables, { kind: Kind, name, value }: ObjectEntry): Fingerprint {
  if (Kind === NAMESPACE)
    return { Kind, ID: name, Version: versionOfNamespace(tables, JSON.parse(value) as Namespace) };
  const { AccessorID: ID = name, Hash, CreateTime, ExpirationTime } = JSON.parse(value) as Partial<Token>;
  return { Kind, ID, Version: digest([Hash, ...[CreateTime, ExpirationTime].map((time) => time && parseTime(time))]) };
}

/** Compares a secondary's copy with the original in these tables. Names can be guessed, so a missing namespace counts as changed. */
export function verdictOn(tables: ReadTables, copy: Fingerprint): CopyVerdict {
  const original = originalOf(tables, copy);
  if (!original) return copy.Kind === NAMESPACE ? 'changed' : 'missing';
  return fingerprintOf(tables, original).Version === copy.Version ? 'current' : 'changed';
}

function originalOf(tables: ReadTables, { Kind, ID }: Fingerprint): ObjectEntry | undefined {
  if (Kind === ACL_KINDS.token) return tokenWithAccessor(tables, ID);
  if (Kind === ACL_KINDS.policy) return policyWithId(tables, ID);
  if (Kind === ACL_KINDS.role) return roleWithId(tables, ID);
  return Kind === NAMESPACE && /^[\w-]+$/.test(ID) ? tables.entries.get(NAMESPACE, unscoped(ID)) : undefined;
}

function versionOfNamespace(tables: ReadTables, { ID, DeletedAt, ACLs = {} }: Namespace): string {
  const { PolicyDefaults, RoleDefaults } = namedDefaults(tables, DEFAULT_NAME, ACLs);
  return digest([ID, DeletedAt !== undefined, idsOf(PolicyDefaults), idsOf(RoleDefaults)]);
}

const idsOf = (links: readonly Link[]): readonly string[] => links.map(({ ID }) => ID).sort();

const digest = (parts: readonly unknown[]): string => hash('sha256', JSON.stringify(parts), 'base64url').slice(0, 22);
