import {
  createIntention,
  decodeIntention,
  deleteIntention,
  deleteIntentionById,
  putIntention,
  serviceIntentions,
  updateIntention,
  type IntentionChange,
} from '@tribune/config-entry';
import { StoredEntries } from '@tribune/config-entry/stored-entries';
import type { PackedMap } from '@tribune/formats/msgpack';
import type { Command, ReadTables } from '@tribune/state-store';
import { ArchiveError } from '../archive/archive-error';
import { inDefaultTenant } from '@tribune/tenancy';
import { plainJson } from './consul-config-entry';
import { textOf } from './consul-json';

type EntryChange = Extract<Command, { type: 'entry-set' | 'entry-delete' }>;

/** Consul's `IntentionMutation`. */
interface Mutation {
  /** Of the intention, when the request named it by that. */
  readonly ID: string;
  readonly Destination: { readonly Name: string };
  readonly Source: { readonly Name: string };
  readonly Value: {
    readonly Name: string;
    readonly Action: string;
    readonly Permissions: unknown;
    readonly Type: string;
    readonly Description: string;
    readonly LegacyID: string;
    readonly LegacyMeta: unknown;
    readonly LegacyCreateTime: string | null;
    readonly LegacyUpdateTime: string | null;
  } | null;
}

/**
 * A request for a single intention changes the configuration entry of its destination. A text: before Consul 1.9 intentions were
 * objects of their own.
 */
export function intentionCommand(request: PackedMap, tables: ReadTables): EntryChange | string | undefined {
  const mutation = request.get('Mutation') ?? null;
  // Every new datacenter has this request: nothing is left of the intentions before Consul 1.9.
  if (textOf(request, 'Op') === 'delete-all') return undefined;
  if (mutation === null) return 'intentions';
  const change = changeOf(textOf(request, 'Op'), plainJson(mutation) as Mutation, new StoredEntries(tables));
  const { kind } = serviceIntentions;
  if (change.type === 'write') {
    const value = JSON.stringify(serviceIntentions.type.print(change.entry, false));
    return { type: 'entry-set', kind, name: change.entry.Name, value };
  }
  // What is refused here was refused by Consul as well.
  return change.type === 'delete' ? { type: 'entry-delete', kind, name: change.name } : undefined;
}

function changeOf(operation: string, mutation: Mutation, entries: StoredEntries): IntentionChange {
  const { ID: id, Destination, Source, Value: value } = mutation;
  const all = entries.ofKind(serviceIntentions);
  const previous = entries.get(serviceIntentions, inDefaultTenant(Destination.Name));
  if (operation === 'delete') {
    return id === '' ? deleteIntention(previous, inDefaultTenant(Source.Name)) : deleteIntentionById(all, id);
  }
  const owner = all.find(({ Sources }) => id !== '' && Sources?.some(({ LegacyID }) => LegacyID === id));
  const decoded = decodeIntention({
    SourceName: value?.Name,
    DestinationName: owner?.Name ?? Destination.Name,
    Action: value?.Action,
    Permissions: value?.Permissions,
    SourceType: value?.Type,
    Description: value?.Description,
    Meta: value?.LegacyMeta,
  });
  if (typeof decoded === 'string') throw new ArchiveError(`Intention: ${decoded}`);
  const { SourceName, DestinationName } = decoded;
  const given = {
    ...decoded,
    SourceName: inDefaultTenant(SourceName),
    DestinationName: inDefaultTenant(DestinationName),
  };
  if (operation === 'upsert') return putIntention(previous, given);
  if (operation === 'update') return updateIntention(all, given, { id, time: value?.LegacyUpdateTime ?? '' });
  return createIntention(previous, given, {
    id: value?.LegacyID ?? '',
    time: value?.LegacyCreateTime ?? '',
  });
}
