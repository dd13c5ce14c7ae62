import { ACL_MODE_SETTING, FEATURE_GATE_SETTING, SAVED_SNAPSHOT, WRITE_FREEZE } from '@tribune/model';
import { unscoped } from '@tribune/tenancy';
import { sameRow } from '../commands/same-row';
import type { Delta, EntryRow } from '../view/delta';
import type { Change } from './change';
import { protectionChange } from '../protection/incident';
import { isIncident, kindOfEntry } from './kind';

/** Members of entries that hold secrets, at any depth. */
const SECRET = /(?:secret|secretid|token|password|privatekey|pemkey|jwt)$/i;
/** Tokens are named by the hash of their secret. In the journal they have their public id. */
const TOKEN = 'acl-token';
/** The other settings are notes of the servers, and the secret of their token. */
const OPERATOR_SETTINGS: ReadonlySet<string> = new Set([
  ACL_MODE_SETTING,
  'autopilot',
  FEATURE_GATE_SETTING,
  SAVED_SNAPSHOT,
  WRITE_FREEZE,
]);

/**
 * The change as the journal keeps it, without secrets. Undefined if it is not recorded: rows that only servers write, changes of
 * nothing but indexes, marks of protected instances, and new output of a check.
 */
export function recordedChange(delta: Delta): Change | undefined {
  switch (delta.table) {
    case 'kv':
      return delta;
    case 'services':
      return delta.op === 'put' && delta.before && sameRow(unmarked(delta.row), unmarked(delta.before))
        ? undefined
        : delta;
    case 'nodes':
    case 'sessions':
      return delta.op === 'put' && delta.before && sameRow<object>(delta.row, delta.before) ? undefined : delta;
    case 'checks':
      return delta.op === 'put' && delta.before && sameRow(silent(delta.row), silent(delta.before)) ? undefined : delta;
    case 'entries':
      if (isIncident(delta.row)) return protectionChange(delta);
      return kindOfEntry(delta.row.kind) && withoutSecrets(delta);
    case 'settings':
      return OPERATOR_SETTINGS.has(delta.row.name) ? delta : undefined;
    case 'tombstones':
    case 'lockDelays':
    case 'coordinates':
    case 'indexes':
      return undefined;
  }
}

/** Protection marks many instances at once, and tells nothing that their checks do not. */
const unmarked = <Row extends { readonly isProtected?: boolean }>(instance: Row): Row => ({
  ...instance,
  isProtected: undefined,
});
const silent = <Row extends { readonly output: string }>(check: Row): Row => ({ ...check, output: '' });

function withoutSecrets(delta: Extract<Delta, { readonly table: 'entries' }>): Change {
  const row = publicEntry(delta.row);
  if (delta.op === 'delete') return { ...delta, row };
  return { ...delta, row, before: delta.before && publicEntry(delta.before) };
}

function publicEntry(entry: EntryRow): EntryRow {
  const value = withoutSecretMembers(entry.value);
  const name = entry.kind === TOKEN ? unscoped(String(value['AccessorID'] ?? '')) : entry.name;
  return { ...entry, name, value: JSON.stringify(value) };
}

function withoutSecretMembers(text: string): Readonly<Record<string, unknown>> {
  try {
    const isSecret = (name: string, member: unknown): boolean => typeof member === 'string' && SECRET.test(name);
    const value: unknown = JSON.parse(text, (name, member: unknown) => (isSecret(name, member) ? undefined : member));
    if (typeof value === 'object' && value !== null) return value as Readonly<Record<string, unknown>>;
  } catch {
    // The tables take any text.
  }
  // It may contain anything.
  return {};
}
