import { deepStrictEqual, ok } from 'node:assert';
import type { SimAgent } from '../../agent';
import type { Request, Response } from '../../clients';
import type { Operator } from './operator';

const ID = '7d0c1f0e-51a6-4d5c-9a40-3c5a7f6b2e01';
const STREAM_MS = 20_000;

/** These routes need no token. Every other one must fail, or have an empty result. */
const PUBLIC = [
  /^GET \/(healthz|readyz|v1\/openapi.*|v1\/status\/.*|v1\/agent\/version)$/,
  /^GET \/v1\/((agent\/)?connect\/ca\/roots|(catalog|coordinate)\/datacenters|acl\/replication|operator\/tenancy)$/,
  // The requests name no existing session or peering, so these change nothing.
  /^(PUT \/v1\/session\/destroy|POST \/v1\/internal\/peering\/terminate|OPTIONS )/,
];

/** Sends a request without a token to every route of the HTTP API, at a server and at a client agent. */
export async function expectNoAnonymousAccess(operator: Operator): Promise<void> {
  const { cluster, agents, token } = operator;
  const { text } = await cluster.insist({ path: '/openapi.json', token }, agents[0]);
  const { paths } = JSON.parse(text) as { paths: Record<string, object> };
  const routes = Object.entries(paths).flatMap(([path, methods]) =>
    Object.keys(methods).map((method) => `${method.toUpperCase()} ${path}`),
  );
  ok(routes.includes('PUT /v1/acl/bootstrap'), 'the list of routes is incomplete');
  const served: string[] = [];
  for (const agent of new Set([agents[0]!, agents.at(-1)!]))
    for (const route of routes)
      for (const namespace of new Set(['', cluster.namespace])) {
        const response = await send(operator, agent, requestFor(route, agent, namespace));
        if (!isHarmless(route, response))
          served.push(`${route} at ${agent.name}: ${response.status} ${response.text.slice(0, 120)}`);
      }
  deepStrictEqual(served, []);
}

/** The request names what the application has created. */
function requestFor(route: string, { name }: SimAgent, namespace: string): Request {
  const [method, pattern] = route.split(' ') as [string, string];
  const parts: Record<string, string> = {
    key: 'web/leader',
    node: name,
    id: ID,
    accessor: ID,
    kind: 'service-intentions',
    state: 'any',
  };
  const path = pattern.replace(/{(\w+)}/g, (_, part: string) => parts[part] ?? 'web');
  const query = namespace ? `?ns=${namespace}` : '';
  return { method, path: path + query, isOutsideApi: true, token: '', body: /^P/.test(method) ? {} : undefined };
}

/** A stream that is not refused ends with status 0. */
async function send({ cluster }: Operator, agent: SimAgent, request: Request): Promise<Response> {
  const ending = new AbortController();
  const timer = cluster.applications.after(STREAM_MS, () => ending.abort());
  return cluster.clients.http(agent, { ...request, signal: ending.signal }).finally(() => timer.cancel());
}

function isHarmless(route: string, { status, text }: Response): boolean {
  if (status >= 400 || PUBLIC.some((pattern) => pattern.test(route))) return true;
  if (status !== 200 || !route.startsWith('GET')) return false;
  // The switch for tenants is public, and so is its history.
  if (route === 'GET /v1/events') return !/"Subject":"(?!tenancy\/enabled")/.test(text);
  return /^([[{]|null)/.test(text)
    ? isEmpty(JSON.parse(text))
    : text.replace(/^(#.*|tribune_service_omitted.* 0)$/gm, '').trim() === '';
}

/** A timeline always has a time axis, and the list of services has only names. */
const isEmpty = (value: unknown): boolean =>
  !value ||
  (typeof value === 'object' &&
    Object.entries(value).every(
      ([name, one]) => /^(Start|StepSeconds|CompleteSince)$/.test(name) || (name !== 'web' && isEmpty(one)),
    ));
