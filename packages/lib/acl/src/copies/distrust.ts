import { ACL_DISTRUST } from '@tribune/model';
import type { EntryRow, ReadTables } from '@tribune/state-store';
import { unscoped } from '@tribune/tenancy';
import { forbidden } from '../access-error';
import { ACL_KINDS, ANONYMOUS_ACCESSOR } from '../kinds';
import { builtinPolicy } from '../objects/builtin-policies';
import { tokenOf, type Token } from '../objects/objects';
import { entryKey, entryNamed } from '../resolution/policy-set';
import type { Rules } from '../resolution/shared-rules';

/** The copies of the primary's ACL objects that a secondary datacenter must not use. */
export interface Distrust {
  /** Why no copy at all is trusted. */
  readonly ofAll?: string | undefined;
  /** Is set while the primary confirms only global tokens. The others are refused once this wall time has passed. */
  readonly ofLocal?: { readonly deadlineMs: number; readonly isRefused: boolean } | undefined;
  /** The copies that differ from their originals, by {@link entryKey}. Each is trusted again once it has another modify index. */
  readonly outdated: Readonly<Record<string, number>>;
}

const parsed = new WeakMap<EntryRow, Distrust>();

export function distrustIn({ entries }: ReadTables): Distrust | undefined {
  const row = entries.get(ACL_DISTRUST.kind, ACL_DISTRUST.name);
  if (row && !parsed.has(row)) parsed.set(row, JSON.parse(row.value) as Distrust);
  return row && parsed.get(row);
}

/** Throws an `AccessError` if a token depends on such a copy. Leaving only the copy out could remove a `deny`. */
export function requireTrusted(tables: ReadTables, token: EntryRow, rules: Rules): void {
  const distrust = distrustIn(tables);
  if (!distrust) return;
  if (distrust.ofAll !== undefined && needsPrimary(tokenOf(token), rules)) throw forbidden(distrust.ofAll);
  if (distrust.ofLocal?.isRefused && tokenOf(token).Local && needsPrimary(tokenOf(token), rules))
    throw forbidden('replication is broken, and the primary datacenter cannot confirm the policies of a local token');
  if ([entryKey(token.kind, token.name), ...rules.dependsOn].some((key) => outdatedCopy(tables, distrust, key)))
    throw forbidden('the token or its permissions differ in the primary datacenter, and replication is broken');
}

/** Returns the copies that were found outdated, and have not been replaced since. */
export function outdatedCopies(tables: ReadTables): readonly EntryRow[] {
  const distrust = distrustIn(tables);
  return distrust ? Object.keys(distrust.outdated).flatMap((key) => outdatedCopy(tables, distrust, key) ?? []) : [];
}

function outdatedCopy({ entries }: ReadTables, { outdated }: Distrust, key: string): EntryRow | undefined {
  const [kind, name] = entryNamed(key);
  const row = entries.get(kind, unscoped(name));
  return row?.modifyIndex === outdated[key] ? row : undefined;
}

/** The primary can revoke nothing of a local token that has only identities and built-in policies. */
function needsPrimary({ Local, AccessorID }: Token, { source, dependsOn }: Rules): boolean {
  if (AccessorID === ANONYMOUS_ACCESSOR) return Boolean(source?.policies.length);
  const isCopy = ([kind, id]: readonly [string, string]): boolean =>
    kind === ACL_KINDS.role || (kind === ACL_KINDS.policy && !builtinPolicy(id));
  return !Local || [...dependsOn].map(entryNamed).some(isCopy);
}
