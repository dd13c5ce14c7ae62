import { isDeepStrictEqual } from 'node:util';
import { HttpClient, type AgentProcess } from '@tribune/testkit';
import { SERVICES, type Request } from './generated';

/** What an agent has shown, by what it was asked. */
export type Observations = Record<string, unknown>;

/** These members name the build, or differ between two runs of it. */
const UNSTABLE = /^(.*Index|LastContact|LastUsed.*|Revision|BuildDate|TribuneVersion|Cursor)$/;

export const send = ({ http }: AgentProcess, [method, path, body]: Request): ReturnType<HttpClient['send']> =>
  http.send(method, path, body === undefined || typeof body === 'string' ? body : JSON.stringify(body));

function parsed(text: string): unknown {
  try {
    return JSON.parse(text, (key, value: unknown) => (UNSTABLE.test(key) ? undefined : value));
  } catch {
    return text;
  }
}

/** A prepared query shuffles its instances. */
function unshuffled(body: unknown): unknown {
  const { Nodes } = body as { readonly Nodes: readonly { readonly Service: { readonly ID: string } }[] | null };
  return { ...(body as object), Nodes: Nodes?.toSorted((a, b) => a.Service.ID.localeCompare(b.Service.ID)) };
}

async function acceptsIpv6({ ports }: AgentProcess): Promise<boolean> {
  const client = new HttpClient(ports.http, undefined, '::1');
  const response = await client.send('GET', '/v1/status/leader').catch(() => undefined);
  client.close();
  return response !== undefined;
}

/** Of a write or an error, only the status counts. */
export async function observe(agent: AgentProcess, requests: readonly Request[]): Promise<Observations> {
  const self = parsed((await agent.http.read('/v1/agent/self')).text) as {
    DebugConfig: object;
    Member: { Addr: string };
  };
  const seen: Observations = {
    settings: self.DebugConfig,
    'member address': self.Member.Addr,
    IPv6: await acceptsIpv6(agent),
  };
  for (const name of SERVICES) {
    const records = await agent.dns.resolveSrv(`${name}.service.consul`).catch(({ code }: { code: string }) => code);
    seen[`SRV ${name}`] = typeof records === 'string' ? records : records.toSorted((a, b) => a.port - b.port);
  }
  for (const [at, request] of requests.entries()) {
    const [method, path] = request;
    const { status, text } = await send(agent, request);
    const body = method === 'GET' && status === 200 ? parsed(text) : undefined;
    seen[`${method} ${path} #${at}`] = { status, body: body && path.includes('/execute') ? unshuffled(body) : body };
  }
  return seen;
}

const isObject = (value: unknown): value is Record<string, unknown> => typeof value === 'object' && value !== null;
const shown = (value: unknown): string =>
  Array.isArray(value) ? `${value.length} elements` : String(JSON.stringify(value)).slice(0, 200);

/** Lists what has changed or disappeared. A later version may add members to an object. */
export function differences(before: unknown, after: unknown, path = ''): readonly string[] {
  if (before === undefined || isDeepStrictEqual(before, after)) return [];
  if (!isObject(before) || !isObject(after) || before['length'] !== after['length'])
    return [`${path}: ${shown(before)} => ${shown(after)}`];
  return Object.keys(before).flatMap((key) => differences(before[key], after[key], path ? `${path}.${key}` : key));
}
