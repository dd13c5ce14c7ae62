import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { ProcessProfiler } from '@tribune/catalog-api/profiler';
import { foregroundClock, withinTimerRange } from '@tribune/platform';
import { messageOf } from '@tribune/platform/coded-error';
import type { HostPort } from '../../../network/address';

type Make = (profiler: ProcessProfiler, seconds: number, signal: AbortSignal) => Buffer | Promise<Buffer>;

const PROFILES: Readonly<Record<string, Make>> = {
  goroutine: (profiler) => profiler.resources(),
  heap: (profiler) => profiler.heap(),
  profile: (profiler, seconds, signal) => profiler.cpu(seconds || 30, signal),
  trace: (profiler, seconds, signal) => profiler.trace(seconds || 1, signal),
};
/** As many profiles at once. */
const CONNECTIONS_MAX = 4;
const SECONDS_MAX = 900;

/** Serves the profiles of this process where an agent has its own, until the signal aborts. */
export async function serveProfiles({ host, port }: HostPort, timeoutMs: number, signal: AbortSignal): Promise<void> {
  const { ProcessProfiler: Profiler } =
    require('@tribune/catalog-api/profiler') as typeof import('@tribune/catalog-api/profiler');
  const profiler = new Profiler(foregroundClock);
  const server = createServer(
    { requestTimeout: withinTimerRange(timeoutMs) },
    (request, response) => void answer(profiler, request, response),
  );
  server.maxConnections = CONNECTIONS_MAX;
  signal.addEventListener('abort', () => server.close().closeAllConnections(), { once: true });
  await once(server.listen({ host: host || undefined, port }), 'listening');
}

async function answer(profiler: ProcessProfiler, request: IncomingMessage, response: ServerResponse): Promise<void> {
  const { pathname, searchParams } = new URL(request.url ?? '/', 'http://localhost');
  const name = /^\/debug\/pprof\/(\w+)$/.exec(pathname)?.[1] ?? '';
  if (!Object.hasOwn(PROFILES, name)) return void response.writeHead(404).end('Unknown profile\n');
  const seconds = Math.min(Number.parseInt(searchParams.get('seconds') ?? '', 10) || 0, SECONDS_MAX);
  const gone = new AbortController();
  response.once('close', () => gone.abort());
  try {
    response.end(await PROFILES[name]!(profiler, seconds, gone.signal));
  } catch (error) {
    response.writeHead(500).end(`${messageOf(error)}\n`);
  }
}
