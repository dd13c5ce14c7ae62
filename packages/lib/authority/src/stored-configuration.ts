import { AUTHORITY_CONFIGURATION, type AuthorityConfiguration } from '@tribune/model';
import type { EntryRow, View } from '@tribune/state-store';

export interface StoredConfiguration {
  readonly configuration: AuthorityConfiguration;
  /** Undefined until the first leader has stored it. */
  readonly row?: EntryRow;
}

/** The configuration of the certificate authority. */
export function storedConfiguration(
  { tables }: Pick<View, 'tables'>,
  initial: AuthorityConfiguration,
): StoredConfiguration {
  const row = tables.entries.get(AUTHORITY_CONFIGURATION.kind, AUTHORITY_CONFIGURATION.name);
  return { configuration: row ? (JSON.parse(row.value) as AuthorityConfiguration) : initial, row };
}
