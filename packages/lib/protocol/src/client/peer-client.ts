import { connectivityState, type Client, type ClientDuplexStream } from '@grpc/grpc-js';
import { systemClock, withinTimerRange, type Security } from '@tribune/platform';
import { callUnary, openClient } from '../grpc/channel';
import {
  PEER_MESSAGE_BYTES_MAX,
  PEER_STREAM_SERVICE,
  type PeerClient,
  type PeerMessage,
  type SentPeerMessage,
} from '../grpc/peer-service';

/** Consul refuses more than one ping in 15 seconds. Milliseconds. */
const KEEPALIVE = { timeMs: 30_000, timeoutMs: 10_000 };

/** A connection to one server of a peered cluster. Calls reject with the error of gRPC. */
export interface PeerConnection {
  /** A secret can be used once: so a server that has been reached gets `answerMs`, as its answer cannot be asked for again. */
  exchangeSecret(peerId: string, secret: string, connectMs: number, answerMs?: number): Promise<string>;
  openStream(): ClientDuplexStream<SentPeerMessage, PeerMessage>;
  close(): void;
}

export function connectPeer(address: string, security: Security): PeerConnection {
  const client = openClient<PeerClient>(PEER_STREAM_SERVICE, {
    ...{ address, security, keepalive: KEEPALIVE, messageBytesMax: PEER_MESSAGE_BYTES_MAX },
  });
  return {
    async exchangeSecret(PeerID, EstablishmentSecret, connectMs, answerMs = connectMs) {
      const timeoutMs = (await connects(client, connectMs)) ? answerMs : connectMs;
      const request = { PeerID, EstablishmentSecret };
      const answer = await callUnary<typeof request, { readonly StreamSecret: string }>(
        ...([client, 'exchangeSecret', request, timeoutMs] as const),
      );
      return answer.StreamSecret;
    },
    openStream: () => client.streamResources(),
    close: () => client.close(),
  };
}

/** Whether the server can be reached: false as soon as that has failed, or after this time. */
async function connects(client: Client, timeoutMs: number): Promise<boolean> {
  const channel = client.getChannel();
  const deadline = new Date(systemClock.wallMs() + withinTimerRange(timeoutMs));
  for (;;) {
    const state = channel.getConnectivityState(true);
    if (state === connectivityState.READY) return true;
    if (state === connectivityState.TRANSIENT_FAILURE || state === connectivityState.SHUTDOWN) return false;
    const isLate = await new Promise((resolve) => channel.watchConnectivityState(state, deadline, resolve));
    if (isLate) return false;
  }
}
