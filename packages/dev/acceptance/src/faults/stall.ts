import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { connect } from 'node:net';
import { type Child, eventually } from '@tribune/testkit';

/** Node options that let `stall` reach the process by its inspector. */
export const STALLABLE = { NODE_OPTIONS: '--inspect=127.0.0.1:0' };

/** Blocks the event loop of a running process, as a long computation does. Resolves at the end. */
export async function stall(process: Child, ms: number): Promise<void> {
  const { hostname, host, port, pathname } = await inspectorOf(process);
  const socket = connect(Number(port), hostname);
  const key = randomBytes(16).toString('base64');
  socket.write(
    `GET ${pathname} HTTP/1.1\r\nHost: ${host}\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n` +
      `Sec-WebSocket-Key: ${key}\r\nSec-WebSocket-Version: 13\r\n\r\n`,
  );
  await once(socket, 'data');
  const expression = `for (const until = Date.now() + ${ms}; Date.now() < until; );`;
  socket.write(frame(JSON.stringify({ id: 1, method: 'Runtime.evaluate', params: { expression } })));
  // The result.
  await once(socket, 'data');
  socket.destroy();
}

async function inspectorOf(process: Child): Promise<URL> {
  const listening = (): RegExpExecArray | null => /Debugger listening on (ws:\S+)/.exec(process.output);
  const [, address] = (await eventually('an inspector', async () => listening() ?? undefined))!;
  return new URL(address!);
}

/** One text message from a client (RFC 6455 §5.2), masked with zeros. */
function frame(text: string): Buffer {
  const length = Buffer.alloc(4);
  length.writeUInt8(0x81, 0);
  length.writeUInt8(0x80 | 126, 1);
  length.writeUInt16BE(Buffer.byteLength(text), 2);
  return Buffer.concat([length, Buffer.alloc(4), Buffer.from(text)]);
}
