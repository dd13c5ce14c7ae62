import { peeringOf, stateIn } from '@tribune/federation';
import {
  isDrain,
  isMaintenance,
  PEERING,
  SAVED_SNAPSHOT,
  SERF_HEALTH_CHECK_ID,
  type HealthCheck,
  type KvEntry,
} from '@tribune/model';
import { isIncident, type Change, type EntryRow } from '@tribune/state-store';

type Words = readonly [created: string, changed: string, deleted: string];

const OF_CATALOG: Words = ['registered', 'changed', 'removed'];
const OF_SESSION: Words = ['created', 'changed', 'ended'];
const OF_OTHERS: Words = ['created', 'changed', 'deleted'];

/** What a change did, in an operator's words: `registered`, `passing → critical`, `maintenance on`, `node failed`. */
export function actionOf(change: Change): string {
  switch (change.table) {
    case 'checks':
      return change.op === 'delete' ? removalOf(change.row) : checkAction(change.row, change.before);
    case 'kv':
      return change.op === 'delete' ? 'deleted' : keyAction(change.row, change.before);
    case 'nodes':
    case 'services':
      return actionIn(OF_CATALOG, change);
    case 'sessions':
      return actionIn(OF_SESSION, change);
    default:
      if (change.table === 'settings' && change.row.name === SAVED_SNAPSHOT) return 'saved';
      if (change.table === 'entries' && isIncident(change.row))
        return `protection ${change.op === 'put' ? 'on' : 'off'}`;
      if (change.table === 'entries' && change.row.kind === PEERING && change.op === 'put' && change.before)
        return peeringAction(change.row, change.before);
      return actionIn(OF_OTHERS, change);
  }
}

function actionIn([created, changed, deleted]: Words, change: Change): string {
  if (change.op === 'delete') return deleted;
  if (!change.before) return created;
  const isRecord = change.table === 'nodes' || change.table === 'services';
  return isRecord ? changedFields(change.before, change.row) : changed;
}

function peeringAction(row: EntryRow, beforeRow: EntryRow): string {
  const [before, after] = [stateIn(peeringOf(beforeRow)), stateIn(peeringOf(row))];
  return before === after ? 'changed' : `${before} → ${after}`;
}

const orderOf = (check: HealthCheck): string | undefined =>
  isMaintenance(check) ? 'maintenance' : isDrain(check) ? 'drain' : undefined;

function checkAction(check: HealthCheck, before: HealthCheck | undefined): string {
  const order = orderOf(check);
  if (order) return `${order} ${before ? 'reason changed' : 'on'}`;
  if (before && before.status === check.status) return changedFields(before, check);
  if (check.checkId === SERF_HEALTH_CHECK_ID) {
    if (check.status === 'critical') return 'node failed';
    return before ? 'node recovered' : 'node joined';
  }
  return before ? `${before.status} → ${check.status}` : `registered, ${check.status}`;
}

function removalOf(check: HealthCheck): string {
  const order = orderOf(check);
  if (order) return `${order} off`;
  return check.checkId === SERF_HEALTH_CHECK_ID ? 'node left' : 'removed';
}

function keyAction(entry: KvEntry, before: KvEntry | undefined): string {
  if (entry.session !== (before?.session ?? '')) return entry.session === '' ? 'unlocked' : 'locked';
  return before ? 'changed' : 'created';
}

/** `output` changes with each run of a check, and the indexes with every write. */
const WITHOUT_MEANING = new Set(['output', 'createIndex', 'modifyIndex']);

/** `changed port, tagged addresses` */
function changedFields<Row extends object>(before: Row, after: Row): string {
  const names = (Object.keys(after) as (keyof Row & string)[]).filter(
    (name) => !WITHOUT_MEANING.has(name) && textOf(before[name]) !== textOf(after[name]),
  );
  return ['changed', [...new Set(names.map(nameOf))].join(', ')].join(' ').trimEnd();
}

const textOf = (value: unknown): string =>
  JSON.stringify(value, (_, part: unknown) => (typeof part === 'bigint' ? String(part) : part)) ?? '';

/** `ownWeights` keeps the registered weights while an operator's weight replaces them. */
const nameOf = (field: string): string => (field === 'ownWeights' ? 'weights' : wordsOf(field));

const wordsOf = (name: string): string => name.replace(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);
