import { concernsKey, keyRules } from '@tribune/config-entry';
import { StoredEntries } from '@tribune/config-entry/stored-entries';
import type { AnswerOf, HttpApi, JsonObject, JsonValue } from '@tribune/http-api';
import { KEY_RULES, PREPARED_QUERY } from '@tribune/model';
import type { ReadTables } from '@tribune/state-store';
import { displayName, qualifyLike, readable, shownName, tenantOf } from '@tribune/tenancy';
import { tenantJson } from '../../http/tenant-json';
import { rulesFor } from '../kv/changes/key-state';
import type { Draft, Step } from './draft';
import { formOf, idText, isKeptWhole, isKey, KEY, type ObjectId, type Row } from './objects';
import type { Plan } from './plan';

export type PlanJson = AnswerOf<HttpApi['POST /v1/plan/{name}']>;

/** Plans end up in the logs of CI, so they do not show these members. */
const SECRETS = ['Token', 'PrivateKey'];

const NOTHING = { ID: '', Changes: [], Calls: [], OmittedCalls: 0, Unpruned: [], Adopted: 0, Schemas: [] };

export function planJson({ draft, id, effects }: Plan): PlanJson {
  const Problems = draft.problems.map(({ place, message }) => ({ Place: place, Message: readable(message).trim() }));
  if (Problems.length > 0) return { ...NOTHING, Problems };
  const known = new Set(draft.record.managed.map(idText));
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
    Adopted: [...draft.steps].filter(([text, { before, after }]) => before === after && !known.has(text)).length,
    Schemas: schemasJson(draft),
  };
}

const idJson = ({ hasTenants }: Draft, { kind, name }: ObjectId) => ({
  Kind: kind,
  Name: shownName(name, hasTenants),
  ...tenantJson(tenantOf(name), hasTenants && kind !== PREPARED_QUERY),
});

function changeJson(draft: Draft, { id, before, after }: Step): PlanJson['Changes'][number] {
  const { tables } = draft.stored;
  const [Before, After] = [versionJson(tables, before), versionJson(draft.after, after)];
  return {
    ...idJson(draft, id),
    Before: withoutSecrets(Before, Before),
    After: withoutSecrets(After, Before ?? After),
    NeedsApproval: needsApproval(draft, id),
    IsFinal: before !== undefined && !isKeptWhole(tables, before),
  };
}

export const needsApproval = ({ stored, surroundings }: Draft, { kind, name }: ObjectId): boolean =>
  kind === KEY && surroundings.hasAcls && rulesFor(stored.tables, name).some(({ NeedsApproval }) => NeedsApproval);

function versionJson(tables: ReadTables, row: Row | undefined): JsonObject | null {
  if (!row) return null;
  return isKey(row) ? { Value: Buffer.from(row.value).toString('base64'), Flags: row.flags } : formOf(tables, row);
}

function withoutSecrets(version: JsonObject | null, earlier: JsonObject | null): JsonObject | null {
  const hidden = SECRETS.filter((name) => version?.[name]).map((name) => [
    name,
    version![name] === earlier![name] ? '<hidden>' : '<hidden, changed>',
  ]);
  return version && { ...version, ...(Object.fromEntries(hidden) as JsonObject) };
}

/** A key is compared with a schema if one of them changes. Only the leader has the thread that does so, and the command has its own. */
function schemasJson(draft: Draft): PlanJson['Schemas'] {
  const keys = [...draft.steps.values()].filter(({ id, place }) => id.kind === KEY && place !== '');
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
