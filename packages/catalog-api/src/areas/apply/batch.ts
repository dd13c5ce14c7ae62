/** Makes the one command that carries a plan out. */
import { ACL_KINDS, CONFIG_ENTRY_KINDS, TENANCY, type KvEntry } from '@tribune/model';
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
import { idText, isConfigEntry, isKeptWhole, KEY } from './objects';
import { encodeRecord } from './record';

/** The leader adds the time, the author and the message. */
const BYTES_MAX = COMMAND_BYTES_MAX - 16_384;

/** Returns undefined if there is nothing to write. */
export function batchOf(draft: Draft): BatchCommand | undefined {
  const { changes, record, managed } = draft;
  const managesSame = record.managed.length === managed.size && record.managed.every((id) => managed.has(idText(id)));
  return changes.length === 0 && managesSame ? undefined : commandOf(draft, [...draft.steps.values()]);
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
  const kinds = [...new Set([TENANCY.kind, ...entries.flatMap(relatedKinds)])];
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

function recordOperation({
  recordKey: key,
  record,
  managed,
  changes,
  stored: { tables },
}: Draft): BatchOperation['operation'] {
  const value = encodeRecord({
    serial: record.serial + 1,
    managed: [...managed.values()],
    changed: changes.map(({ id }) => id),
    final: changes.filter(({ before }) => before && !isKeptWhole(tables, before)).map(({ id }) => id),
  });
  return { verb: 'cas', key, value, flags: 0n, index: tables.kv.get(key)?.modifyIndex ?? 0 };
}

function entryCommandsOf({ before, after }: Step): readonly EntryCommand[] {
  if (before === after) return [];
  const { kind, name, value, session } = (after ?? before) as EntryRow;
  return [after ? { type: 'entry-set', kind, name, value, session } : { type: 'entry-delete', kind, name }];
}
