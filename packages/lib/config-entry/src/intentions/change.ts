import { quoteGo } from '@tribune/http-api';
import type { StoredName } from '@tribune/tenancy';
import { listOf, META_VALUE_LENGTH_MAX, metaProblems, type Entry } from '../kind';
import {
  emptySource,
  legacyEntryProblem,
  serviceIntentions,
  wildcardProblem,
  withPrecedence,
  type ServiceIntentions,
  type Source,
} from '../kinds/service-intentions';
import { isSameName } from '../name';
import type { Intention } from './intention';

/** What a change of one intention means for the entry of its destination. */
export type IntentionChange =
  | { readonly type: 'write'; readonly entry: ServiceIntentions }
  /** The entry has lost its last source. */
  | { readonly type: 'delete'; readonly name: StoredName }
  | { readonly type: 'none' }
  | { readonly type: 'refused'; readonly problem: string };

const refused = (problem: string): IntentionChange => ({ type: 'refused', problem });
const NONE: IntentionChange = { type: 'none' };

const PEER_PROBLEM = 'SourcePeer field is not supported on this endpoint. Use config entries instead';

const emptyEntry = (name: StoredName): ServiceIntentions => ({
  ...serviceIntentions.type.zero,
  Kind: serviceIntentions.kind,
  Name: name,
});

/** Creates or replaces the intention of a pair. `previous` is the entry of the destination. */
export function putIntention(previous: ServiceIntentions | undefined, given: Intention): IntentionChange {
  if (given.SourcePeer !== '') return refused(PEER_PROBLEM);
  if (given.ID !== '') return refused('ID must not be specified');
  const hasMeta = Object.keys(given.Meta ?? {}).length > 0;
  if (hasMeta && !previous) return refused('Meta must not be specified');
  if (hasMeta && !isSameMeta(previous!.Meta, given.Meta))
    return refused('Meta must not be specified, or should be unchanged during an update.');
  const entry = previous ?? emptyEntry(given.DestinationName);
  const source = { ...sourceOf(given), Permissions: given.Permissions };
  return written({ ...entry, Sources: withSource(entry.Sources ?? [], source) });
}

function isSameMeta(a: Entry['Meta'], b: Entry['Meta']): boolean {
  const pairs = Object.entries(a ?? {});
  return pairs.length === Object.keys(b ?? {}).length && pairs.every(([key, value]) => b?.[key] === value);
}

const sourceOf = (given: Intention): Source => ({
  ...emptySource,
  Name: given.SourceName,
  Action: given.Action,
  Type: given.SourceType,
  Description: given.Description,
});

/** Unlike in Consul, the intention of a peer's service with the same name stays. */
const isSame = (a: Source, b: Source): boolean =>
  a.Name === b.Name && a.Peer === b.Peer && a.SamenessGroup === b.SamenessGroup;

const withSource = (sources: readonly Source[], source: Source): readonly Source[] =>
  sources.some((one) => isSame(one, source))
    ? sources.map((one) => (isSame(one, source) ? source : one))
    : [...sources, source];

function written(changed: ServiceIntentions): IntentionChange {
  const entry = serviceIntentions.normalize!(changed);
  // A change adds no sameness group, so any that the entry names were allowed.
  const problem = serviceIntentions.problemOf(entry, () => undefined, true);
  return problem === undefined ? { type: 'write', entry } : refused(problem);
}

/** Removes the intention of a pair. Nothing happens when there is none. */
export function deleteIntention(previous: ServiceIntentions | undefined, source: StoredName): IntentionChange {
  const sources = previous?.Sources ?? [];
  const left = sources.filter((one) => !isSame(one, { ...emptySource, Name: source }));
  if (!previous || left.length === sources.length) return NONE;
  return left.length === 0 ? { type: 'delete', name: previous.Name } : written({ ...previous, Sources: left });
}

/** The id and the time that a new or changed intention gets. The time has the form of RFC 3339. */
export interface Stamp {
  readonly id: string;
  readonly time: string;
}

/** Creates an intention with an id, as the old endpoint does. */
export function createIntention(
  previous: ServiceIntentions | undefined,
  given: Intention,
  { id, time }: Stamp,
): IntentionChange {
  if (given.ID !== '') return refused('ID must be empty when creating a new intention');
  const problem = intentionProblem(given) ?? legacyProblem(previous);
  if (problem !== undefined) return refused(problem);
  const entry = previous ?? emptyEntry(given.DestinationName);
  const source = { ...legacySource(given, id), LegacyCreateTime: time, LegacyUpdateTime: time };
  return legacyWritten({ ...entry, Sources: [...(entry.Sources ?? []), source] });
}

const legacySource = (given: Intention, id: string): Source => ({
  ...sourceOf(given),
  LegacyID: id,
  LegacyMeta: given.Meta,
});

/** Replaces the intention with an id. */
export function updateIntention(
  entries: readonly ServiceIntentions[],
  given: Intention,
  { id, time }: Stamp,
): IntentionChange {
  const entry = entryWith(entries, id);
  if (!entry) return refused(`Cannot modify non-existent intention: '${id}'`);
  if (!isSameName(entry.Name, given.DestinationName))
    return refused('Cannot modify Destination partition/namespace/name for an intention once it exists.');
  const problem = intentionProblem(given) ?? legacyProblem(entry);
  if (problem !== undefined) return refused(problem);
  return legacyWritten({
    ...entry,
    Sources: entry.Sources!.map((one) =>
      one.LegacyID === id
        ? { ...legacySource(given, id), LegacyCreateTime: one.LegacyCreateTime, LegacyUpdateTime: time }
        : one,
    ),
  });
}

export function deleteIntentionById(entries: readonly ServiceIntentions[], id: string): IntentionChange {
  const entry = entryWith(entries, id);
  if (!entry) return refused(`Cannot delete non-existent intention: '${id}'`);
  const problem = legacyProblem(entry);
  if (problem !== undefined) return refused(problem);
  const left = entry.Sources!.filter(({ LegacyID }) => LegacyID !== id);
  return left.length === 0 ? { type: 'delete', name: entry.Name } : legacyWritten({ ...entry, Sources: left });
}

const entryWith = (entries: readonly ServiceIntentions[], id: string): ServiceIntentions | undefined =>
  id === '' ? undefined : entries.find(({ Sources }) => Sources?.some(({ LegacyID }) => LegacyID === id));

function legacyProblem(entry: ServiceIntentions | undefined): string | undefined {
  if (!entry?.Sources?.some(({ LegacyID }) => LegacyID === '')) return undefined;
  return `cannot use legacy intention API to edit intentions with a destination of ${quoteGo(entry.Name)} after editing them via a service-intentions config entry`;
}

function legacyWritten(changed: ServiceIntentions): IntentionChange {
  const entry = withPrecedence(changed);
  const problem = legacyEntryProblem(entry);
  return problem === undefined ? { type: 'write', entry } : refused(problem);
}

function intentionProblem(given: Intention): string | undefined {
  if (given.SourcePeer !== '') return PEER_PROBLEM;
  const { SourceName, DestinationName, Description, Action, Permissions, SourceType } = given;
  const names = Object.entries({ SourceName, DestinationName });
  return listOf([
    ...names.filter(([, name]) => name === '').map(([title]) => `${title} must be set`),
    ...names.flatMap(([title, name]) => wildcardProblem(title, name) ?? []),
    ...(Buffer.byteLength(Description) > META_VALUE_LENGTH_MAX
      ? [`Description exceeds maximum length ${META_VALUE_LENGTH_MAX}`]
      : []),
    ...metaProblems(given.Meta),
    ...(['allow', 'deny'].includes(Action) ? [] : ["Action must be set to 'allow' or 'deny'"]),
    ...(Permissions?.length ? ['Permissions must not be set when using the legacy APIs'] : []),
    ...(['', 'consul'].includes(SourceType) ? [] : ["SourceType must be set to 'consul'"]),
  ]);
}
