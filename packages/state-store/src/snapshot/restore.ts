import type { KvEntry } from '@tribune/model';
import { sameRow } from '../commands/same-row';
import { decodeDeltas } from '../encoding/delta-codec';
import { levelMarkOf, NO_LEVEL_MARK, type LevelMark } from '../encoding/level-codec';
import { stagingMarkOf } from '../encoding/staging-codec';
import { Tables } from '../tables/tables';
import type { Delta } from '../view/delta';
import { Staging } from './staging';

/** Builds new tables from the chunks of a snapshot. The current tables are not changed until `finish`. */
export class RestoreBuilder {
  private readonly tables = new Tables();
  private staging: Staging | undefined;
  private levelMark = NO_LEVEL_MARK;

  /** @param current returns the tables that are replaced */
  constructor(
    private readonly current: () => Tables,
    private readonly onFinish: (tables: Tables, staging: Staging | undefined, mark: LevelMark) => void,
  ) {}

  push(chunk: Uint8Array): void {
    const levelMark = levelMarkOf(chunk);
    if (levelMark) return void (this.levelMark = levelMark);
    const mark = stagingMarkOf(chunk);
    if (mark) {
      this.staging = new Staging(mark.id, mark.indexMax, mark.next);
      return;
    }
    const tables = this.staging?.tables ?? this.tables;
    for (const delta of decodeDeltas(chunk)) putRow(tables, this.shared(tables, delta));
  }

  /** A follower has both states in memory until the end, and they differ in few rows. So they share those that are equal. */
  private shared(tables: Tables, delta: Delta): Delta {
    const table = this.current().table(delta.table);
    const known = table.size > 0 ? table.find(delta.row) : undefined;
    if (known && isEqual(known, delta.row)) return { ...delta, row: known } as Delta;
    if (delta.table !== 'checks' || !delta.row.serviceTags?.length) return delta;
    // A check shared the tags of its instance when it was written, and the memory guard has counted them once.
    const { tags = null } = tables.services.get(delta.row.node, delta.row.serviceId) ?? {};
    return sameRow({ tags }, { tags: delta.row.serviceTags })
      ? { ...delta, row: { ...delta.row, serviceTags: tags } }
      : delta;
  }

  finish(): void {
    this.onFinish(this.tables, this.staging, this.levelMark);
  }
}

function isEqual(a: object, b: object): boolean {
  const [one, other] = [a, b] as [Partial<KvEntry>, Partial<KvEntry>];
  return one.createIndex === other.createIndex && one.modifyIndex === other.modifyIndex && sameRow(a, b);
}

export function putRow(tables: Tables, delta: Delta): void {
  tables.table(delta.table).put(delta.row);
}
