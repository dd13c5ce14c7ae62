import { setImmediate as nextTurn } from 'node:timers/promises';
import { urlToHttpOptions } from 'node:url';
import type { WatchHandler } from '@tribune/config';
import { foregroundClock, messageOf, sleep, withinTimerRange } from '@tribune/platform';
import { startChild, type ChildEnd } from '@tribune/platform/child';
import { acceptSloppyAnswer, sendRequest, throughProxy } from '@tribune/platform/http';

/** Bytes of a handler's output that are worth a log line. */
const OUTPUT_MAX = 4096;
/** After a handler has ended, the wait for output that its background programs keep open. */
const LAST_OUTPUT_MS = 100;

/** What a proxy or a server responds in place of a handler that is not there. */
const ABSENT_STATUSES: ReadonlySet<number | undefined> = new Set([502, 503, 504]);

/** An HTTP handler has not got the change, so it is told again. */
export class HandlerNotReached extends Error {
  constructor(reason: string) {
    super(`the handler was not reached: ${reason}`);
  }
}

/** Runs the handler. Resolves with its output, rejects if it fails. */
export function callHandler(handler: WatchHandler, index: string, body: string, signal: AbortSignal): Promise<string> {
  return handler.kind === 'script' ? runScript(handler, index, body, signal) : post(handler, index, body, signal);
}

async function runScript(
  { command, args }: WatchHandler & { kind: 'script' },
  index: string,
  body: string,
  signal: AbortSignal,
): Promise<string> {
  signal.throwIfAborted();
  const env = { ...process.env, CONSUL_INDEX: index, TRIBUNE_INDEX: index };
  const child = startChild([command, ...args], { env, input: { text: body } });
  let output = '';
  // The output is read to its end, so that a background program can go on writing.
  child.output.on('data', (chunk: Buffer) => {
    if (output.length < OUTPUT_MAX) output += chunk.toString('utf8', 0, OUTPUT_MAX - output.length);
  });
  const closed = new Promise((resolve) => child.output.once('close', resolve));
  const end = await new Promise<ChildEnd>((resolve, reject) => {
    const abort = (): void => {
      child.kill('SIGTERM');
      reject(signal.reason);
    };
    signal.addEventListener('abort', abort, { once: true });
    void child.ended.then(resolve).finally(() => signal.removeEventListener('abort', abort));
  });
  // On a busy machine the timer can be due before the last output is read.
  await Promise.race([closed, sleep(foregroundClock, LAST_OUTPUT_MS).then(() => nextTurn())]);
  if (end.kind === 'notStarted') throw new Error(end.failure);
  if (end.code !== 0) throw new Error(`exit code ${end.code}: ${output.trim()}`);
  return output;
}

function post(
  handler: WatchHandler & { kind: 'http' },
  index: string,
  body: string,
  signal: AbortSignal,
): Promise<string> {
  const asked = throughProxy({
    ...urlToHttpOptions(new URL(handler.url)),
    method: handler.method,
    timeout: withinTimerRange(handler.timeoutMs),
    signal,
    agent: false,
    rejectUnauthorized: !handler.tlsSkipVerify,
    headers: { 'Content-Type': 'application/json', 'X-Consul-Index': index, ...handler.headers },
  });
  return new Promise((resolve, reject) => {
    const request = sendRequest(asked, body, (response) => {
      response.on('error', reject).resume();
      const Failure = ABSENT_STATUSES.has(response.statusCode) ? HandlerNotReached : Error;
      response.once('end', () =>
        response.statusCode! < 300 ? resolve('') : reject(new Failure(`status ${response.statusCode}`)),
      );
    });
    acceptSloppyAnswer(request);
    let isSent = false;
    request.once('finish', () => (isSent = true));
    request.once('timeout', () => request.destroy(new Error(`no answer within ${handler.timeoutMs} ms`)));
    request.on('error', (error) => reject(isSent ? error : new HandlerNotReached(messageOf(error))));
  });
}
