import { once } from 'node:events';
import { Metadata, type ClientReadableStream } from '@grpc/grpc-js';
import { type AgentProcess } from '@tribune/testkit';
import { call, plainClient } from '../../src/plain-grpc';
import { manage, NODE, ROOT, withQuery, type Team } from './tenants';

/** Someone who reads. The tenant is in the query, in the headers, or only in the token. */
export interface Reader {
  readonly agent: AgentProcess;
  readonly query: string;
  readonly headers: Readonly<Record<string, string>>;
}

/** The text of each response, by what was asked. */
export type Responses = readonly (readonly [asked: string, text: string])[];

/** These never end, take long, or hold the whole cluster on purpose. They have tests of their own. */
const NOT_WALKED = /^\/debug\/|\/(monitor|stream|snapshot|watch|openapi[.\w]*|host|keyring)$/;

/** An operator sees all tenants in these: in the overview as in Consul, and among the costliest clients of the cluster. */
const OF_OPERATORS = /^\/v1\/(internal\/ui\/catalog-overview|operator\/top)/;

/** Each route is asked with each of its queries. */
const QUERIES: readonly (readonly [RegExp, ...string[]])[] = [
  [/^\/v1\/kv\//, 'raw', 'recurse', 'keys', 'history', 'at=0s&recurse', 'watchers=local'],
  [/^\/v1\/search/, 'q=leak&limit=200', 'q=web'],
  [/^\/v1\/events/, 'limit=1000', 'subject=key/', `subject=node/${NODE}`, 'subject=service/web'],
  [/^\/v1\/health\/service\//, 'cached', 'explain'],
  [/^\/v1\/config\/.*\}\/\{/, '', 'history'],
  [/intentions\/match/, 'by=destination&name=web'],
  [/intentions\/(check|exact)/, 'source=web&destination=web'],
  [/service-topology/, 'kind='],
  [/acl\/explain/, 'resource=key&permission=read'],
  [/acl\/token\//, 'expanded'],
];

const KINDS = ['service-defaults', 'service-resolver', 'service-intentions', 'ingress-gateway', 'key-rules'];

/** Returns the patterns of all read routes that the program has. */
export async function readRoutes(server: AgentProcess): Promise<readonly string[]> {
  const { paths } = JSON.parse(await manage(server, 'GET', 'openapi.json')) as { paths: Record<string, object> };
  return Object.keys(paths).filter((path) => 'get' in paths[path]! && !NOT_WALKED.test(path));
}

/** Fills the patterns with the names that all tenants use, and with the ids of one tenant's objects. */
export function targetsOf(routes: readonly string[], { ids }: Team): readonly string[] {
  const valuesFor = (route: string, part: string): readonly string[] => {
    const id = Object.keys(ids).find((kind) => route.includes(`/${kind}/`) && (part === 'id' || part === 'accessor'));
    if (id) return [ids[id]!];
    return { node: [NODE, 'c0'], kind: KINDS, state: ['any'], gateway: ['in'], key: ['web', ''] }[part] ?? ['web'];
  };
  const filled = (route: string, path = route): readonly string[] => {
    const [braced, part] = /\{(\w+)\}/.exec(path) ?? [];
    return braced ? valuesFor(route, part!).flatMap((value) => filled(route, path.replace(braced, value))) : [path];
  };
  return routes.flatMap((route) => {
    const [, ...queries] = QUERIES.find(([pattern]) => pattern.test(route)) ?? [route, ''];
    return filled(route).flatMap((path) => queries.map((query) => `${path}?${query}`));
  });
}

/** The second request fills the caches, and the third is answered from them. */
export function readHttp({ agent, query, headers }: Reader, targets: readonly string[], times = 1): Promise<Responses> {
  const asked = targets.filter((target) => headers['X-Consul-Token'] !== ROOT || !OF_OPERATORS.test(target));
  return Promise.all(
    asked.map(async (target) => {
      let text = '';
      for (let time = 0; time < times; time++) {
        const response = await agent.http.send('GET', target + (query && `&${query}`), undefined, headers);
        text += JSON.stringify(response.headers) + response.text;
      }
      return [target, text] as const;
    }),
  );
}

const TOPICS = ['services', 'nodes', 'events', 'kv:', `node:${NODE}`];

function send({ agent, query, headers }: Reader, path: string, method = 'GET'): Promise<Response> {
  return fetch(`http://127.0.0.1:${agent.ports.http}${withQuery(path, query)}`, { method, headers });
}

/** Returns the status of a response, which need not end. */
export async function statusOf(reader: Reader, line: string): Promise<number> {
  const [method, path] = line.split(' ');
  const { status, body } = await send(reader, path!, method);
  await body?.cancel();
  return status;
}

/** It reads a stream until a text has arrived, or until the stream has ended. */
type ReadUntil = (until: string) => Promise<string>;

export const openStream = async (reader: Reader): Promise<ReadUntil> =>
  readerOf(await send(reader, `/v1/watch?${TOPICS.map((topic) => `topic=${topic}`).join('&')}`));

export const openLog = async (reader: Reader): Promise<ReadUntil> =>
  readerOf(await send(reader, '/v1/agent/monitor?loglevel=trace'));

function readerOf(response: Response): ReadUntil {
  return async (until) => {
    let text = '';
    for await (const chunk of response.body!.pipeThrough(new TextDecoderStream()))
      if ((text += chunk).includes(until)) break;
    return text;
  };
}

const GRPC_READS = {
  'catalog.v1.Catalog': {
    ListServices: {},
    ListNodes: {},
    Instances: { service: 'web' },
    Watch: { service: 'web' },
    WatchServices: {},
    WatchNodes: {},
  },
  'kv.v1.KV': {
    Get: { key: 'web' },
    History: { key: 'web' },
    List: {},
    Watch: {},
    Txn: { ops: [{ verb: 'GET_TREE' }] },
  },
};

/** Reads with every method of the public gRPC services. Of a watch it takes the snapshot. */
export async function readGrpc({ agent, headers }: Reader): Promise<Responses> {
  const metadata = new Metadata();
  for (const [name, value] of Object.entries(headers)) metadata.set(name, value);
  const responses: [string, string][] = [];
  for (const [service, methods] of Object.entries(GRPC_READS)) {
    const [name] = service.split('.');
    const client = plainClient(`tribune/${name}/v1/${name}.proto`, `tribune.${service}`, agent.ports.grpc);
    for (const [method, request] of Object.entries(methods)) {
      const asked = method.startsWith('Watch')
        ? firstOf(client[method]!(request, metadata))
        : call(client, method, request, metadata);
      responses.push([`${service}/${method}`, await asked.then(messageText, String)]);
    }
    client.close();
  }
  return responses;
}

async function firstOf(stream: ClientReadableStream<unknown>): Promise<unknown> {
  const [event] = await once(stream, 'data');
  const cancelled = once(stream, 'error');
  stream.cancel();
  await cancelled;
  return event;
}

const messageText = (message: unknown): string =>
  JSON.stringify(message, (_, part) => (part?.type === 'Buffer' ? Buffer.from(part.data).toString() : part));

export async function readDns(agent: AgentProcess, { partition, namespace }: Team): Promise<Responses> {
  const labels = namespace === 'default' ? '' : `.${namespace}.ns.${partition}.ap`;
  const names = ['web.service', 'web.connect', '_web._tcp.service'].map((name) => `${name}${labels}.consul`);
  return Promise.all(
    names.map(async (name) => [name, await agent.dns.resolveSrv(name).then(JSON.stringify, String)] as const),
  );
}
