import { may, tokenOf, tokenWithAccessor, toRead, type Authorizer } from '@tribune/acl';
import { concernsKey, keyRules, type KeyRules } from '@tribune/config-entry';
import { StoredEntries } from '@tribune/config-entry/stored-entries';
import {
  KEY_PROPOSAL,
  KEY_RULES,
  keyChangeIn,
  STAGED_KEY,
  WITHDRAWN_PROPOSAL,
  type KeyChange,
  type KvEntry,
} from '@tribune/model';
import { formatTime } from '@tribune/http-api';
import { tenantOfRow, type EntryRow, type ReadTables } from '@tribune/state-store';
import { localName, qualifyLike, tenantOf, type StoredName } from '@tribune/tenancy';
import { tenantJson } from '../../../tenant-json';

/** What the changes of keys depend on, besides the keys. */
export const CHANGE_KINDS = [KEY_PROPOSAL, STAGED_KEY, KEY_RULES] as const;
export const CHANGE_TOPICS = CHANGE_KINDS.map((of) => ({ kind: 'entries', of }) as const);

/** A change with its entry. */
export interface StoredChange {
  readonly row: EntryRow;
  readonly change: KeyChange;
  readonly state: 'waiting' | 'staged' | 'ended' | 'outdated';
}

const rulesIn = (tables: ReadTables): readonly KeyRules[] => new StoredEntries(tables).ofKind(keyRules);

const concerns = ({ Name, Keys }: KeyRules, key: string): boolean => concernsKey(qualifyLike(Name, Keys), key);

export const rulesFor = (tables: ReadTables, key: string): readonly KeyRules[] =>
  rulesIn(tables).filter((rule) => concerns(rule, key));

export function needingApproval<Step extends { readonly key: string }>(
  tables: ReadTables,
  steps: readonly Step[],
): readonly Step[] {
  const rules = rulesIn(tables).filter(({ NeedsApproval }) => NeedsApproval);
  return steps.filter(({ key }) => rules.some((rule) => concerns(rule, key)));
}

export function changeIn({ kv }: Pick<ReadTables, 'kv'>, row: EntryRow): StoredChange | undefined {
  const change = keyChangeIn(row.value);
  if (!change) return undefined;
  const isOutdated = (kv.get(row.name)?.modifyIndex ?? 0) !== change.Base;
  const own = row.kind === KEY_PROPOSAL ? 'waiting' : change.Ended === undefined ? 'staged' : 'ended';
  return { row, change, state: isOutdated ? 'outdated' : own };
}

/** Every new proposal or canary value is a new version of its entry, so no two have the same id. */
export const idOf = ({ modifyIndex }: EntryRow): string => String(modifyIndex);

/** What is known about one key. */
export interface KeyState {
  readonly entry: KvEntry | undefined;
  readonly needsApproval: boolean;
  readonly proposal: StoredChange | undefined;
  readonly staged: StoredChange | undefined;
  /** The note that a proposal for this key was withdrawn. */
  readonly withdrawal: EntryRow | undefined;
}

export function keyState(tables: ReadTables, key: StoredName): KeyState {
  const find = (kind: string): StoredChange | undefined => {
    const row = tables.entries.get(kind, key);
    return row && changeIn(tables, row);
  };
  return {
    entry: tables.kv.get(key),
    needsApproval: rulesFor(tables, key).some(({ NeedsApproval }) => NeedsApproval),
    proposal: find(KEY_PROPOSAL),
    staged: find(STAGED_KEY),
    withdrawal: tables.entries.get(WITHDRAWN_PROPOSAL, key),
  };
}

/** Descriptions of tokens are for those who may read access control. */
export function changeJson(
  tables: ReadTables,
  authorizer: Authorizer,
  { row, change, state }: StoredChange,
  hasTenants: boolean,
): object {
  const author = tokenWithAccessor(tables, change.Author);
  const token =
    author && may(authorizer, toRead.acl(tenantOfRow({ table: 'entries', row: author }))) ? author : undefined;
  const before = tables.kv.get(row.name);
  const { Value = null, Flags, Author, Reason, AtMs, First = null, Service = '', ApprovedBy = '', UntilMs } = change;
  return {
    ID: idOf(row),
    Key: localName(row.name),
    ...tenantJson(tenantOf(row.name), hasTenants),
    State: state,
    Value,
    Flags: BigInt(Flags),
    Before: before ? Buffer.from(before.value).toString('base64') : null,
    ...(before && { BeforeFlags: before.flags }),
    Author,
    AuthorName: token ? tokenOf(token).Description : '',
    Reason,
    Time: formatTime(AtMs),
    First,
    Service: localName(Service),
    ApprovedBy,
    Until: UntilMs === undefined ? null : formatTime(UntilMs),
    ...(change.Ended !== undefined && { Ended: change.Ended }),
  };
}
