import { Agent as PlainAgent, request as plainRequest, type IncomingMessage } from 'node:http';
import { Agent, request as tlsRequest } from 'node:https';
import { isIP } from 'node:net';
import { Readable } from 'node:stream';
import { checkServerIdentity, type ConnectionOptions } from 'node:tls';
import type { Current, Tls } from '../credentials';
import type { Fetch } from '../settings';

/** Node's own `fetch` takes no certificates, and cannot be asked for a new connection. */
export function nodeFetch(given: Current<Tls> | undefined, { keepAlive }: { readonly keepAlive: boolean }): Fetch {
  const tlsAgent = currentAgent(given, keepAlive);
  const plainAgent = new PlainAgent({ keepAlive });
  return (url, { method, headers, body, signal }) =>
    new Promise((resolve, reject) => {
      const [request, agent] = url.startsWith('https:') ? [tlsRequest, tlsAgent()] : [plainRequest, plainAgent];
      const options = { agent, method, headers: Object.fromEntries(new Headers(headers)), signal: signal ?? undefined };
      const outgoing = request(url, options, (incoming) => {
        try {
          resolve(responseOf(incoming));
        } catch (error) {
          outgoing.destroy();
          reject(error);
        }
      });
      outgoing.on('error', reject);
      // Node sends no length with a DELETE, so that the server would take the body for the next request.
      if (body) outgoing.setHeader('Content-Length', Buffer.byteLength(body as string | Uint8Array));
      outgoing.end(body);
    });
}

/** A `Response` with one of these statuses must not have a body. */
const WITHOUT_BODY: readonly (number | undefined)[] = [204, 205, 304];

/** Throws for what a `Response` cannot represent, such as status 999. */
function responseOf(incoming: IncomingMessage): Response {
  const { statusCode: status, rawHeaders } = incoming;
  const headers = rawHeaders.flatMap((name, i) =>
    i % 2 === 0 ? [[name, rawHeaders[i + 1]!] as [string, string]] : [],
  );
  if (!WITHOUT_BODY.includes(status))
    return new Response(Readable.toWeb(incoming) as ReadableStream, { status, headers });
  incoming.resume();
  return new Response(null, { status, headers });
}

/** New certificates get a new pool. The connections of the old one are closed as soon as they are idle. */
function currentAgent(given: Current<Tls> | undefined, keepAlive: boolean): Current<Agent> {
  let used: { readonly settings: Tls | undefined; readonly agent: Agent } | undefined;
  return () => {
    const settings = given?.();
    if (used && used.settings === settings) return used.agent;
    if (used) used.agent.maxFreeSockets = 0;
    for (const socket of Object.values(used?.agent.freeSockets ?? {}).flat()) socket?.destroy();
    const { servername = '', ...tls } = settings ?? {};
    used = { settings, agent: new Agent({ keepAlive, ...tls, ...expectedServer(servername) }) };
    return used.agent;
  };
}

/** An IP address is never sent as server name (RFC 6066, 3), but the certificate is compared with it. */
export function expectedServer(name: string): Pick<ConnectionOptions, 'servername' | 'checkServerIdentity'> {
  if (name === '') return {};
  if (isIP(name) === 0) return { servername: name };
  return { servername: '', checkServerIdentity: (_, certificate) => checkServerIdentity(name, certificate) };
}
