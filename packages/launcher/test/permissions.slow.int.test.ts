import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Need, Operation, OperationName } from '@tribune/http-api';
import { httpApi } from '@tribune/http-api/operations';
import { eventually, freePort } from '@tribune/testkit';
import { ComposedAgent } from '../src/testing/composed-agent';
import { NODE, PARTS, populate, type Population } from './permission-samples';

const ROOT = '5e2f1c1e-7a53-4f0b-8c55-0d2f6f6f1a01';
const prometheus = createServer((_, response) => response.end('{}'));
let agent: ComposedAgent;
let client: ComposedAgent;
let population: Population;

interface Answer {
  readonly status: number;
  readonly text: string;
}

async function send(token: string, method: string, path: string, body?: unknown, to = agent): Promise<Answer> {
  const response = await fetch(`http://127.0.0.1:${to.agent.listening().http}${path}`, {
    ...{ method, headers: { 'X-Consul-Token': token }, body: JSON.stringify(body) },
  });
  const isEndless = response.ok && /monitor|stream/.test(path);
  const text = isEndless ? await response.body!.cancel().then(() => '') : await response.text();
  return { status: response.status, text };
}

async function write(method: string, path: string, body: unknown): Promise<string> {
  const { status, text } = await send(ROOT, method, path, body);
  if (status !== 200) throw new Error(`${path}: ${text}`);
  const { ID, PeeringToken } = JSON.parse(text || '{}') as Record<string, string>;
  return (ID ?? PeeringToken)!;
}

beforeAll(async () => {
  await once(prometheus.listen(0, '127.0.0.1'), 'listening');
  const metrics = `http://127.0.0.1:${(prometheus.address() as AddressInfo).port}`;
  agent = new ComposedAgent(
    `acl { enabled = true default_policy = "deny" tokens { initial_management = "${ROOT}" agent = "${ROOT}" } }
     ui_config { metrics_provider = "other" metrics_proxy { base_url = "${metrics}" } }`,
    ...['-dev', `-node=${NODE}`, `-grpc-port=${await freePort()}`],
  );
  await agent.agent.start();
  await agent.whenRegistered(NODE, ROOT);
  await write('PUT', `/v1/catalog/node/${NODE}`, { Weight: 1 });
  client = new ComposedAgent(
    `acl { enabled = true default_policy = "deny" tokens { agent = "${ROOT}" } }`,
    ...['-dev', '-server=false', '-node=client', `-retry-join=127.0.0.1:${agent.agent.listening().serfLan}`],
  );
  await client.agent.start();
  await client.whenRegistered('client', ROOT);
  population = await populate(write, `127.0.0.1:${agent.agent.listening().serfLan}`);
  await agent.agent.reload();
  await eventually('its services are, too', async () =>
    (await send(ROOT, 'GET', '/v1/catalog/services')).text.includes('"mesh"'),
  );
});
afterAll(async () => {
  await client.stop();
  await agent.stop();
  prometheus.close();
});

const WITHOUT_NAMES = ['acl', 'keyring', 'mesh', 'operator', 'peering'];

/** For all names. */
function rulesOf(needs: readonly Need[]): string {
  const allowed = new Map(needs.map((need) => need.split(':') as [string, string]));
  const { service = 'deny', intention = 'deny', ...others } = Object.fromEntries(allowed);
  const rules = Object.entries(others).map(([resource, policy]) =>
    WITHOUT_NAMES.includes(resource) ? `${resource} = "${policy}"` : `${resource}_prefix "" { policy = "${policy}" }`,
  );
  return [...rules, `service_prefix "" { policy = "${service}" intentions = "${intention}" }`].join('\n');
}

const tokens = new Map<string, string>();

async function tokenWith(needs: readonly Need[]): Promise<string> {
  const Rules = rulesOf(needs);
  if (!tokens.has(Rules)) {
    const SecretID = crypto.randomUUID();
    const ID = await write('PUT', '/v1/acl/policy', { Name: `only-${tokens.size}`, Rules });
    await write('PUT', '/v1/acl/token', { SecretID, Policies: [{ ID }] });
    tokens.set(Rules, SecretID);
  }
  return tokens.get(Rules)!;
}

function ask(name: OperationName, token: string, to = agent): Promise<Answer> {
  const [method, pattern] = name.split(' ') as [string, string];
  const own = Object.entries(population.named).find(([beginning]) => pattern.startsWith(beginning))?.[1];
  const path = pattern.replace(/\{(\w+)\}/g, (_, part: string) => PARTS[part] ?? own ?? 'web');
  const { query = '', body = method === 'GET' ? undefined : {} } = population.samples[name] ?? {};
  return send(token, method, `${path}?${query}`, body, to);
}

/** Each with one permission less, or with the right to read in the place of that to write. */
const weakened = (needs: readonly Need[]): readonly (readonly Need[])[] =>
  needs.map((less) =>
    needs.flatMap((need) =>
      need !== less ? [need] : need.endsWith('write') ? [need.replace('write', 'read') as Need] : [],
    ),
  );

/** Reads come first, and what removes something last. */
const rank = (name: string): number =>
  [
    /^GET/,
    /^(?!.*(DELETE|deregister|destroy|leave))/,
    /check\/deregister|DELETE (?!.*auth-method)/,
    /^(?!.*agent\/leave)/,
    /./,
  ].findIndex((one) => one.test(name));

/** They ask for another secret than a token's; only Envoy makes rejections. */
const UNTRIED = /acl\/(bootstrap|login|logout|oidc)|internal\/peering|connect\/rejections/;

const operations = (Object.entries(httpApi) as [OperationName, Operation][])
  .flatMap(([name, { needs = [], needsTenants }]) =>
    needs === 'varies' || needsTenants || UNTRIED.test(name) ? [] : [[name, needs] as const],
  )
  .sort(([a], [b]) => rank(a) - rank(b));

/** Without numbers, some of which are times, and without the names of authors, which need `acl:read`. */
const content = ({ text }: Answer): string => text.replaceAll('Initial Management Token', '').replace(/[\d.]+/g, '');

/** A client agent answers these itself, or has a server answer them. */
const throughClients = operations.filter(([name]) =>
  /^GET \/v1\/(kv|health|catalog|session)\/|^PUT \/v1\/kv\//.test(name),
);

interface Trial {
  /** With exactly the permissions that the operation needs. */
  readonly answer: Answer;
  readonly withLess: readonly Answer[];
  /** For a list that is not refused. */
  readonly complete: Answer | undefined;
}

const comparisons = new Map<OperationName, (readonly [there: Answer, here: Answer])[]>();
const trials = new Map<OperationName, Trial>();

async function tryOut(name: OperationName, needs: readonly Need[]): Promise<Trial> {
  const withLess: Answer[] = [];
  for (const less of weakened(needs)) withLess.push(await ask(name, await tokenWith(less)));
  const answer = await ask(name, await tokenWith(needs));
  const isList = name.startsWith('GET') && withLess.some(({ status }) => status !== 403);
  return { answer, withLess, complete: isList ? await ask(name, ROOT) : undefined };
}

// Operations remove what others need, so all are sent here in the order of their rank. The tests judge the responses.
beforeAll(async () => {
  for (const [name, needs] of throughClients) {
    comparisons.set(name, []);
    for (const given of [needs, ...weakened(needs)]) {
      const token = await tokenWith(given);
      comparisons.get(name)!.push([await ask(name, token), await ask(name, token, client)]);
    }
  }
  for (const [name, needs] of operations) trials.set(name, await tryOut(name, needs));
});

test.each(throughClients)('%s gives the same through a client agent, with %j and with less', (name) => {
  for (const [there, here] of comparisons.get(name)!)
    expect([here.status, content(here)]).toEqual([there.status, content(there)]);
});

test.each(operations)('%s needs %j', (name) => {
  const { answer, withLess, complete } = trials.get(name)!;
  expect(answer.status === 403 ? answer.text : 'allowed').toBe('allowed');
  const notRefused = withLess.filter(({ status }) => status !== 403);
  if (!complete) return expect(notRefused).toEqual([]);
  // A list: it is complete with the permissions, and lacks something without any of them.
  expect(content(answer)).toBe(content(complete));
  for (const one of notRefused) expect(content(one).length).toBeLessThan(content(answer).length);
});
