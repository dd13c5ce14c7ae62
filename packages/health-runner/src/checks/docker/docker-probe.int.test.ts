import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { createServer, type Server } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Observation } from '../../core/check-state';
import { settingsOf } from '../../options';
import { probeOf } from '../probe-of';
import { dockerProbe } from './docker-probe';

let folder: string;
let engine: Server;
let calls: string[];
let stdout: string;

/** The three calls of the Docker Engine API that a check needs. */
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'docker-'));
  calls = [];
  stdout = 'out\n';
  engine = createServer((request, response) => {
    let body = '';
    request.on('data', (chunk) => (body += chunk));
    request.on('end', () => {
      calls.push(`${request.method} ${request.url} ${body}`.trim());
      if (request.url === '/containers/gone/exec') response.writeHead(404).end('{"message":"No such container: gone"}');
      else if (request.url === '/containers/web/exec') response.writeHead(201).end('{"Id":"e1"}');
      else if (request.url === '/exec/e1/start') response.end(Buffer.concat([frame(1, stdout), frame(2, 'err\n')]));
      else response.end(JSON.stringify({ ExitCode: 0 }));
    });
  }).listen(join(folder, 'engine.sock'));
  await once(engine, 'listening');
});
afterEach(async () => {
  await new Promise((resolve) => engine.close(resolve));
  await rm(folder, { recursive: true });
});

function frame(stream: number, text: string): Buffer {
  const head = Buffer.from([stream, 0, 0, 0, 0, 0, 0, 0]);
  head.writeUInt32BE(Buffer.byteLength(text), 4);
  return Buffer.concat([head, Buffer.from(text)]);
}

const run = (container: string, host = `unix://${join(folder, 'engine.sock')}`): Promise<Observation> =>
  dockerProbe({ container, args: ['check', '-a'], dockerHost: host, timeoutMs: 5000, outputBytesMax: 4096 }).run(
    new AbortController().signal,
  );

test('the command runs through exec, without a terminal', async () => {
  await run('web');
  expect(calls).toEqual([
    'POST /containers/web/exec {"AttachStdout":true,"AttachStderr":true,"Cmd":["check","-a"]}',
    'POST /exec/e1/start {"Detach":false,"Tty":false}',
    'GET /exec/e1/json',
  ]);
});

test('a missing container is critical', async () => {
  expect(await run('gone')).toEqual({
    status: 'critical',
    output: 'create exec failed for container gone: {"message":"No such container: gone"}',
  });
});

test('an unreachable engine is critical', async () => {
  expect((await run('web', 'unix:///no/such/socket')).status).toBe('critical');
});

test('the end of a long output is kept', async () => {
  stdout = `${'x'.repeat(300_000)}the reason\n`;
  expect((await run('web')).output).toMatch(/^Captured 4096 of 300015 bytes\n\.\.\.\nx+the reason\nerr\n$/);
});

test('the engine at DOCKER_HOST gets the arguments word for word, also with a shell', async () => {
  const before = process.env;
  process.env = { ...before, DOCKER_HOST: `unix://${join(folder, 'engine.sock')}` };
  const { dockerHost } = settingsOf({ node: { meta: {} } });
  process.env = before;
  expect(dockerHost).toContain(folder);
  const none = { http: '', tcp: '', udp: '', grpc: '', h2ping: '', osService: '' };
  const check = { ...none, dockerContainerId: 'web', shell: '/bin/sh', args: ['sh', '-c', 'exit 2'] };
  await probeOf(check, { dockerHost, outputBytesMax: 4096 }).run(new AbortController().signal);
  expect(calls[0]).toContain('"Cmd":["sh","-c","exit 2"]');
});

test('a DOCKER_HOST of another kind is named', async () => {
  expect((await run('web', 'npipe:////./pipe/engine')).output).toContain(
    'DOCKER_HOST: expected unix:///path or tcp://',
  );
});
