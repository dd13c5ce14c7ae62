import type { Client, ClientDuplexStream, Metadata, ServerDuplexStream } from '@grpc/grpc-js';
import type { Implementation, PeerStreamProto, Received, Sent } from './messages';
import { toServiceError, unary } from './server';
import type { ServiceName } from './load-service';

/** Between peered clusters, of Tribune and of Consul. */
export const PEER_STREAM_SERVICE = 'hashicorp.consul.internal.peerstream.PeerStreamService' satisfies ServiceName;

/** What Consul sends at most. Bytes. */
export const PEER_MESSAGE_BYTES_MAX = 8 << 20;

export type PeerMessage = Received<PeerStreamProto['ReplicationMessage']>;
export type SentPeerMessage = Partial<Sent<PeerStreamProto['ReplicationMessage']>>;

/** The stream, at either end. */
export type PeerCall =
  | ClientDuplexStream<SentPeerMessage, PeerMessage>
  | ServerDuplexStream<PeerMessage, SentPeerMessage>;

export interface PeerClient extends Client {
  streamResources(metadata?: Metadata): ClientDuplexStream<SentPeerMessage, PeerMessage>;
}

/** What a peered cluster can ask for. */
export interface PeerCalls {
  /** Returns the secret of the stream for that of a peering token. */
  exchangeSecret(peerId: string, secret: string): Promise<string>;
  /** Until the stream ends. A thrown error ends it. */
  stream(call: PeerCall): Promise<void>;
}

/** `calls` fails as long as nobody can answer. */
export function peerStreamService(calls: () => PeerCalls): Implementation<PeerStreamProto['PeerStreamService']> {
  return {
    exchangeSecret: unary(async ({ PeerID, EstablishmentSecret }) => ({
      StreamSecret: await calls().exchangeSecret(PeerID, EstablishmentSecret),
    })),
    async streamResources(call) {
      try {
        await calls().stream(call as unknown as PeerCall);
        call.end();
      } catch (thrown) {
        call.emit('error', toServiceError(thrown));
      }
    },
  };
}
