/** What bare servers send each other. */
import { createSocket } from 'node:dgram';
import { Client, credentials, Metadata, Server, ServerCredentials, type ServerDuplexStream } from '@grpc/grpc-js';

/** Sends bytes, and resolves when they have been dealt with. No bytes are a read, or a heartbeat. */
export type Ask = (bytes: Buffer) => Promise<unknown>;

const PATH = '/bare.Log/Exchange';
const HEARTBEAT_MS = 400;
const PROBE_MS = 1_000;
const NUMBER_BYTES = 4;
export const NOTHING = Buffer.alloc(0);
const asItIs = (bytes: Buffer): Buffer => bytes;

/** One gRPC stream. Each message begins with a number, which is also its answer. */
export function ask(port: number): Ask {
  const waiting = new Map<number, (value: unknown) => void>();
  const client = new Client(`127.0.0.1:${port}`, credentials.createInsecure());
  const stream = client.makeBidiStreamRequest(PATH, asItIs, asItIs, new Metadata({ waitForReady: true }));
  stream.on('error', () => undefined);
  stream.on('data', (answer: Buffer) => {
    waiting.get(answer.readUInt32BE())?.(undefined);
    waiting.delete(answer.readUInt32BE());
  });
  let sent = 0;
  return (bytes) => {
    const message = Buffer.allocUnsafe(NUMBER_BYTES + bytes.length);
    bytes.copy(message, message.writeUInt32BE(++sent));
    stream.write(message);
    return new Promise((resolve) => waiting.set(sent, resolve));
  };
}

export function answer(port: number, dealWith: Ask): void {
  const exchange = (call: ServerDuplexStream<Buffer, Buffer>): void => {
    call.on('data', (message: Buffer) => {
      void dealWith(message.subarray(NUMBER_BYTES)).then(() => call.write(message.subarray(0, NUMBER_BYTES)));
    });
  };
  const server = new Server();
  server.register(PATH, exchange, asItIs, asItIs, 'bidi');
  server.bindAsync(`127.0.0.1:${port}`, ServerCredentials.createInsecure(), () => undefined);
}

/** Asks all followers, and resolves when so many have answered that they and the leader are a majority. */
export function askMajority(ports: readonly number[]): Ask {
  if (ports.length === 0) return () => Promise.resolve();
  const followers = ports.map((port) => ask(port));
  const askAll: Ask = (bytes) =>
    new Promise((resolve) => {
      let missing = Math.ceil(followers.length / 2);
      for (const follower of followers) void follower(bytes).then(() => --missing === 0 && resolve(undefined));
    });
  setInterval(() => void askAll(NOTHING), HEARTBEAT_MS);
  return askAll;
}

/** All that arrives while `run` works is its next batch. */
export function inBatches(run: Ask): Ask {
  const waiting: { readonly bytes: Buffer; readonly resolve: (value: unknown) => void }[] = [];
  let isRunning = false;
  const work = async (): Promise<void> => {
    while (waiting.length > 0) {
      const batch = waiting.splice(0);
      await run(Buffer.concat(batch.map(({ bytes }) => bytes)));
      for (const { resolve } of batch) resolve(undefined);
    }
    isRunning = false;
  };
  return (bytes) =>
    new Promise((resolve) => {
      waiting.push({ bytes, resolve });
      if (!isRunning) setImmediate(() => void work());
      isRunning = true;
    });
}

export function probe(port: number, other: number): void {
  const socket = createSocket('udp4').bind(port, '127.0.0.1');
  socket.on('message', (packet, from) => packet.toString() === 'ping' && socket.send('ack', from.port, from.address));
  setInterval(() => socket.send('ping', other, '127.0.0.1'), PROBE_MS);
}
