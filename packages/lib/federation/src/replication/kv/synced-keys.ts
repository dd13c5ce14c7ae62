import { hash } from 'node:crypto';
import { SYNCED_KEYS } from '@tribune/model';
import type { View } from '@tribune/state-store';
import { unscoped } from '@tribune/tenancy';
import type { ServerWrites } from '../server-writes';

interface StoredPart {
  readonly restored: string;
  /** The source's cluster ID. Versions up to 0.4.0 store none. */
  readonly cluster?: string;
  readonly keys: Readonly<Record<string, string>>;
}

/**
 * What both sides of a rule had in common, in entries named `<rule>/<part>`. Without it, a deleted key looks like one that is new on
 * the other side. When a backup is restored on one side, it is forgotten: the old values would look like changes.
 */
export class SyncedKeys {
  /** Fingerprints by key, in 256 parts, so that a change writes only a small part again. */
  private readonly parts = new Map<string, Map<string, string>>();
  private readonly changed = new Set<string>();

  constructor(
    private readonly rule: string,
    /** When a backup was last restored, on both sides. */
    private readonly restored: string,
    private readonly view: Pick<View, 'tables'>,
    private readonly writes: ServerWrites,
    /** Another cluster has had nothing in common with this one, so the keys that it lacks were not deleted. */
    private readonly cluster = '',
  ) {}

  get(name: string): string | undefined {
    return this.part(partOf(name)).get(name);
  }

  /** '' if neither side has the key. */
  set(name: string, fingerprint: string): void {
    const id = partOf(name);
    const part = this.part(id);
    if ((part.get(name) ?? '') === fingerprint) return;
    if (fingerprint === '') part.delete(name);
    else part.set(name, fingerprint);
    this.changed.add(id);
  }

  async save(): Promise<void> {
    for (const id of this.changed) {
      const where = { kind: SYNCED_KEYS, name: unscoped(`${this.rule}/${id}`) };
      const part = this.part(id);
      const stored: StoredPart = { restored: this.restored, cluster: this.cluster, keys: Object.fromEntries(part) };
      const value = JSON.stringify(stored);
      await this.writes.ask(
        part.size === 0 ? { type: 'entry-delete', ...where } : { type: 'entry-set', ...where, value },
      );
      this.changed.delete(id);
    }
  }

  private part(id: string): Map<string, string> {
    let part = this.parts.get(id);
    if (!part) {
      const row = this.view.tables.entries.get(SYNCED_KEYS, unscoped(`${this.rule}/${id}`));
      const stored = row && (JSON.parse(row.value) as StoredPart);
      const isValid = stored?.restored === this.restored && (!stored.cluster || stored.cluster === this.cluster);
      part = new Map(Object.entries(isValid ? stored.keys : {}));
      if (isValid && stored.cluster !== this.cluster) this.changed.add(id);
      this.parts.set(id, part);
    }
    return part;
  }
}

/** The indexes of the last restores, which change with the next one. */
export const lastRestores = (...sides: readonly Pick<View, 'tables'>[]): string =>
  sides.map(({ tables }) => tables.indexes.floor).join();

const partOf = (name: string): string => hash('sha256', name).slice(0, 2);
