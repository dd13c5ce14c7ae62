import { randomUUID } from 'node:crypto';
import { Resolver } from 'node:dns/promises';
import { setTimeout as pause } from 'node:timers/promises';
import { seededRandom } from '@tribune/platform';
import { eventually } from '@tribune/testkit';
import type { AgentUnderTest } from '../agents/agent';
import { Latencies } from '../measure';
import { Api, inParallel } from '../scale/api';
import { DNS_TOKEN, type SecuredCluster } from './secured-cluster';

/** The applications on one client agent. */
export interface Site {
  /** One client for each token. */
  readonly clients: readonly Api[];
  readonly resolver: Resolver;
  readonly session: string;
}

interface Kind {
  readonly name: string;
  readonly perSecond: number;
  /** Resolves with whether the request has succeeded. */
  readonly send: (site: Site) => Promise<boolean>;
}

const COUNTS = { tokens: 50, keys: 5_000, prefixes: 250, services: 200, instances: 5, ttlChecks: 20, jobs: 30 };
const RULES = `key_prefix "" { policy = "write" } service_prefix "" { policy = "write" }
  node_prefix "" { policy = "read" } session_prefix "" { policy = "write" }`;

const random = seededRandom(1);
const range = (length: number): number[] => Array.from({ length }, (_, i) => i);
const uniform = (count: number): number => Math.floor(random.next() * count);
/** Picks `n` with a probability that is proportional to 1 / n, as the popularity of names is. */
const popular = (count: number): number => Math.floor(count ** random.next()) - 1;
const keyOf = (number: number): string => `app/${number % COUNTS.prefixes}/${number}`;

const http =
  (method: string, path: (site: Site) => string, body?: () => object): Kind['send'] =>
  async (site) =>
    (await site.clients[popular(COUNTS.tokens)]!.send(method, path(site), body?.())).status === 200;

const value = (): object => ({ padding: 'x'.repeat(100 * 200 ** random.next()) });
const operations = (): object =>
  range(3).map(() => ({ KV: { Verb: uniform(2) ? 'get' : 'set', Key: keyOf(uniform(COUNTS.keys)), Value: 'eA==' } }));
const job = (): object => ({ Name: `job-${uniform(COUNTS.jobs)}`, Port: 80, Tags: [`v${uniform(1e9)}`] });

const resolve: Kind['send'] = ({ resolver }) =>
  resolver.resolve4(`svc-${popular(COUNTS.services)}.service.consul`).then(
    () => true,
    () => false,
  );

const KINDS: readonly Kind[] = [
  { name: 'KV read', perSecond: 150, send: http('GET', () => `/kv/${keyOf(popular(COUNTS.keys))}`) },
  { name: 'KV list', perSecond: 15, send: http('GET', () => `/kv/app/${popular(COUNTS.prefixes)}/?recurse`) },
  { name: 'KV write', perSecond: 20, send: http('PUT', () => `/kv/${keyOf(uniform(COUNTS.keys))}`, value) },
  { name: 'transaction', perSecond: 5, send: http('PUT', () => '/txn', operations) },
  { name: 'health', perSecond: 80, send: http('GET', () => `/health/service/svc-${popular(COUNTS.services)}?passing`) },
  { name: 'list of services', perSecond: 3, send: http('GET', () => '/catalog/services') },
  {
    name: 'TTL update',
    perSecond: 30,
    send: http('PUT', () => `/agent/check/pass/service:local-${uniform(COUNTS.ttlChecks)}`),
  },
  { name: 'registration', perSecond: 5, send: http('PUT', () => '/agent/service/register', job) },
  { name: 'session renewal', perSecond: 10, send: http('PUT', ({ session }) => `/session/renew/${session}`) },
  { name: 'DNS', perSecond: 100, send: resolve },
];

const apiOf = ({ httpPort }: AgentUnderTest, token = ''): Api => new Api(['127.0.0.1'], httpPort, token);

/** Writes the tokens, keys and services that the load uses. */
export async function populate({ servers, clients }: SecuredCluster): Promise<readonly Site[]> {
  const api = apiOf(servers[0]!);
  const tokens = range(COUNTS.tokens).map(() => randomUUID());
  await api.read('/acl/token/self');
  await api.write('PUT', '/acl/policy', { Name: 'app', Rules: RULES });
  for (const SecretID of [DNS_TOKEN, ...tokens])
    await api.write('PUT', '/acl/token', { SecretID, Policies: [{ Name: 'app' }] });
  const set = (key: number): object => ({ KV: { Verb: 'set', Key: keyOf(key), Value: btoa('x'.repeat(300)) } });
  for (let first = 0; first < COUNTS.keys; first += 50)
    await api.write(
      'PUT',
      '/txn',
      range(50).map((i) => set(first + i)),
    );
  await inParallel(range(COUNTS.services * COUNTS.instances), COUNTS.instances, (instance) =>
    api.write('PUT', '/catalog/register', instanceOf(instance)),
  );
  return Promise.all(clients.map((agent) => siteOn(agent, tokens)));
}

function instanceOf(instance: number): object {
  const name = `svc-${Math.floor(instance / COUNTS.instances)}`;
  const node = (instance * 41) % COUNTS.services;
  const Check = { CheckID: name, Name: 'up', Status: 'passing', ServiceID: name };
  return { Node: `node-${node}`, Address: `127.9.0.${node + 1}`, Service: { Service: name, Port: 80 }, Check };
}

async function siteOn(agent: AgentUnderTest, tokens: readonly string[]): Promise<Site> {
  const clients = tokens.map((token) => apiOf(agent, token));
  for (const client of clients) await client.read('/acl/token/self');
  // A session needs the node and its check.
  await eventually(
    `${agent.name} is alive`,
    async () => (await apiOf(agent).read<object[]>(`/health/node/${agent.name}`)).length > 0,
  );
  const Check = { TTL: '10m', Status: 'passing' };
  for (const i of range(COUNTS.ttlChecks))
    await clients[i]!.write('PUT', '/agent/service/register', { Name: `local-${i}`, Port: 80, Check });
  const { ID: session } = await clients[0]!.write<{ ID: string }>('PUT', '/session/create', { TTL: '60s' });
  const resolver = new Resolver({ tries: 1 });
  resolver.setServers([`127.0.0.1:${agent.dnsPort}`]);
  return { clients, resolver, session };
}

export interface Measured {
  readonly latencies: ReadonlyMap<string, Latencies>;
  readonly failures: number;
}

/** Requests arrive at random times, whether or not earlier ones have been answered. */
export async function applyLoad(sites: readonly Site[], scale: number, seconds: number): Promise<Measured> {
  const latencies = new Map(KINDS.map(({ name }) => [name, new Latencies()]));
  const timed = async ({ name, send }: Kind): Promise<boolean> => {
    const startMs = performance.now();
    const isOk = await send(sites[uniform(sites.length)]!);
    latencies.get(name)!.add(performance.now() - startMs);
    return isOk;
  };
  const sent: Promise<boolean>[] = [];
  const endMs = performance.now() + seconds * 1_000;
  const arrive = async (kind: Kind): Promise<void> => {
    const gapMs = (): number => (-Math.log(1 - random.next()) * 1_000) / (kind.perSecond * scale);
    for (let dueMs = performance.now() + gapMs(); dueMs < endMs; dueMs += gapMs()) {
      const waitMs = dueMs - performance.now();
      if (waitMs > 0) await pause(waitMs);
      sent.push(timed(kind));
    }
  };
  await Promise.all(KINDS.map(arrive));
  return { latencies, failures: (await Promise.all(sent)).filter((isOk) => !isOk).length };
}
