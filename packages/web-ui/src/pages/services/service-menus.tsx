import { failureOf } from '../../live/row-state';
import type { ServiceRow } from '../../live/rows';
import { FilterMenu } from '../../parts/filter-menu';
import { kindOf, kindTitle } from './kind-title';

interface MenuProps {
  readonly rows: readonly ServiceRow[];
  readonly onChange: (value: string) => void;
}

export function KindMenu({ rows, kind, onChange }: MenuProps & { readonly kind: string }) {
  const kinds = [...new Set(rows.map(kindOf))].sort();
  return <FilterMenu title="Kind" values={kinds} titleOf={kindTitle} value={kind} onChange={onChange} />;
}

/** The reasons that several services have, the most frequent first. */
export function ReasonMenu({ rows, reason, onChange }: MenuProps & { readonly reason: string }) {
  const counts = new Map<string, number>();
  for (const { kind } of rows.map(failureOf)) if (kind !== '') counts.set(kind, (counts.get(kind) ?? 0) + 1);
  const reasons = [...counts].filter(([, count]) => count > 1).sort((a, b) => b[1] - a[1]);
  const titleOf = (kind: string): string => (counts.has(kind) ? `${counts.get(kind)!} × ${kind}` : kind);
  return (
    <FilterMenu
      title="Reason"
      values={reasons.map(([kind]) => kind)}
      titleOf={titleOf}
      value={reason}
      onChange={onChange}
    />
  );
}

export function TagMenu({ rows, tag, onChange }: MenuProps & { readonly tag: string }) {
  const tags = [...new Set(rows.flatMap(({ Tags }) => Tags ?? []))].sort();
  return <FilterMenu title="Tag" values={tags} value={tag} onChange={onChange} />;
}
