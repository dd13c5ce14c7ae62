import { entryOf, kindNamed, textOf } from '@tribune/config-entry';
import type { PackedValue } from '@tribune/formats/msgpack';
import type { EntryRow } from '@tribune/state-store';
import { configEntryRequestOf } from './consul-config-entry';
import { fitsOthers } from './consul-entry-rules';
import { addressEntry, releaseEntry } from './consul-virtual-log';
import { rejectIf, type EntryContent, type ReplayStep } from './replay-step';

/** Replays a request that writes or deletes a configuration entry. */
export function replayConfigEntry(step: ReplayStep, value: PackedValue): void {
  const request = configEntryRequestOf(value);
  if (typeof request === 'string') return step.leaveOut(request);
  const { operation, row } = request;
  const former = step.tables.entries.named(row.kind, row.name);
  rejectIf(operation.endsWith('cas') && row.modifyIndex !== (former?.modifyIndex ?? 0));
  if (operation.startsWith('delete')) deleteEntry(step, row);
  else writeEntry(step, operation.includes('with-status') ? row : withFormerStatus(row, former));
}

/** Only Consul's controllers write the status of a gateway or a route. */
function withFormerStatus(row: EntryRow, former: EntryRow | undefined): EntryContent {
  const entry = kindNamed(row.kind)!.replace?.(entryOf(row), former && entryOf(former));
  return entry ? { ...row, value: textOf(entry) } : row;
}

/** Names have no letter case in Consul: a new spelling takes the place of the former one. */
export function writeEntry(step: ReplayStep, content: EntryContent): void {
  const { kind, name } = content;
  const former = step.tables.entries.named(kind, name);
  rejectIf(!fitsOthers({ kind, name, entry: entryOf(content) }, step.tables));
  addressEntry(step, content, former);
  step.set(content, former);
}

export function deleteEntry(step: ReplayStep, { kind, name }: Pick<EntryRow, 'kind' | 'name'>): void {
  const former = step.tables.entries.named(kind, name);
  if (!former) return;
  rejectIf(!fitsOthers({ kind, name, entry: undefined }, step.tables));
  step.remove(former);
  releaseEntry(step, former);
}
