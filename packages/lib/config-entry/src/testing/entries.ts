import { DEFAULT_TENANT, type Tenant } from '@tribune/tenancy';
import type { Entries } from '../entries';
import type { Entry, Kind } from '../kind';
import { kindNamed } from '../kinds';
import { oneNamed } from '../name';
import { decodeEntry } from '../schema/decode-entry';

/** Entries as clients write them. */
export const entriesOf = (...given: readonly Given[]): Entries => decoded(given, undefined);

/** The same in a cluster with tenants. */
export const tenantEntriesOf = (...given: readonly Given[]): Entries => decoded(given, DEFAULT_TENANT);

interface Given {
  readonly Kind: string;
  readonly Name: string;
}

function decoded(given: readonly Given[], tenant: Tenant | undefined): Entries {
  const stored = given.map((one) => {
    const kind = kindNamed(one.Kind)!;
    const entry = decodeEntry(kind, one, tenant);
    if (typeof entry === 'string') throw new Error(entry);
    return kind.normalize?.(entry) ?? entry;
  });
  return {
    hasTenants: tenant !== undefined,
    get: <E extends Entry>({ kind }: Kind<E>, name: string) =>
      oneNamed(
        stored.filter((one) => one.Kind === kind),
        name,
        ({ Name }) => Name,
      ) as E | undefined,
    ofKind: <E extends Entry>({ kind }: Kind<E>) =>
      stored.filter((one) => one.Kind === kind) as readonly unknown[] as E[],
  };
}
