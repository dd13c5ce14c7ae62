import type { Duplex } from 'node:stream';
import { CallConnection } from '../grpc/call-connection';
import { openClient, type ChannelSettings } from '../grpc/channel';
import { NODE_HTTP } from '../grpc/load-service';
import type { NodeProto } from '../grpc/messages';

/** Opens a connection to the HTTP API of a `catalog-api`, as a client in its container would have it. */
export function connectNodeHttp(settings: ChannelSettings): Duplex {
  const client = openClient<InstanceType<NodeProto['NodeHttp']>>(NODE_HTTP, settings);
  const call = client.connect();
  const close = (): void => {
    call.cancel();
    client.close();
  };
  return new CallConnection(call as ConstructorParameters<typeof CallConnection>[0], close, false);
}
