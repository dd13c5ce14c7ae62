import {
  ACL_KINDS,
  CERTIFICATE_ROOT,
  CLUSTER_ID,
  CONFIG_ENTRY_KINDS,
  hasTenants,
  NAMESPACE,
  PARTITION,
  PEERING,
  PREPARED_QUERY,
  TENANCY,
} from '@tribune/model';
import { isQualified } from '@tribune/tenancy';
import { sameRow } from '../commands/same-row';
import { Tables, type ReadTables } from '../tables/tables';
import type { Delta, EntryRow, Rows, TableName } from '../view/delta';
import { isOwnClusterId, KeptRecords } from './kept-records';
import { isTenantEntry } from './kept-tenants';

const INTENTIONS = 'service-intentions';

/** The records that a plan counts, under the names that users know: a table, or kinds of entries. */
const SUBJECTS = {
  keys: 'kv',
  nodes: 'nodes',
  'service instances': 'services',
  'configuration entries': CONFIG_ENTRY_KINDS.filter((kind) => kind !== INTENTIONS),
  'services with intentions': [INTENTIONS],
  'prepared queries': [PREPARED_QUERY],
  sessions: 'sessions',
  'ACL tokens': [ACL_KINDS.token],
  'ACL policies': [ACL_KINDS.policy],
  'ACL roles': [ACL_KINDS.role],
  'ACL auth methods': [ACL_KINDS.authMethod],
  'ACL binding rules': [ACL_KINDS.bindingRule],
  namespaces: [NAMESPACE],
  'admin partitions': [PARTITION],
  peerings: [PEERING],
  'CA roots': [CERTIFICATE_ROOT],
} as const satisfies Record<string, TableName | readonly string[]>;

export type RestoreSubject = keyof typeof SUBJECTS;

const SUBJECT_NAMES = Object.keys(SUBJECTS) as readonly RestoreSubject[];
/** Kinds have the prefix `entries/`. */
const SUBJECT_OF: ReadonlyMap<string, RestoreSubject> = new Map(
  SUBJECT_NAMES.flatMap((subject) => {
    const place: TableName | readonly string[] = SUBJECTS[subject];
    return (typeof place === 'string' ? [place] : place.map((kind) => `entries/${kind}`)).map((one) => [one, subject]);
  }),
);
const ROWS_PER_STEP = 4_096;

export interface RestoreEffect {
  readonly subject: RestoreSubject;
  added: number;
  changed: number;
  removed: number;
  /** Present records that stay as they are, although the backup lacks them or has another version. */
  kept: number;
  /** Records of the backup that do not return. */
  leftOut: number;
}

type RowAfter = KeptRecords['rowAfter'];

/** Counts the effects of one way to restore. */
class Tally {
  readonly effects = new Map<RestoreSubject, RestoreEffect>(
    SUBJECT_NAMES.map((subject) => [subject, { subject, added: 0, changed: 0, removed: 0, kept: 0, leftOut: 0 }]),
  );

  constructor(private readonly rowAfter: RowAfter) {}

  /** Counts a present row as if the backup lacked it. */
  assumeMissing<T extends TableName>(subject: RestoreSubject, table: T, present: Rows[T], count = 1): void {
    this.effects.get(subject)![this.rowAfter(table, undefined, present) ? 'kept' : 'removed'] += count;
  }

  addSaved<T extends TableName>(subject: RestoreSubject, table: T, saved: Rows[T], present: Rows[T] | undefined): void {
    const effect = this.effects.get(subject)!;
    const after = this.rowAfter(table, saved, present);
    if (!present) return void effect[after ? 'added' : 'leftOut']++;
    this.assumeMissing(subject, table, present, -1);
    if (!after) effect.removed++;
    else if (after !== present && !sameRow(after, present)) effect.changed++;
    else if (!sameRow(saved, present)) effect.kept++;
  }
}

/** Finds what a restore would do. It reads the backup's rows once, in their order, and keeps only its sessions and tenants. */
export class RestorePlan {
  /** Whether this cluster has saved the backup. It is undefined until the backup's cluster ID has been read. */
  private isOwn: boolean | undefined;
  private readonly saved = new Tables();
  private readonly kept: KeptRecords;
  private readonly whole = new Tally((_table, saved) => saved);
  private readonly inPlace = new Tally((table, saved, present) => this.kept.rowAfter(table, saved, present));
  private tallies: readonly Tally[] = [this.whole, this.inPlace];
  private markedName: string | undefined;

  /** @param present must not change meanwhile */
  constructor(
    private readonly present: ReadTables,
    restoresAcls: boolean,
  ) {
    this.kept = new KeptRecords(present, this.saved, { restoresAcls, index: 0 });
  }

  get isOwnBackup(): boolean {
    return this.isOwn ?? false;
  }

  add(deltas: readonly Delta[]): void {
    for (const delta of deltas) {
      const { table, row } = delta;
      this.note(delta);
      const subject = SUBJECT_OF.get(delta.table === 'entries' ? `entries/${delta.row.kind}` : table);
      if (!subject) continue;
      const present = (this.present as Tables).table(table).find(row);
      for (const tally of this.tallies) tally.addSaved(subject, table, row, present);
    }
  }

  /** Says why the restore would be refused, after the last row. */
  get obstacle(): string | undefined {
    if (!this.isOwn) return undefined;
    const { tenants } = this.kept;
    const present = this.present.entries.get(TENANCY.kind, TENANCY.name);
    if (this.markedName !== undefined && !hasTenants(this.saved) && tenants.entryAfter(undefined, present))
      return `tenancy stays enabled, but the snapshot's name ${JSON.stringify(this.markedName)} begins with the control character U+001F`;
    return tenants.obstacle;
  }

  /** Returns the effects that are not zero, after the last row. It reads all present rows, in steps. */
  *effects(): Generator<void, readonly RestoreEffect[]> {
    const tally = this.isOwn ? this.inPlace : this.whole;
    let count = 0;
    for (const subject of SUBJECT_NAMES) {
      const place: TableName | readonly string[] = SUBJECTS[subject];
      const table: TableName = typeof place === 'string' ? place : 'entries';
      for (const row of this.presentRows(place)) {
        tally.assumeMissing<TableName>(subject, table, row);
        if (++count % ROWS_PER_STEP === 0) yield;
      }
    }
    return [...tally.effects.values()].filter(({ subject: _subject, ...counts }) =>
      Object.values(counts).some(Boolean),
    );
  }

  private presentRows(place: TableName | readonly string[]): Iterable<Rows[TableName]> {
    const present = this.present as Tables;
    return typeof place === 'string'
      ? present.table(place).rows()
      : place.flatMap((kind) => present.entries.ofKind(kind));
  }

  private note(delta: Delta): void {
    if (delta.table === 'sessions') this.saved.sessions.put(delta.row);
    else if (delta.table === 'entries') this.noteEntry(delta.row);
    this.markedName ??= namesOf(delta).find(isQualified);
  }

  private noteEntry(row: EntryRow): void {
    if (isTenantEntry(row)) this.saved.entries.put(row);
    if (row.kind !== CLUSTER_ID.kind) return;
    this.isOwn = isOwnClusterId(this.present, row);
    this.tallies = [this.isOwn ? this.inPlace : this.whole];
  }
}

/** Without tenancy, these can begin like the names of a tenant. */
function namesOf({ table, row }: Delta): readonly string[] {
  if (table === 'kv') return [row.key];
  if (table === 'nodes') return [row.node];
  if (table === 'services') return [row.id, row.service];
  if (table === 'checks') return [row.checkId];
  return table === 'entries' && CONFIG_ENTRY_KINDS.includes(row.kind) ? [row.name] : [];
}
