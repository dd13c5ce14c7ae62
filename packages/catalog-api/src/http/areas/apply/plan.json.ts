import { concernsKey, keyRules } from '@tribune/config-entry';
import { StoredEntries } from '@tribune/config-entry/stored-entries';
import type { AnswerOf, HttpApi, JsonObject, JsonValue } from '@tribune/http-api';
import { KEY_RULES, PREPARED_QUERY } from '@tribune/model';
import type { ReadTables } from '@tribune/state-store';
import { displayName, qualifyLike, readable, shownName, tenantOf } from '@tribune/tenancy';
import { tenantJson } from '../../tenant-json';
import { OBJECTS_MAX } from './directory-steps';
import type { Claim, Draft, Step } from './draft';
import { keyEffects, needsApproval } from './key-effects';
import { formOf, idText, isKeptWhole, isKey, KEY, type ObjectId, type Row } from './objects';
import { directoryOf } from './ownership';
import type { Plan } from './plan';
import { isExcluded, isSecret, masked, withoutCredentials } from './secrets';

export type PlanJson = AnswerOf<HttpApi['POST /v1/plan/{name}']>;

export type ChangeJson = PlanJson['Changes'][number];

const NOTHING = {
  ID: '',
  Changes: [],
  Calls: [],
  OmittedCalls: 0,
  Unpruned: [],
  Unconfirmed: [],
  HandedOver: [],
  Conflicts: [],
  Adopted: 0,
  Undoes: 0,
  Schemas: [],
};

export function planJson({ draft, id, effects }: Plan): PlanJson {
  const Problems = draft.problems.map(({ place, message }) => ({ Place: place, Message: readable(message).trim() }));
  if (Problems.length > 0) return { ...NOTHING, Problems };
  const known = new Set([...draft.record.managed.map(idText), ...draft.borrowed.keys()]);
  return {
    ID: id,
    Problems,
    Changes: draft.changes.map((step) => changeJson(draft, step)),
    Calls: effects.calls.map(({ source, peer, destination, before, after }) => ({
      ...{ Source: displayName(source), SourcePeer: peer, Destination: displayName(destination) },
      ...{ Before: before, After: after },
    })),
    OmittedCalls: effects.omitted,
    Unpruned: draft.unpruned.map((one) => idJson(draft, one)),
    Unconfirmed: unconfirmedIds(draft).map((one) => idJson(draft, one)),
    HandedOver: draft.handedOver.map((claim) => claimJson(draft, claim)),
    Conflicts: draft.conflicts.map((claim) => claimJson(draft, claim)),
    Undoes: draft.undone,
    Adopted: [...draft.steps].filter(([text, { before, after }]) => before === after && !known.has(text)).length,
    Schemas: schemasJson(draft),
  };
}

/** These names come from the record, which the token may read. Whether the objects exist is not revealed. */
function unconfirmedIds({ unconfirmed, record, steps }: Draft): readonly ObjectId[] {
  const known = new Set([...record.managed.map(idText), ...steps.keys()]);
  return (unconfirmed?.managed ?? []).filter((id) => !known.has(idText(id))).slice(0, OBJECTS_MAX);
}

const idJson = ({ hasTenants }: Draft, { kind, name }: ObjectId) => ({
  Kind: kind,
  Name: shownName(name, hasTenants),
  ...tenantJson(tenantOf(name), hasTenants && kind !== PREPARED_QUERY),
});

/** The name of the other directory is that of a key, which the token may not be allowed to read. */
const claimJson = (draft: Draft, claim: Claim) => ({
  ...idJson(draft, claim.id),
  Directory: directoryOf(draft, claim),
});

function changeJson(draft: Draft, step: Step): ChangeJson {
  const { id, before, after } = step;
  const { tables } = draft.stored;
  const isUnrecorded = lacksHistory(draft, id);
  const change = {
    ...idJson(draft, id),
    Before: versionJson(tables, before),
    After: versionJson(draft.after, after),
    IsMasked: false,
    NeedsApproval: needsApproval(draft, id),
    IsFinal: isUnrecorded || (before !== undefined && !isKeptWhole(tables, before)),
    IsUnrecorded: isUnrecorded,
    Effects: keyEffects(draft, step),
  };
  return isSecret(draft, id) ? masked(change) : withoutCredentials(change);
}

/** An undo reads the record, too, from the history. */
const lacksHistory = (draft: Draft, id: ObjectId): boolean =>
  !draft.surroundings.history.isEnabled ||
  [id, { kind: KEY, name: draft.recordKey }].some((one) => isExcluded(draft, one));

function versionJson(tables: ReadTables, row: Row | undefined): JsonObject | null {
  if (!row) return null;
  return isKey(row) ? { Value: Buffer.from(row.value).toString('base64'), Flags: row.flags } : formOf(tables, row);
}

/** A key is compared with a schema if one of them changes. Only the leader has the thread that does so, and the command has its own. */
function schemasJson(draft: Draft): PlanJson['Schemas'] {
  const keys = draft.declared.filter(({ id }) => id.kind === KEY);
  return new StoredEntries(draft.after).ofKind(keyRules).flatMap(({ Name, Keys, Schema }) => {
    const own = draft.steps.get(idText({ kind: KEY_RULES, name: Name }));
    const Place = own && own.before !== own.after ? own.place : '';
    const isCompared = ({ id, before, after }: Step): boolean =>
      concernsKey(qualifyLike(Name, Keys), id.name) && (Place !== '' || before !== after) && !marksFolder(id, after!);
    const positions = keys.filter(isCompared).map(({ place }) => Number(/\d+/.exec(place)![0]));
    const isNeeded = Schema !== null && (Place !== '' || positions.length > 0);
    return isNeeded ? { Rule: displayName(Name), Schema: Schema as JsonValue, Place, Keys: positions } : [];
  });
}

const marksFolder = ({ name }: ObjectId, { value }: Row): boolean => value.length === 0 && name.endsWith('/');
