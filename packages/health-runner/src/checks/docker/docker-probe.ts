import type { IncomingMessage } from 'node:http';
import { messageOf, readLimited } from '@tribune/platform';
import type { Asked } from '@tribune/platform/http';
import { SYSTEM } from '@tribune/platform/system';
import type { Observation } from '../../core/check-state';
import { TailBuffer } from '../../core/output';
import { Attempt } from '../connection/attempt';
import { http1Request } from '../connection/http1-request';
import { critical, passing, warning, type Probe } from '../probe';

export interface DockerProbeOptions {
  readonly container: string;
  readonly args: readonly string[];
  /** `unix:///…`, `npipe:////./pipe/…` or `tcp://host:port`, as in DOCKER_HOST. */
  readonly dockerHost: string;
  readonly timeoutMs: number;
  readonly outputBytesMax: number;
}

/**
 * Runs a command in a container through the Docker Engine API (`exec`). Exit codes have the same meaning as for
 * scripts.
 */
export function dockerProbe(options: DockerProbeOptions): Probe {
  const { container, args, outputBytesMax } = options;
  return {
    async run(signal) {
      const attempt = new Attempt(signal, options.timeoutMs);
      const engine = (method: string, path: string, body?: unknown): Promise<IncomingMessage> =>
        callEngine(attempt, options.dockerHost, { method, path, body });
      let step = 'create';
      try {
        const path = `/containers/${encodeURIComponent(container)}/exec`;
        const created = await textOf(
          await engine('POST', path, { AttachStdout: true, AttachStderr: true, Cmd: args }),
          201,
        );
        const { Id: id } = JSON.parse(created) as { Id: string };
        step = 'start';
        const started = await engine('POST', `/exec/${id}/start`, { Detach: false, Tty: false });
        if (started.statusCode !== 200) await textOf(started, 200);
        const output = await outputOf(started, outputBytesMax);
        step = 'inspect';
        const inspected = await textOf(await engine('GET', `/exec/${id}/json`), 200);
        const { Running: isRunning, ExitCode: code } = JSON.parse(inspected) as { Running?: boolean; ExitCode: number };
        if (isRunning) throw new Error('the output broke off while the command was running');
        return observationOf(code, output);
      } catch (thrown) {
        const reason = attempt.isOverdue ? 'context deadline exceeded' : messageOf(thrown);
        return critical(`${step} exec failed for container ${container}: ${reason}`);
      } finally {
        attempt.end();
      }
    },
  };
}

function observationOf(code: number, output: string): Observation {
  if (code === 0) return passing(output);
  return code === 1 ? warning(output) : critical(output);
}

interface EngineCall {
  readonly method: string;
  readonly path: string;
  readonly body: unknown;
}

function callEngine(
  attempt: Attempt,
  dockerHost: string,
  { method, path, body }: EngineCall,
): Promise<IncomingMessage> {
  const headers = { 'content-type': 'application/json' };
  const asked = { ...placeOf(dockerHost, path), method, headers, agent: false };
  return http1Request(attempt, asked, body === undefined ? '' : JSON.stringify(body));
}

function placeOf(dockerHost: string, path: string): Asked {
  const local = SYSTEM.hasUnixSockets ? 'unix://' : 'npipe://';
  if (dockerHost.startsWith(local)) return { socketPath: dockerHost.slice(local.length), path };
  if (!/^(tcp|http):\/\//.test(dockerHost) || !URL.canParse(dockerHost))
    throw new Error(`DOCKER_HOST: expected ${local}/path or tcp://host:port, got ${JSON.stringify(dockerHost)}`);
  const { hostname, port, pathname } = new URL(dockerHost);
  return { host: hostname.replace(/^\[|\]$/g, ''), port, path: pathname.replace(/\/$/, '') + path };
}

/** The engine's own answers are short. */
const ANSWER_BYTES_MAX = 1 << 20;

/** Throws the text if the status is another one. */
async function textOf(response: IncomingMessage, status: number): Promise<string> {
  const text = (await readLimited(response, ANSWER_BYTES_MAX)).toString();
  if (response.statusCode !== status) throw new Error(text);
  return text;
}

const HEADER_BYTES = 8;

/** Returns the end of the output. It comes in frames: stream (1 byte), three zeros, length (4 bytes, big endian), data. */
async function outputOf(response: AsyncIterable<Buffer>, bytesMax: number): Promise<string> {
  const tail = new TailBuffer(bytesMax);
  let unread: Buffer = Buffer.alloc(0);
  let dataLeft = 0;
  for await (const chunk of response) {
    unread = Buffer.concat([unread, chunk]);
    while (unread.length >= (dataLeft > 0 ? 1 : HEADER_BYTES)) {
      const part = unread.subarray(0, dataLeft || HEADER_BYTES);
      if (dataLeft > 0) tail.write(part);
      dataLeft = dataLeft > 0 ? dataLeft - part.length : part.readUInt32BE(4);
      unread = unread.subarray(part.length);
    }
  }
  return tail.toString();
}
