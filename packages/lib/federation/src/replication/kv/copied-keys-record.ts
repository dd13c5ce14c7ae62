import { COPIED_KEYS } from '@tribune/model';
import type { ReadTables, View } from '@tribune/state-store';
import type { ServerWrites } from '../server-writes';
import type { CopiedKeys, KeyRange } from './loops';
import { ruleId, type ReplicationRule } from './rule';

export function copiedKeys({ entries }: ReadTables): readonly CopiedKeys[] {
  const row = entries.get(COPIED_KEYS.kind, COPIED_KEYS.name);
  return row ? (JSON.parse(row.value) as readonly CopiedKeys[]) : [];
}

/** Tells other datacenters what this one copies, so that they notice loops. */
export class CopiedKeysRecord {
  private readonly byRule = new Map<string, CopiedKeys>();

  constructor(private readonly collaborators: { readonly view: Pick<View, 'tables'>; readonly writes: ServerWrites }) {}

  async put(rule: ReplicationRule, origins: readonly KeyRange[]): Promise<void> {
    this.byRule.set(ruleId(rule), { prefix: rule.destination, origins });
    await this.save();
  }

  /** There are no rules any more, though a former configuration may have had some. Never rejects. */
  async clear(): Promise<void> {
    if (copiedKeys(this.collaborators.view.tables).length > 0) await this.save().catch(() => undefined);
  }

  private async save(): Promise<void> {
    const { view, writes } = this.collaborators;
    const value = JSON.stringify([...this.byRule.values()]);
    if (value === view.tables.entries.get(COPIED_KEYS.kind, COPIED_KEYS.name)?.value) return;
    await writes.ask({ type: 'entry-set', ...COPIED_KEYS, value });
  }
}
