import { SIGNING_AUTHORITY, type SigningAuthority } from '@tribune/model';
import type { View } from '@tribune/state-store';

/** Undefined until the first leader of the datacenter has created it. */
export function signingAuthority({ tables }: Pick<View, 'tables'>): SigningAuthority | undefined {
  const row = tables.entries.get(SIGNING_AUTHORITY.kind, SIGNING_AUTHORITY.name);
  return row && (JSON.parse(row.value) as SigningAuthority);
}
