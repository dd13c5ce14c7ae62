import { execFile } from 'node:child_process';
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { promisify } from 'node:util';
import { freePort } from './free-port';

test('the port is free for TCP and UDP', async () => {
  const port = await freePort();
  const server = createServer().listen(port, '127.0.0.1');
  const socket = createSocket('udp4').bind(port, '127.0.0.1');
  await Promise.all([once(server, 'listening'), once(socket, 'listening')]);
  server.close();
  socket.close();
});

test('no port is returned twice, and none that is in use', async () => {
  const first = await freePort();
  const server = createServer().listen(first + 1, '127.0.0.1');
  const socket = createSocket('udp4').bind(first + 2, '127.0.0.1');
  await Promise.all([once(server, 'listening'), once(socket, 'listening')]);
  const ports = await Promise.all(Array.from({ length: 100 }, () => freePort()));
  expect(new Set([first, first + 1, first + 2, ...ports]).size).toBe(103);
  server.close();
  socket.close();
});

test('two processes get different ports', async () => {
  const own = await freePort();
  // Another process with the same block would return the same ports.
  const block = own - ((own - 22_000) % 50);
  const script = `require('node:net').createServer().on('error', ({ code }) => console.log(code)).listen(${block}, '127.0.0.1')`;
  expect((await promisify(execFile)(process.execPath, ['-e', script])).stdout).toBe('EADDRINUSE\n');
});
