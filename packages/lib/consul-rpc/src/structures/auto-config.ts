import { bytes, type Form } from '@tribune/consul-data/forms';
import { loadService, type AutoConfigProto, type Received } from '@tribune/protocol';
import { timestampOf } from '../grpc/timestamp';

type Json = Readonly<Record<string, unknown>>;

type AutoConfigRequest = Received<AutoConfigProto['AutoConfigRequest']>;

const codec = () => loadService('hashicorp.consul.internal.autoconf.AutoConfig').definition['InitialConfiguration']!;

/** Unlike all others, the messages of this call are Protobuf: bytes in MessagePack. */
export const autoConfigRequest: Form<AutoConfigRequest> = {
  read: (value) => codec().requestDeserialize(bytes.read(value) ?? Buffer.alloc(0)) as AutoConfigRequest,
  write: () => undefined,
};
export const autoConfigResponse: Form<unknown> = {
  read: () => undefined,
  write: (value, to) => void to.raw(codec().responseSerialize(value as object)),
};

const TIMES: ReadonlySet<string> = new Set(['NotBefore', 'NotAfter', 'RotatedOutAt', 'ValidAfter', 'ValidBefore']);

/** A certificate or root as a message: with times, and indexes as an object of their own. */
export function certificateMessage({ CreateIndex, ModifyIndex, ...members }: Json): object {
  const present = Object.entries(members).filter(([, value]) => value !== null && value !== undefined);
  const shown = present.map(([name, value]) => [name, TIMES.has(name) ? timestampOf(String(value)) : value]);
  return { ...Object.fromEntries(shown), RaftIndex: { CreateIndex, ModifyIndex } };
}
