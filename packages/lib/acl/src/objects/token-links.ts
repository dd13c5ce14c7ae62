import { declareSize } from '@tribune/platform';
import type { EntryRow } from '@tribune/state-store';
import type { StoredName } from '@tribune/tenancy';
import type { Token } from './objects';

const NONE: ReadonlySet<StoredName> = new Set();

/** One question parses at most this many of the existing tokens, so that it does not hold the event loop for long. */
const PARSED_MAX = declareSize({ name: 'acl.parsedTokens', default: 2048, min: 2 });

/** The names of the tokens' entries, by the policies, roles, auth methods and services that the tokens name. Nothing is ever removed. */
export class TokenLinks {
  private readonly names = new Map<string, Set<StoredName>>();

  /** @param unread the existing tokens, which the first questions take out of this array */
  constructor(private readonly unread: EntryRow[]) {}

  add(row: EntryRow): void {
    for (const target of targetsOf(row)) this.names.set(target, (this.names.get(target) ?? new Set()).add(row.name));
  }

  /**
   * Returns undefined as long as some tokens are unread.
   *
   * @param target an id or a name, in lower case
   */
  to(target: string): ReadonlySet<StoredName> | undefined {
    const { unread } = this;
    for (const row of unread.splice(unread.length - PARSED_MAX.limit(unread.length))) this.add(row);
    return unread.length > 0 ? undefined : (this.names.get(target) ?? NONE);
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
