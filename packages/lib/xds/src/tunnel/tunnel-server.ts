import { rmSync } from 'node:fs';
import { createServer, type Socket } from 'node:net';
import { messageOf, type Startable } from '@tribune/platform';
import { END, FrameWriter, MESSAGE, OPEN, readFrames, type Caller, type Ending } from './frames';

/** The worker's end of one stream. */
export interface TunnelStream {
  /** What it throws ends the stream. */
  receive(request: Buffer): void;
  close(): void;
}

export interface TunnelCall extends Caller {
  write(response: Uint8Array): void;
  end(ending: Ending): void;
}

/** This is a gRPC status. */
const INTERNAL = 13;

/**
 * Accepts the streams that a {@link TunnelClient} carries. Only the agent can reach the socket, as its directory is private.
 *
 * @param whenReady streams wait until it resolves, because a worker without its copy of the state would refuse all tokens
 */
export function tunnelServer(
  path: string,
  accept: (call: TunnelCall) => TunnelStream,
  whenReady: () => Promise<void>,
): Startable {
  const sockets = new Set<Socket>();
  const server = createServer((socket) => {
    sockets.add(socket.on('close', () => sockets.delete(socket)));
    // The event `close` follows each error.
    socket.on('error', () => undefined);
    whenReady().then(
      () => serve(socket, accept),
      () => socket.destroy(),
    );
  });
  return {
    async start() {
      rmSync(path, { force: true });
      await new Promise<void>((resolve, reject) => server.once('error', reject).listen(path, resolve));
    },
    async stop() {
      server.close();
      for (const socket of sockets) socket.destroy();
    },
  };
}

function serve(socket: Socket, accept: (call: TunnelCall) => TunnelStream): void {
  const streams = new Map<number, TunnelStream>();
  const frames: FrameWriter = new FrameWriter(() => socket.write(frames.take()));
  const close = (id: number): void => {
    const stream = streams.get(id);
    streams.delete(id);
    stream?.close();
  };
  const end = (id: number, ending: Ending): void => {
    frames.add(id, END, Buffer.from(JSON.stringify(ending)));
    close(id);
  };
  const open = (id: number, caller: Caller): TunnelStream =>
    accept({ ...caller, write: (response) => frames.add(id, MESSAGE, response), end: (ending) => end(id, ending) });
  readFrames(socket, (id, type, payload) => {
    try {
      if (type === OPEN) streams.set(id, open(id, JSON.parse(payload.toString()) as Caller));
      else if (type === MESSAGE) streams.get(id)?.receive(payload);
      else close(id);
    } catch (thrown) {
      end(id, { code: INTERNAL, details: `the request cannot be read: ${messageOf(thrown)}` });
    }
  });
  socket.on('close', () => [...streams.keys()].forEach(close));
}
