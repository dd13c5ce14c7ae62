import type { EntryRow } from '@tribune/state-store';
import type { StoredName } from '@tribune/tenancy';
import type { Token } from './objects';

const NONE: ReadonlySet<StoredName> = new Set();

/** The names of the tokens' entries, by the policies, roles, auth methods and services that the tokens name. Nothing is ever removed. */
export class TokenLinks {
  private readonly names = new Map<string, Set<StoredName>>();

  constructor(rows: readonly EntryRow[]) {
    for (const row of rows) this.add(row);
  }

  add(row: EntryRow): void {
    for (const target of targetsOf(row)) this.names.set(target, (this.names.get(target) ?? new Set()).add(row.name));
  }

  /** @param target an id or a name, in lower case */
  to(target: string): ReadonlySet<StoredName> {
    return this.names.get(target) ?? NONE;
  }
}

/** This runs while a write is applied, so it must not throw. It avoids `tokenOf`, which would keep each parsed token in memory. */
function targetsOf(row: EntryRow): readonly string[] {
  try {
    const { Policies, Roles, AuthMethod, ServiceIdentities, TemplatedPolicies } = JSON.parse(row.value) as Token;
    return [
      ...[...(Policies ?? []), ...(Roles ?? [])].map(({ ID }) => ID),
      AuthMethod,
      ...(ServiceIdentities ?? []).map(({ ServiceName }) => ServiceName),
      ...(TemplatedPolicies ?? []).map(({ TemplateVariables }) => TemplateVariables?.name),
    ].flatMap((target) => target?.toLowerCase() ?? []);
  } catch {
    return [];
  }
}
