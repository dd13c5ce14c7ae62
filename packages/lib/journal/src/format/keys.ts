/**
 * Keys of the database:
 *
 *     r <entity> 0 <place>     record    a change with its row before and after, by what was changed
 *     b <place>                block     what changed from there on, in the order of changes; see `block.ts`
 *     s <service> 0 <place>    entity     changes that concern a service
 *     t <kind> 0 <place>       entity     changes of all kinds but keys
 *     m                        the state of the journal itself
 *
 * So the most frequent change, of a key, costs one record and a line in a block.
 */
import type { JournalKind, JournalSubject } from '@tribune/protocol';
import { subjectsOf, type Change } from '@tribune/state-store';
import type { Range } from '../database/database';
import { PLACE_BYTES, readPlace, writePlace, type Place, type Span } from './place';

/**
 * What a history belongs to, as text: a key, an entry, or a node with all that is on it. The first letter tells which. Names of
 * nodes and services are in lower case.
 */
export type Entity = string;

const [RECORD, BLOCK, SERVICE, KIND, STATE] = ['r', 'b', 's', 't', 'm'];
/** UTF-8 has no such byte. */
const AFTER_TEXT = 0xff;

export const STATE_KEY = Buffer.from(STATE!);

export function entityOf(change: Change): Entity {
  // The most frequent one, without an object.
  return change.table === 'kv' ? `k${change.row.key}` : entityNamed(subjectsOf(change)[0]);
}

export function entityNamed(subject: JournalSubject): Entity {
  switch (subject.of) {
    case 'key':
    case 'keyPrefix':
      return `k${subject.name}`;
    case 'entry':
      return `e${subject.kind}\0${subject.name}`;
    case 'node':
    case 'service':
      return `n${subject.name.toLowerCase()}`;
  }
}

export const recordKey = (entity: Entity, place: Place): Buffer => keyOf(RECORD + entity, place);
export const serviceKey = (service: string, place: Place): Buffer => keyOf(SERVICE + service.toLowerCase(), place);
export const kindKey = (kind: JournalKind, place: Place): Buffer => keyOf(KIND + kind, place);

export function blockKey(place: Place): Buffer {
  const key = Buffer.allocUnsafe(1 + PLACE_BYTES);
  key.write(BLOCK!, 0, 'latin1');
  writePlace(key, place, 1);
  return key;
}

export const recordsOf = (entity: Entity, span: Span): Range => rangeOf(RECORD + entity, span);
export const changesOfService = (service: string, span: Span): Range => rangeOf(SERVICE + service.toLowerCase(), span);
export const changesOfKind = (kind: JournalKind, span: Span): Range => rangeOf(KIND + kind, span);
export const blocksIn = ({ from, to }: Span): Range => ({ from: blockKey(from), to: blockKey(to) });

/** The records of all entities whose text begins like this. */
export const recordsUnder = (entity: Entity): Range => ({
  from: Buffer.from(RECORD + entity),
  to: Buffer.concat([Buffer.from(RECORD + entity), Buffer.of(AFTER_TEXT)]),
});

/** The last part of every key but one. */
export const placeIn = (key: Buffer): Place => readPlace(key, key.length - PLACE_BYTES);

export const entityIn = (key: Buffer): Entity => key.toString('utf8', 1, key.length - PLACE_BYTES - 1);

/** A range of one entity also has keys of entities whose text goes on with a zero, which are longer. */
export const isIn = (key: Buffer, { from }: Range): boolean => key.length === from.length;

function keyOf(text: string, place: Place): Buffer {
  const length = Buffer.byteLength(text);
  const key = Buffer.allocUnsafe(length + 1 + PLACE_BYTES);
  key.write(text);
  key[length] = 0;
  writePlace(key, place, length + 1);
  return key;
}

const rangeOf = (text: string, { from, to }: Span): Range => ({ from: keyOf(text, from), to: keyOf(text, to) });
