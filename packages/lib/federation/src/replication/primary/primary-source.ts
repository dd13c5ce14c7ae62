import { ACL_KINDS, BOOTSTRAP_SETTING } from '@tribune/acl';
import { OWNERSHIP, PRIMARY_STATUS, type Ownership } from '@tribune/model';
import type { Fence } from '@tribune/replica';
import type { EntryRow, ReadTables } from '@tribune/state-store';
import { ReplicationPaused, Source, type SourcePorts } from '../source/source';
import { areConsulsCopies, isBuiltIn, labelOf, wouldBeLost } from './own-objects';
import { ownershipIn } from './ownership';

/** The reason for a pause names this many objects. */
const NAMED_MAX = 5;
const ACL: readonly string[] = Object.values(ACL_KINDS);

/** The primary of this datacenter. Replication from it also pauses before it takes objects that this datacenter has had before. */
export class PrimarySource extends Source {
  constructor(
    datacenter: string,
    protected override readonly ports: SourcePorts & { readonly fence: Pick<Fence, 'pass'> },
  ) {
    super(datacenter, ports);
  }

  override get pause(): string | undefined {
    const { lost } = ownershipIn(this.ports.view.tables);
    if (super.pause !== undefined || !lost) return super.pause;
    const { datacenter } = this;
    const others = lost.count > lost.first.length ? ` and ${lost.count - lost.first.length} more` : '';
    return (
      `replication from ${datacenter} would delete or overwrite this datacenter's own objects (${lost.first.join(', ')}${others}): ` +
      `create those that you need in ${datacenter}, and run "tribune operator replication resume ${datacenter}" here, or remove primary_datacenter`
    );
  }

  /** Whether a shared object is from before this datacenter became a secondary, so that nothing may replace it yet. */
  isOwn(row: EntryRow): boolean {
    const { tables } = this.ports.view;
    const { ownUntil = Infinity, wasPrimary } = ownershipIn(tables);
    if (row.modifyIndex > ownUntil) return false;
    // Without a bootstrap, nobody could create ACL objects here. They are Consul's copies, and must stay revocable.
    const couldCreate = !ACL.includes(row.kind) || wasPrimary || tables.settings.get(BOOTSTRAP_SETTING);
    return Boolean(couldCreate) && !isBuiltIn(row);
  }

  /** Notes which objects are this datacenter's own. It must precede the first copy. */
  async noteOwnObjects(): Promise<void> {
    const { view, fence } = this.ports;
    while (ownershipIn(view.tables).ownUntil === undefined) {
      await fence.pass();
      const present = ownershipIn(view.tables);
      if (present.ownUntil !== undefined) return;
      await this.store({ ...present, ownUntil: present.wasPrimary ? view.revision : this.firstCopyIndex });
    }
  }

  /** Rejects with `ReplicationPaused` if a replication of these kinds would take any of the own objects. */
  async requireNoLoss(primary: ReadTables, kinds: Iterable<string>): Promise<void> {
    const own = this.ports.view.tables;
    const present = ownershipIn(own);
    if (present.ownUntil === 0) return;
    const areCopies = !present.wasPrimary && areConsulsCopies(primary, own, present.ownUntil ?? Infinity);
    const rows = areCopies ? [] : [...kinds].flatMap((kind) => own.entries.ofKind(kind));
    const lost = rows.filter((row) => this.isOwn(row) && wouldBeLost(row, primary, own));
    if (lost.length === 0) return void (await this.store({ ownUntil: 0 }));
    await this.store({ ...present, lost: { count: lost.length, first: lost.slice(0, NAMED_MAX).map(labelOf) } });
    const { pause } = this;
    if (pause !== undefined) throw new ReplicationPaused(pause);
    await this.requireNoLoss(primary, kinds);
  }

  /** An operator accepts only the loss that the pause has named. */
  override async resume(): Promise<boolean> {
    if (await super.resume()) return true;
    while (ownershipIn(this.ports.view.tables).lost) if (await this.store({ ownUntil: 0 })) return true;
    return false;
  }

  protected override isAboutPause(name: string): boolean {
    return name === OWNERSHIP.name || super.isAboutPause(name);
  }

  /** Data from 0.6.0 or earlier has no record, but a secondary has a status, and has met its primary before the first copy. */
  private get firstCopyIndex(): number {
    const { tables, revision } = this.ports.view;
    if (this.hasReplicated) return 0;
    return (tables.entries.get(PRIMARY_STATUS.kind, PRIMARY_STATUS.name) && this.row?.createIndex) ?? revision;
  }

  private async store(next: Ownership): Promise<boolean> {
    const { view, writes } = this.ports;
    const row = view.tables.entries.get(OWNERSHIP.kind, OWNERSHIP.name);
    const value = JSON.stringify(next);
    return value === row?.value || writes.ask({ type: 'entry-set', ...OWNERSHIP, value, cas: row?.modifyIndex ?? 0 });
  }
}
