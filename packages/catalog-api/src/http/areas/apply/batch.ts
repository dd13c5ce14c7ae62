/** Makes the one command that carries a plan out. */
import {
  ACL_KINDS,
  CONFIG_ENTRY_KINDS,
  encodeRecord,
  KEY_PROPOSAL,
  RECORD_SEAL,
  STAGED_KEY,
  TENANCY,
  type DirectoryRecord,
  type KvEntry,
} from '@tribune/model';
import { COMMAND_BYTES_MAX } from '@tribune/protocol';
import {
  encodeCommand,
  latestEntryIndex,
  type BatchCommand,
  type BatchOperation,
  type EntryCommand,
  type EntryRow,
} from '@tribune/state-store';
import type { Draft, Step } from './draft';
import { idText, isConfigEntry, isKeptWhole, KEY, type ObjectId } from './objects';
import { keptSecrets } from './secrets';

/** The leader adds the time, the author and the message. */
const BYTES_MAX = COMMAND_BYTES_MAX - 16_384;

/** Returns undefined if there is nothing to write. */
export function batchOf(draft: Draft): BatchCommand | undefined {
  if (draft.isUndoneAlready) return undefined;
  const isSame = draft.changes.length === 0 && lasting(draft.record) === lasting(recordAfter(draft));
  return isSame && !draft.unconfirmed ? undefined : commandOf(draft, [...draft.steps.values()]);
}

/** Returns what a record says beyond its last apply, in a form that can be compared. */
function lasting({ id, managed, borrowed, secrets }: DirectoryRecord): string {
  const sorted = (ids: readonly ObjectId[]): readonly string[] => ids.map(idText).sort();
  return JSON.stringify([id, sorted(managed), sorted(borrowed), secrets.toSorted()]);
}

/** The command that undoes an apply must fit into the log, too. */
export function sizeProblem(draft: Draft): string | undefined {
  const { changes, steps } = draft;
  const reverse = changes.map((step) => ({ ...step, before: step.after, after: step.before }));
  const fits = (some: readonly Step[]): boolean =>
    some.reduce((bytes, { before, after }) => bytes + (before === after ? 0 : (after?.value.length ?? 0)), 0) <=
      BYTES_MAX && encodeCommand(commandOf(draft, some)).length <= BYTES_MAX;
  if (fits([...steps.values()]) && fits(reverse)) return undefined;
  return `the old or new values of the changes, with the names of all objects, exceed ${BYTES_MAX / 1024} KiB: apply the changes in steps, or split the directory`;
}

function commandOf(draft: Draft, steps: readonly Step[]): BatchCommand {
  const { tables } = draft.stored;
  const [keys, entries] = [steps.filter(({ id }) => id.kind === KEY), steps.filter(({ id }) => id.kind !== KEY)];
  // A write of a key ends its canary and its proposal, which the plan must have shown.
  const ofKeys = keys.some(({ before, after }) => before !== after) ? [STAGED_KEY, KEY_PROPOSAL] : [];
  const ofRecord = draft.unconfirmed ? [RECORD_SEAL] : [];
  const kinds = [...new Set([TENANCY.kind, ...ofKeys, ...ofRecord, ...entries.flatMap(relatedKinds)])];
  return {
    type: 'batch',
    unchanged: { kinds, since: latestEntryIndex(tables, kinds) },
    operations: [...keys.flatMap(operationsOf), recordOperation(draft)].map((operation) => ({ kind: 'kv', operation })),
    entries: entries.flatMap(entryCommandsOf),
  };
}

/** Configuration entries must fit each other, and roles their policies. */
function relatedKinds({ id }: Step): readonly string[] {
  if (isConfigEntry(id)) return CONFIG_ENTRY_KINDS;
  return id.kind === ACL_KINDS.role ? [ACL_KINDS.role, ACL_KINDS.policy] : [id.kind];
}

function operationsOf({ id: { name: key }, before, after }: Step): readonly BatchOperation['operation'][] {
  const index = before?.modifyIndex ?? 0;
  if (after && after !== before) {
    const { value, flags } = after as KvEntry;
    return [{ verb: 'cas', key, value, flags, index }];
  }
  if (!before) return [];
  const check = { verb: 'check-index', key, index } as const;
  return after ? [check] : [check, { verb: 'delete', key }];
}

function recordOperation(draft: Draft): BatchOperation['operation'] {
  const { recordKey: key, stored } = draft;
  const index = stored.tables.kv.get(key)?.modifyIndex ?? 0;
  return { verb: 'cas', key, value: encodeRecord(recordAfter(draft)), flags: 0n, index };
}

function recordAfter(draft: Draft): DirectoryRecord {
  const { record, changes, undone, stored } = draft;
  return {
    serial: record.serial + 1,
    id: draft.id,
    managed: [...draft.managed.values()],
    borrowed: [...draft.borrowed.values()],
    secrets: keptSecrets(draft),
    changed: changes.map(({ id }) => id),
    final: changes.filter(({ before }) => before && !isKeptWhole(stored.tables, before)).map(({ id }) => id),
    undone,
  };
}

function entryCommandsOf({ before, after }: Step): readonly EntryCommand[] {
  if (before === after) return [];
  const { kind, name, value, session } = (after ?? before) as EntryRow;
  return [after ? { type: 'entry-set', kind, name, value, session } : { type: 'entry-delete', kind, name }];
}
