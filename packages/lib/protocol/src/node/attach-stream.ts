import type { Duplex } from 'node:stream';
import { Metadata, status, type ServiceError } from '@grpc/grpc-js';
import { versionRefusal } from '@tribune/model';
import type {
  AttachingCaller,
  ComponentMessage,
  Detachment,
  NodeListener,
  NodeStream,
  OwnerMessage,
} from '../api/node';
import { senderOf } from '../grpc/call-sender';
import { openClient, unreachableReason, type ChannelSettings } from '../grpc/channel';
import type { Implementation, NodeProto } from '../grpc/messages';
import { tokenOf, withToken } from '../grpc/permission';
import type { GrpcServer } from '../grpc/server';

const NODE = 'tribune.node.v1.Node';

const STATUSES: Readonly<Record<Detachment['cause'], status>> = {
  denied: status.PERMISSION_DENIED,
  standby: status.ALREADY_EXISTS,
  superseded: status.ABORTED,
  lost: status.UNAVAILABLE,
};
const CLOSED: Detachment = { cause: 'lost', reason: 'the stream was closed' };
/** A stream ends when this many messages wait for the other side to read them. */
const UNREAD_MAX = 1_024;

export type AcceptComponent = (
  stream: NodeStream<OwnerMessage>,
  caller: AttachingCaller,
) => NodeListener<ComponentMessage>;

/** Lets components attach at this listener. */
export function serveAttachments(grpc: GrpcServer, accept: AcceptComponent): void {
  const serviceFor = (mayBeServer: boolean): Implementation<NodeProto['Node']> => ({
    attach(call) {
      const stream = streamOver<OwnerMessage, ComponentMessage>(
        call as unknown as Duplex,
        () => listener,
        ({ cause, reason }) => call.emit('error', { code: STATUSES[cause], details: reason }),
      );
      const listener = accept(stream, { token: tokenOf(call), host: senderOf(call).address, mayBeServer });
      for (const event of ['cancelled', 'end']) call.on(event, () => stream.end(CLOSED));
    },
  });
  grpc.add(NODE, serviceFor(true), { agents: serviceFor(false) });
}

/** Each stream has a connection of its own, so that every attempt looks the owner's name up again. */
export function attachTo(
  settings: ChannelSettings,
  token: string,
  listener: NodeListener<OwnerMessage>,
): NodeStream<ComponentMessage> {
  const client = openClient<InstanceType<NodeProto['Node']>>(NODE, settings);
  const call = client.attach(withToken(new Metadata(), token));
  const stream = streamOver<ComponentMessage, OwnerMessage>(
    call as unknown as Duplex,
    () => listener,
    () => {
      call.cancel();
      client.close();
    },
  );
  call.on('error', (error: ServiceError) => stream.end(detachmentOf(error)));
  call.on('status', () => stream.end(CLOSED));
  return stream;
}

function detachmentOf(error: ServiceError): Detachment {
  if (error.code === status.UNIMPLEMENTED)
    return { cause: 'denied', reason: `pieces.owner leads to no owner, or ${versionRefusal('that', '')}` };
  const causes = Object.keys(STATUSES) as Detachment['cause'][];
  const cause = causes.find((one) => STATUSES[one] === error.code) ?? 'lost';
  return { cause, reason: unreachableReason(error) ?? error.details };
}

function streamOver<Sent, Received>(
  call: Duplex,
  listener: () => NodeListener<Received>,
  close: (detachment: Detachment) => void,
): NodeStream<Sent> {
  let hasEnded = false;
  const end = (detachment: Detachment): void => {
    if (hasEnded) return;
    hasEnded = true;
    close(detachment);
    listener().ended(detachment);
  };
  call.on('data', (message: Received) => hasEnded || listener().receive(message));
  return {
    end,
    send(message) {
      if (call.writableLength > UNREAD_MAX) end({ cause: 'lost', reason: 'the other side does not read' });
      if (!hasEnded) call.write(message);
    },
  };
}
