import { McpServer } from '@modelcontextprotocol/server';
import { serveStdio, StdioServerTransport } from '@modelcontextprotocol/server/stdio';
import type { HttpClient } from '@tribune/agent-client/http-client';
import { messageOf } from '@tribune/platform/coded-error';
import { TRIBUNE_VERSION } from '@tribune/platform/version';
import { PassThrough, Writable, type Readable } from 'node:stream';
import { setImmediate } from 'node:timers/promises';
import { changes } from './changes';
import { serveHttp, type HttpService } from './http-service';
import { questions } from './questions';
import { ABOUT_DATA, failed, type Reply } from './reply';
import type { Change, Tool } from './tool';

export { CHANGES, type Change } from './tool';
export type { HttpService } from './http-service';

type Answers = Set<Promise<Reply>>;

/** Answers one assistant, with the token of `client`. `open` has the answers that are being made. */
function serverFor(client: HttpClient, allowed: readonly Change[], open: Answers = new Set()): McpServer {
  const instructions = `Answers questions about a cluster of services: which there are, whether they are healthy and why not, and what has changed. ${ABOUT_DATA}`;
  const server = new McpServer({ name: 'tribune', version: TRIBUNE_VERSION }, { instructions });
  for (const tool of [...questions, ...changes.filter((one) => allowed.includes(one.changes!))])
    register(server, tool, client, open);
  return server;
}

function register(server: McpServer, tool: Tool, client: HttpClient, open: Answers): void {
  const { name, title, about: description, input: inputSchema } = tool;
  const annotations = { readOnlyHint: !tool.changes, destructiveHint: Boolean(tool.changes), openWorldHint: false };
  const run = (input: unknown): Promise<Reply> => {
    const answer = tool.run(input as never, client).catch((error: unknown) => failed(messageOf(error)));
    open.add(answer);
    void answer.then(() => open.delete(answer));
    return answer;
  };
  server.registerTool(name, { title, description, inputSchema, annotations }, run as never);
}

export interface Streams {
  readonly input: Readable;
  readonly write: (chunk: string | Uint8Array) => void;
}

/** For the program that started this one. Ends with the input, or with the signal. */
export async function serveStreams(
  { input, write }: Streams,
  client: HttpClient,
  allowed: readonly Change[],
  signal: AbortSignal,
): Promise<void> {
  const output = new Writable({
    write(chunk: Uint8Array, _, next) {
      write(chunk);
      next();
    },
  });
  const ended = new Promise<void>((resolve) => {
    for (const event of ['end', 'close', 'error']) input.once(event, () => resolve());
    signal.addEventListener('abort', () => resolve());
  });
  const open: Answers = new Set();
  // The transport must not see the end of the input: a client may close it and still wait for its responses.
  const transport = new StdioServerTransport(input.pipe(new PassThrough(), { end: false }), output);
  const server = serveStdio(() => serverFor(client, allowed, open), { transport });
  await ended;
  await setImmediate();
  if (!signal.aborted) await Promise.all(open);
  await setImmediate();
  await server.close();
}

/** For programs on this machine. Each request has the access token of who asks. */
export const serveLoopback = (port: number, client: HttpClient, allowed: readonly Change[]): Promise<HttpService> =>
  serveHttp(port, (token) => serverFor(client.withToken(token), allowed));
