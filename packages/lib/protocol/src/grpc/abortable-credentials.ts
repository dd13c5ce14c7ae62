import type { Socket } from 'node:net';
import { ChannelCredentials, credentials } from '@grpc/grpc-js';
import { systemClock } from '@tribune/platform';

type Connector = ReturnType<ChannelCredentials['_createSecureConnector']>;

/** An overloaded server lets a client wait for its handshake for this long at most. */
const RESPONSE_MS_MAX = 60_000;

export interface ConnectionAttempt {
  /** HTTP/2 is spoken on this socket. */
  readonly socket: Socket;
  readonly ready: Promise<void>;
}

/**
 * Aborts a connection attempt when its channel is closed or its peer stays silent. grpc-js would wait for the response forever: a
 * channel would never recover from a peer that vanished during the handshake, and each abandoned channel would keep a socket.
 */
export abstract class AbortableCredentials extends ChannelCredentials {
  protected abstract begin(connection: Socket): ConnectionAttempt;

  override _equals(other: ChannelCredentials): boolean {
    return this === other;
  }

  override _createSecureConnector(
    ...[, , calls = credentials.createEmpty()]: Parameters<ChannelCredentials['_createSecureConnector']>
  ): Connector {
    let latest: Socket | undefined;
    let isClosed = false;
    return {
      connect: async (connection) => {
        if (isClosed) throw new Error('the channel is closed');
        const { socket, ready } = this.begin(connection);
        const secure = this._isSecure();
        latest = socket;
        const limit = systemClock.setTimer(RESPONSE_MS_MAX, () => abortUnanswered(socket));
        socket.once('close', () => limit.cancel());
        await ready;
        return { socket, secure };
      },
      waitForReady: () => Promise.resolve(),
      getCallCredentials: () => calls,
      destroy: () => {
        isClosed = true;
        if (latest) abortUnanswered(latest);
      },
    };
  }
}

/** Once the peer has responded, grpc-js watches the connection with keepalives, and closes it after its last call. */
function abortUnanswered(socket: Socket): void {
  if (socket.bytesRead === 0) socket.destroy(new Error('no response to the handshake'));
}

/** Connects without TLS. */
export class PlainCredentials extends AbortableCredentials {
  override _isSecure(): boolean {
    return false;
  }

  protected override begin(socket: Socket): ConnectionAttempt {
    return { socket, ready: Promise.resolve() };
  }
}
