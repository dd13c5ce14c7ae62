import { declareSize, sleep, type Clock } from '@tribune/platform';
import { DELETED_PEERING, PEER_EXPORTS, PEER_MESH, PEERING } from '@tribune/model';
import type { Fence } from '@tribune/replica';
import type { View } from '@tribune/state-store';
import { unscoped, type StoredName } from '@tribune/tenancy';
import type { ServerWrites } from '../../replication/server-writes';
import { peeringOf, peeringWithId, type Peering } from '../peering';
import { allImported, type ImportedEntry } from './imported-rows';

const ATTEMPTS_MAX = 20;
const DELETED_MAX = 64;
/** Milliseconds. */
const FAREWELL_MS = 3_000;
/** Commands that wait for the log at the same time. */
const TOGETHER_MAX = declareSize({ name: 'federation.peeringCommandsAtOnce', default: 256, min: 2 });

/** Peerings and what was imported by them, as the servers write them. */
export class PeeringRows {
  constructor(
    readonly view: View,
    private readonly writes: ServerWrites,
    private readonly fence: Pick<Fence, 'pass'>,
  ) {}

  /** Waits until the view has all that was written before, at any server. */
  async current(): Promise<void> {
    await this.fence.pass();
  }

  /** `edit` returns undefined for no change. It runs again if somebody else has changed the peering meanwhile. */
  async change(id: string, edit: (before: Peering) => Peering | undefined, reason: string): Promise<void> {
    for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
      const before = peeringWithId(this.view.tables, id);
      const next = before && edit(before);
      if (!next) return;
      const { modifyIndex: cas } = this.view.tables.entries.get(PEERING, before.Name)!;
      const command = {
        type: 'entry-set',
        kind: PEERING,
        name: before.Name,
        value: JSON.stringify(next),
        cas,
      } as const;
      if (await this.writes.ask(command, reason)) return;
    }
    throw new Error('too many changes of the peering at the same time');
  }

  /** The other cluster has deleted it. What was imported goes, and the peering stays for the operator to see. */
  async terminate({ ID, Name }: Peering): Promise<void> {
    const edit = (before: Peering): Peering | undefined =>
      before.State === 'TERMINATED' ? undefined : { ...before, State: 'TERMINATED', isFailing: undefined };
    await this.change(ID, edit, 'the peer has deleted the peering');
    await this.forget(Name);
  }

  /** Everything that was imported from a peer. */
  async forget(peer: StoredName): Promise<void> {
    const { tables } = this.view;
    const mesh = tables.entries.spellings(PEER_MESH, peer).map(({ kind, name }) => ({ kind, name }));
    await this.write([...mesh, ...allImported(tables, peer)]);
  }

  /** What was imported from clusters that are peers no more: a server has stopped while it deleted them. */
  async forgetStrangers(): Promise<void> {
    const { entries } = this.view.tables;
    for (const { name } of entries.ofKind(PEER_EXPORTS)) {
      const row = entries.get(PEERING, name);
      if (!row || peeringOf(row).State !== 'ACTIVE') await this.forget(name);
    }
  }

  async write(entries: readonly ImportedEntry[]): Promise<void> {
    for (const batch of TOGETHER_MAX.batches(entries))
      await Promise.all(
        batch.map(({ kind, name, value }) =>
          this.writes.ask(
            value === undefined ? { type: 'entry-delete', kind, name } : { type: 'entry-set', kind, name, value },
          ),
        ),
      );
  }

  /** Some peers never come back: only the latest ones are remembered. */
  rememberDeleted(peering: Peering): Promise<void> {
    const known = this.view.tables.entries.ofKind(DELETED_PEERING).sort((a, b) => b.createIndex - a.createIndex);
    const former = known.slice(DELETED_MAX - 1).map(({ kind, name }) => ({ kind, name }));
    return this.write([
      ...former,
      { kind: DELETED_PEERING, name: unscoped(peering.ID), value: JSON.stringify(peering) },
    ]);
  }

  /** Waits for a moment until the other cluster knows that it was deleted. */
  async farewell({ ID }: Peering, clock: Clock): Promise<void> {
    const isKnown = (): boolean => this.view.tables.entries.get(DELETED_PEERING, unscoped(ID)) === undefined;
    const endMs = clock.monotonicMs() + FAREWELL_MS;
    while (!isKnown() && clock.monotonicMs() < endMs)
      await sleep(clock, FAREWELL_MS, undefined, (wake) => this.view.park([`entries/${DELETED_PEERING}`], wake));
  }

  /** Peerings that were deleted here, and whose other cluster does not know it yet. */
  get deleted(): readonly Peering[] {
    return this.view.tables.entries.ofKind(DELETED_PEERING).map(peeringOf);
  }

  /** The other cluster knows it. */
  forgetDeleted = ({ ID }: Peering): Promise<void> => this.write([{ kind: DELETED_PEERING, name: unscoped(ID) }]);
}
