import { bytes, structure, text, texts } from '@tribune/consul-data/forms';
import { unpackFirst } from '@tribune/formats/msgpack';
import type { MembershipApi } from '@tribune/protocol';

type Event = Parameters<MembershipApi['fireEvent']>[0];

/** The names that events have between agents. */
const envelope = structure({ ...texts('ID', 'nf', 'sf', 'tf'), n: text, p: bytes });

/** A user event, which the agent has encoded as it is to arrive at the others. */
export function unpackEvent(payload: Buffer | null): Event {
  const { ID: id, n: name, p, nf, sf, tf } = envelope.read(unpackFirst(payload ?? Buffer.alloc(0), 1)[0]);
  return { id, name, payload: p ?? Buffer.alloc(0), nodeFilter: nf, serviceFilter: sf, tagFilter: tf };
}
