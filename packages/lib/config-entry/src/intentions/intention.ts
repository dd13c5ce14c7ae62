import { createHash } from 'node:crypto';
import { intentionRecord, MapReading, type ValueOf } from '@tribune/http-api';
import { partitionOfName } from '@tribune/model';
import {
  DEFAULT_NAME,
  displayName,
  isQualified,
  localName,
  tenantOf,
  type Local,
  type StoredName,
} from '@tribune/tenancy';
import type { Stored } from '../kind';
import type { ServiceIntentions, Source } from '../kinds/service-intentions';

/** A single source and destination. Both names are qualified; {@link shownIntention} makes them local. */
export type Intention = Omit<ValueOf<typeof intentionRecord>, keyof Ends> & Ends;

interface Ends {
  readonly SourceName: StoredName;
  readonly DestinationName: StoredName;
}

/** Reads the body of a request. Unknown members are ignored. A text is the problem. */
export function decodeIntention(given: unknown): Local<Intention> | string {
  const reading = new MapReading(false);
  const intention = intentionRecord.read(given, reading);
  return reading.summary ?? intention;
}

/** One line for people, as Consul writes it. */
export function intentionText(intention: Intention): string {
  const { ID, SourcePeer, SourceName, DestinationName, Permissions } = intention;
  const peer = SourcePeer === '' ? '' : `peer(${SourcePeer})/`;
  const id = ID === '' ? '' : `ID: ${ID}, `;
  const detail = Permissions?.length
    ? `Permissions: ${Permissions.length}`
    : `Action: ${intention.Action.toUpperCase()}`;
  return `${peer}${pathOf(SourceName)} => ${pathOf(DestinationName)} (${id}Precedence: ${intention.Precedence}, ${detail})`;
}

const pathOf = (name: string): string => (isQualified(name) ? displayName(name) : `${DEFAULT_NAME}/${name}`);

/** Returns the intention as clients see it. */
export function shownIntention(intention: Intention, hasTenants: boolean): Local<Intention> {
  if (!hasTenants) return intention;
  const { SourceName, DestinationName, SourcePeer, SourceSamenessGroup } = intention;
  return {
    ...intention,
    SourceName: localName(SourceName),
    DestinationName: localName(DestinationName),
    SourcePartition: SourcePeer || SourceSamenessGroup ? '' : partitionOfName(SourceName),
    DestinationPartition: partitionOfName(DestinationName),
  };
}

/** The intentions of an entry, in its order. */
export const intentionsOf = (stored: Stored<ServiceIntentions>): readonly Intention[] =>
  (stored.entry.Sources ?? []).map((source) => intentionOf(stored, source));

function intentionOf({ entry, createIndex, modifyIndex }: Stored<ServiceIntentions>, source: Source): Intention {
  const intention: Intention = {
    ...intentionRecord.zero,
    CreatedAt: source.LegacyCreateTime,
    UpdatedAt: source.LegacyUpdateTime,
    ID: source.LegacyID,
    Description: source.Description,
    SourceNS: tenantOf(source.Name).namespace,
    SourceName: source.Name,
    DestinationNS: tenantOf(entry.Name).namespace,
    DestinationName: entry.Name,
    SourcePeer: source.Peer,
    SourceSamenessGroup: source.SamenessGroup,
    SourceType: source.Type,
    Action: source.Action,
    Permissions: source.Permissions,
    JWT: entry.JWT,
    // Intentions with an id have their own.
    Meta: source.LegacyID === '' ? (entry.Meta ?? null) : source.LegacyMeta,
    Precedence: source.Precedence,
    CreateIndex: createIndex,
    ModifyIndex: modifyIndex,
  };
  return source.LegacyID === '' ? intention : { ...intention, Hash: contentHash(intention) };
}

/** Changes with the content. Clients cannot rely on more: Consul uses BLAKE2b here, which Node lacks in this length. */
function contentHash({ CreateIndex: _create, ModifyIndex: _modify, ...content }: Intention): string {
  return createHash('sha256').update(JSON.stringify(content)).digest('base64');
}
