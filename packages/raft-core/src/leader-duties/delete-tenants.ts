import { declareSize, sleep } from '@tribune/platform';
import { NAMESPACE, namespaceOfEntry, PARTITION, TENANT_DELETED, type Namespace } from '@tribune/model';
import { frozenTables, type Command, type EntryRow } from '@tribune/state-store';
import { ANY_NAMESPACE, displayName, type Tenant } from '@tribune/tenancy';
import type { Duty, DutyCollaborators } from './duty';
import { isDeletedLast, isEntryOf, nextRemovals } from './tenant-contents';

const KINDS = [NAMESPACE, PARTITION];
/** Several deletions run at a time, so that a small one does not wait for a large one. */
const DELETIONS_MAX = 8;
const ENTRIES_PER_STEP = declareSize({ name: 'raft-core.deletedEntriesPerStep', default: 64, min: 2 });
const ENTRIES_PER_TURN = declareSize({ name: 'raft-core.examinedEntriesPerTurn', default: 4_096, min: 2 });
const RETRY_MS = 1_000;

/**
 * Empties the namespaces and partitions that have `DeletedAt`, and then removes their entries. Admission lets nothing new into them.
 * The tables are the only record of progress, so the next leader continues where this one stops.
 */
export class DeleteTenants implements Duty {
  readonly name = 'delete-tenants';
  private term = new AbortController();
  private running = new Set<string>();
  private unpark: (() => void) | undefined;

  constructor(private readonly collaborators: DutyCollaborators) {}

  begin(): void {
    this.term = new AbortController();
    this.running = new Set();
    this.look();
  }

  end(): void {
    this.term.abort();
    this.unpark?.();
  }

  private look(): void {
    const { view } = this.collaborators;
    const { running } = this;
    const { signal } = this.term;
    this.unpark?.();
    this.unpark = view.park(
      KINDS.map((kind) => `entries/${kind}`),
      () => queueMicrotask(() => signal.aborted || this.look()),
    );
    for (const row of KINDS.flatMap((kind) => view.tables.entries.ofKind(kind)).filter(isMarked)) {
      const id = `${row.kind}/${row.name}`;
      if (running.has(id) || running.size === DELETIONS_MAX) continue;
      running.add(id);
      void this.deleteWithRetries(row, signal).then(() => {
        running.delete(id);
        if (!signal.aborted) this.look();
      });
    }
  }

  private async deleteWithRetries(row: EntryRow, signal: AbortSignal): Promise<void> {
    const { clock, logger } = this.collaborators;
    const tenant = { [row.kind]: displayName(row.name) };
    for (let previous = ''; !signal.aborted; await sleep(clock, RETRY_MS, signal)) {
      try {
        await this.delete(row, signal);
        return logger.info('tenant deleted', tenant);
      } catch (error) {
        const reason = String(error);
        if (reason !== previous && !signal.aborted)
          logger.warn('deleting a tenant failed, retrying', { ...tenant, reason });
        previous = reason;
      }
    }
  }

  /** Entries come first: tokens end at once, and no rule for keys remains that could forbid their deletion. */
  private async delete(marked: EntryRow, signal: AbortSignal): Promise<void> {
    const { view } = this.collaborators;
    const { kind, name, createIndex } = marked;
    const scope = kind === PARTITION ? { partition: name, namespace: ANY_NAMESPACE } : namespaceOfEntry(name);
    // The deletion of a partition can remove a namespace first, and its name can then be used again.
    const step = async (commands: readonly Command[]): Promise<boolean> => {
      const isStillThere = view.tables.entries.get(kind, name)?.createIndex === createIndex;
      if (isStillThere) await this.propose(commands, signal);
      return isStillThere && commands.length > 0;
    };
    const deleteEntries = async (rows: readonly EntryRow[]): Promise<void> => {
      for (const batch of ENTRIES_PER_STEP.batches(rows)) await step(batch.map(deletionOf));
    };
    await deleteEntries((await this.entriesOf(scope, signal)).filter((row) => !isDeletedLast(row)));
    while (await step(nextRemovals(view.tables, scope)));
    await deleteEntries(await this.entriesOf(scope, signal));
    await step([deletionOf(marked)]);
  }

  /** Tokens, policies and roles are stored by their ids, so all entries are examined. */
  private async entriesOf(scope: Tenant, signal: AbortSignal): Promise<readonly EntryRow[]> {
    const { view, clock } = this.collaborators;
    const found: EntryRow[] = [];
    let examined = 0;
    for (const row of frozenTables(view.tables).entries.rows()) {
      if (isEntryOf(scope, row)) found.push(row);
      if (ENTRIES_PER_TURN.isReachedBy(++examined) && examined % ENTRIES_PER_TURN.value === 0)
        await sleep(clock, 0, signal);
    }
    return found;
  }

  private async propose(commands: readonly Command[], signal: AbortSignal): Promise<void> {
    signal.throwIfAborted();
    const results = await Promise.all(commands.map((command) => this.collaborators.propose(command, TENANT_DELETED)));
    for (const result of results) if (result.kind === 'failed') throw new Error(result.reason);
  }
}

const isMarked = ({ value }: EntryRow): boolean =>
  value.includes('"DeletedAt"') && (JSON.parse(value) as Namespace).DeletedAt !== undefined;

const deletionOf = ({ kind, name }: EntryRow): Command => ({ type: 'entry-delete', kind, name });
