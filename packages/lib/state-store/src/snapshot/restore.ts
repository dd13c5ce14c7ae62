import { decodeDeltas } from '../encoding/delta-codec';
import { levelMarkOf, NO_LEVEL_MARK, type LevelMark } from '../encoding/level-codec';
import { stagingMarkOf } from '../encoding/staging-codec';
import { Tables } from '../tables/tables';
import type { Delta } from '../view/delta';
import { putShared } from './shared-row';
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
    const [tables, other] = this.staging ? [this.staging.tables, this.tables] : [this.tables, this.current()];
    for (const delta of decodeDeltas(chunk)) putShared(tables, delta, other);
  }

  finish(): void {
    this.onFinish(this.tables, this.staging, this.levelMark);
  }
}

export function putRow(tables: Tables, delta: Delta): void {
  tables.table(delta.table).put(delta.row);
}
