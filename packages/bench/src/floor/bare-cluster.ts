/** What bare servers send each other. */
import { createSocket } from 'node:dgram';
import { Client, credentials, Metadata, Server, ServerCredentials, type ServerDuplexStream } from '@grpc/grpc-js';

/** Resolves when a follower has stored the batch. */
export type Replicate = (batch: Buffer) => Promise<void>;

const PATH = '/bare.Log/Exchange';
const HEARTBEAT_MS = 100;
const PROBE_MS = 1_000;
const NOTHING = Buffer.alloc(0);
const asItIs = (bytes: Buffer): Buffer => bytes;

/** A follower answers a heartbeat with nothing, and a batch with how many it has stored. */
export function lead(ports: readonly number[]): Replicate {
  const waiting = new Map<number, () => void>();
  const streams = ports.map((port) => {
    const client = new Client(`127.0.0.1:${port}`, credentials.createInsecure());
    const stream = client.makeBidiStreamRequest(PATH, asItIs, asItIs, new Metadata({ waitForReady: true }));
    return stream.on('error', () => undefined).on('data', (stored: Buffer) => waiting.get(Number(stored))?.());
  });
  if (streams.length === 0) return () => Promise.resolve();
  const send = (bytes: Buffer): void => streams.forEach((stream) => stream.write(bytes));
  setInterval(() => send(NOTHING), HEARTBEAT_MS);
  let sent = 0;
  return async (batch) => {
    const number = ++sent;
    send(batch);
    await new Promise<void>((resolve) => waiting.set(number, resolve));
    waiting.delete(number);
  };
}

export function follow(port: number, store: (batch: Buffer) => Promise<void>): void {
  let stored = 0;
  const exchange = (call: ServerDuplexStream<Buffer, Buffer>): void => {
    call.on('data', (batch: Buffer) => {
      if (batch.length === 0) call.write(NOTHING);
      else void store(batch).then(() => call.write(Buffer.from(String(++stored))));
    });
  };
  const server = new Server();
  server.register(PATH, exchange, asItIs, asItIs, 'bidi');
  server.bindAsync(`127.0.0.1:${port}`, ServerCredentials.createInsecure(), () => undefined);
}

export function probe(port: number, other: number): void {
  const socket = createSocket('udp4').bind(port, '127.0.0.1');
  socket.on('message', (packet, from) => packet.toString() === 'ping' && socket.send('ack', from.port, from.address));
  setInterval(() => socket.send('ping', other, '127.0.0.1'), PROBE_MS);
}
