import { MsgpackWriter } from '@tribune/formats/msgpack';
import { ownedBuffer } from '@tribune/platform';
import type { UserEvent } from '@tribune/protocol';
import { Fields } from '../transport/codec/fields';
import type { EventMessage } from '../serf/serf-messages';

/** Consul's user events are serf user events of this name with a MessagePack envelope. */
const NAME_PREFIX = 'consul:event:';
const VERSION = 1;
/** Newest events kept, as Consul keeps them. */
const EVENTS_MAX = 256;

export type NewUserEvent = Omit<UserEvent, 'id' | 'ltime' | 'version'> & { readonly id?: string };

/** Consul's error for an invalid event; undefined when it is valid. */
export function userEventProblem({ name, serviceFilter, tagFilter }: NewUserEvent): string | undefined {
  if (name === '') return 'User event missing name';
  if (tagFilter !== '' && serviceFilter === '') return 'Cannot provide tag filter without service filter';
  return undefined;
}

export const newUserEvent = (event: NewUserEvent, id: string): UserEvent => ({
  ...event,
  id,
  version: VERSION,
  ltime: 0,
});

export const serfEventName = (name: string): string => `${NAME_PREFIX}${name}`;

/** Tribune's own field: a server has passed the event on from another network segment. */
const COPY = 'cp';

/** Consul's field names: `n`, `p`, `nf`, `sf`, `tf`, `v`; empty ones are omitted. */
export function encodeUserEvent(event: UserEvent, isCopy = false): Buffer {
  const optional = [
    ['p', event.payload],
    ['nf', event.nodeFilter],
    ['sf', event.serviceFilter],
    ['tf', event.tagFilter],
  ] as const;
  const present = optional.filter(([, value]) => value.length > 0);
  const out = new MsgpackWriter()
    .map(3 + present.length + Number(isCopy))
    .raw('ID')
    .raw(event.id)
    .raw('n')
    .raw(event.name);
  for (const [field, value] of present) out.raw(field).raw(value);
  if (isCopy) out.raw(COPY).flag(true);
  return out.raw('v').integer(event.version).finish();
}

/** Undefined for events of other applications. Throws WireError when the envelope is malformed. */
export function decodeUserEvent({ name, payload, ltime }: EventMessage): UserEvent | undefined {
  if (!name.startsWith(NAME_PREFIX)) return undefined;
  const fields = Fields.parse(Buffer.from(payload));
  return {
    id: fields.text('ID'),
    name: fields.text('n'),
    payload: ownedBuffer(fields.bytes('p')),
    nodeFilter: fields.text('nf'),
    serviceFilter: fields.text('sf'),
    tagFilter: fields.text('tf'),
    version: fields.unsigned('v', Number.MAX_SAFE_INTEGER),
    ltime,
  };
}

/** Whether it comes from another network segment: then the servers there have passed it on to all others. */
export const isCopy = ({ payload }: EventMessage): boolean => Fields.parse(Buffer.from(payload)).flag(COPY);

/** The newest events, oldest first. */
export class UserEventLog {
  private events: UserEvent[] = [];

  add(event: UserEvent): void {
    this.events = [...this.events, event].slice(-EVENTS_MAX);
  }

  has(id: string): boolean {
    return this.events.some((event) => event.id === id);
  }

  all(): readonly UserEvent[] {
    return this.events;
  }
}
