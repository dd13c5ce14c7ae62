import { toNodeHandler } from '@modelcontextprotocol/node';
import {
  createMcpHandler,
  isLegacyRequest,
  WebStandardStreamableHTTPServerTransport,
  type McpServer,
} from '@modelcontextprotocol/server';
import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';

export interface HttpService {
  readonly url: string;
  close(): Promise<void>;
}

const HOST = '127.0.0.1';
const PATH = '/mcp';
const BODY_MAX = 1024 * 1024;
const CONNECTIONS_MAX = 64;

/** Streamable HTTP without sessions: each request is answered alone. `serverFor` gets its access token, '' for none. */
export async function serveHttp(port: number, serverFor: (token: string) => McpServer): Promise<HttpService> {
  const http = createServer((request, response) => {
    answer(request, response, serverFor).catch(() => response.destroy());
  });
  http.maxConnections = CONNECTIONS_MAX;
  http.listen(port, HOST);
  await once(http, 'listening');
  const url = `http://${HOST}:${(http.address() as AddressInfo).port}${PATH}`;
  return {
    url,
    async close() {
      http.closeAllConnections();
      http.close();
      await once(http, 'close');
    },
  };
}

async function answer(
  request: IncomingMessage,
  response: ServerResponse,
  serverFor: (token: string) => McpServer,
): Promise<void> {
  const refuse = (status: number, reason: string): void => void response.writeHead(status).end(`${reason}\n`);
  // Web pages can send requests here, also by names that lead to this machine.
  if (!isLocal(`http://${request.headers.host}`) || !isLocal(request.headers.origin ?? 'http://localhost'))
    return refuse(403, 'Only programs on this machine are answered');
  if (request.url !== PATH) return refuse(404, `The address is ${PATH}`);
  if (request.method !== 'POST') {
    response.setHeader('allow', 'POST');
    return refuse(405, 'There are no sessions: only POST is answered');
  }
  const body = await bodyOf(request);
  if (body === undefined) return refuse(413, `A request can have ${BODY_MAX} bytes`);
  let message: unknown;
  try {
    message = JSON.parse(body.toString());
  } catch {
    return refuse(400, 'The request is not JSON');
  }
  const server = serverFor(tokenOf(request));
  response.on('close', () => void server.close());
  await toNodeHandler({ fetch: (web) => respond(server, web, message) })(request, response, message);
}

/** Clients of the revisions before 2026-07-28 get JSON too; the SDK's own fallback would send them an event stream. */
async function respond(server: McpServer, request: Request, parsedBody: unknown): Promise<Response> {
  if (!(await isLegacyRequest(request, parsedBody)))
    return createMcpHandler(() => server).fetch(request, { parsedBody });
  const transport = new WebStandardStreamableHTTPServerTransport({ enableJsonResponse: true });
  await server.connect(transport);
  return transport.handleRequest(request, { parsedBody });
}

function isLocal(url: string): boolean {
  const name = URL.canParse(url) ? new URL(url).hostname : '';
  return ['localhost', HOST, '[::1]'].includes(name);
}

async function bodyOf(request: IncomingMessage): Promise<Buffer | undefined> {
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of request as AsyncIterable<Buffer>) {
    if ((size += chunk.length) > BODY_MAX) return undefined;
    chunks.push(chunk);
  }
  return Buffer.concat(chunks);
}

function tokenOf({ headers }: IncomingMessage): string {
  const own = headers['x-consul-token'];
  return typeof own === 'string' ? own : (/^Bearer (\S+)$/i.exec(headers.authorization ?? '')?.[1] ?? '');
}
