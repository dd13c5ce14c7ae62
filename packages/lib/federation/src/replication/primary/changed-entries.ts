import type { EntryRow, View } from '@tribune/state-store';
import { ChangedRows } from '../changed-rows';

export type EntryName = Pick<EntryRow, 'kind' | 'name'>;

/** The entries of some kinds that have changed in one of several views. */
export class ChangedEntries extends ChangedRows<EntryName> {
  constructor(kinds: ReadonlySet<string>, views: readonly Pick<View, 'tables' | 'follow'>[]) {
    super();
    const take = ({ kind, name }: EntryRow): void => {
      if (kinds.has(kind)) this.add(`${kind}/${name}`, { kind, name });
    };
    for (const view of views) {
      for (const kind of kinds) view.tables.entries.ofKind(kind).forEach(take);
      this.follow(view, 'entries', take);
    }
  }
}
