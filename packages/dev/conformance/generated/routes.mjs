// Cases for every route of the API's description that Consul has: odd names in its path, the default tenant, and two mistakes at once.
import { UUID } from '../lib/from-schema.mjs';
import { DEFAULT_TENANTS, tenantsInBodies } from './bodies.mjs';
import { samplesNamed } from './objects.mjs';
import { pairsOf, statusDifferences } from './pair.mjs';

/** These routes end or reconfigure the agent, connect to others, or never finish. */
const LEFT_OUT =
  /^\/(?!v1)|agent\/(leave|monitor|metrics\/stream|join|force-leave|reload|host|token)|snapshot|metrics-proxy|raft\/transfer|logout|peering\/establish/;
/** Consul takes these routes of Tribune for shorter ones. */
const OWN = new Set(['PUT /v1/config/{kind}/{name}']);

const lineOf = (route, name) => route.replace('{kind}', 'service-defaults').replace(/\{\w+\}/, name);

/** Returns routes such as `GET /v1/kv/{key}`, with the reads first and the removals last. */
async function sharedRoutes(pair) {
  const routes = [];
  for (const [path, methods] of Object.entries(pair.description.paths).filter(([one]) => !LEFT_OUT.test(one))) {
    const [{ headers }] = await pair.ask({ line: lineOf(`OPTIONS ${path}`, 'x') });
    const shared = Object.keys(methods)
      .map((method) => method.toUpperCase())
      .filter((method) => method !== 'OPTIONS' && headers.allow?.includes(method));
    routes.push(...shared.map((method) => `${method} ${path}`));
  }
  const rank = (route) => (route.startsWith('GET') ? 0 : /^DELETE|deregister/.test(route) ? 2 : 1);
  return routes.filter((route) => !OWN.has(route)).sort((a, b) => rank(a) - rank(b));
}

/** An object's name, and how clients write it in a path. */
const SPELLINGS = {
  plain: ['plain', 'PLAIN', '%70lain', '%2570lain', 'plain/', '/plain'],
  'a/b': ['a/b', 'a%2Fb', 'a%252Fb', 'a//b'],
  'a b': ['a%20b', 'a+b'],
  'a+b': ['a+b', 'a%2Bb'],
  'a%b': ['a%25b'],
  'a?b:ü': ['a%3Fb:%C3%BC'],
};

/** The recorded cases compare whole responses. Here it matters whether the object is found. */
const findsSomething = ({ json }) => Object.keys(json ?? {}).length > 0;

export async function* namesInPaths(pair) {
  const routes = (await sharedRoutes(pair)).filter((route) => /\{(?!kind)/.test(route));
  for (const [name, spellings] of Object.entries(SPELLINGS))
    for (const spelling of spellings) {
      const samples = samplesNamed(name);
      for (const { write } of samples)
        yield { name: `${name} is created`, differences: statusDifferences(write, await pair.ask(write)) };
      for (const route of routes) {
        const request = { line: lineOf(route, spelling) };
        const responses = await pair.ask(request);
        const differences = statusDifferences(request, responses);
        const [consul, tribune] = responses.map(findsSomething);
        if (differences.length === 0 && consul !== tribune)
          differences.push(`${request.line}: only ${consul ? 'Consul' : 'Tribune'} finds it`);
        yield { name, differences };
      }
    }
}

const MISTAKES = [
  { title: 'no token', token: '' },
  { title: 'unknown token', token: UUID },
  { title: 'unknown datacenter', query: 'dc=nowhere' },
  { title: 'invalid wait', query: 'wait=soon', routes: /^GET/ },
  { title: 'two consistency modes', query: 'stale&consistent', routes: /^GET/ },
  { title: 'invalid filter', query: 'filter=(', routes: /^GET/ },
  { title: 'invalid index', query: 'cas=x', routes: /^(PUT|DELETE)/ },
  { title: 'invalid JSON', body: '{', routes: /^(PUT|POST)/ },
  { title: 'empty object', body: {}, routes: /^(PUT|POST)/ },
  { title: 'no name', name: '', routes: /\{(?!kind)/ },
];

/** Each request has a name of its own, so that a write which only one side accepts affects no other case. */
let requestCount = 0;

function requestWith(route, mistakes) {
  const valid = samplesNamed(`sample-${++requestCount}`).find(({ write }) => write.line === route)?.write.body;
  const { name = UUID, token, body = valid } = Object.assign({}, ...mistakes);
  const query = mistakes.flatMap((one) => one.query ?? []).join('&');
  return { line: `${lineOf(route, name)}${query && `?${query}`}`, token, body };
}

/** Each mistake is made alone, and then with each other one. Names in paths are of objects that do not exist. */
export async function* competingErrors(pair) {
  for (const route of await sharedRoutes(pair)) {
    const resultOf = async (...mistakes) => {
      const request = requestWith(route, mistakes);
      return {
        name: mistakes.map(({ title }) => title).join(' and '),
        differences: statusDifferences(request, await pair.ask(request)),
      };
    };
    const agreed = [];
    for (const mistake of MISTAKES.filter(({ routes = /^/ }) => routes.test(route))) {
      const result = await resultOf(mistake);
      if (result.differences.length === 0) agreed.push(mistake);
      yield result;
    }
    for (const both of pairsOf(agreed)) yield resultOf(...both);
  }
}

const TENANTS_IN_QUERIES = ['partition=default', 'ns=default'].map((query) => ({ query }));
/** With these bodies, a request gets as far as its tenant. The invalid peering token makes nobody dial. */
const BODIES = {
  'POST /v1/peering/token': { PeerName: 'west' },
  'POST /v1/peering/establish': { PeerName: 'north', PeeringToken: 'invalid' },
  'POST /v1/acl/templated-policy/preview/builtin/node': { Name: 'host' },
  'PUT /v1/agent/token/replication': { Token: '' },
  'POST /v1/acl/login': { AuthMethod: 'sso', BearerToken: 'invalid' },
  'POST /v1/agent/connect/authorize': { Target: 'db', ClientCertURI: 'spiffe://x.consul/ns/default/dc/dc1/svc/web' },
  'PUT /v1/coordinate/update': { Node: 'absent', Coord: { Vec: Array(8).fill(0) } },
  'PUT /v1/agent/check/update/{id}': { Status: 'passing' },
  'PUT /v1/internal/service-virtual-ip': { Service: 'db', ManualVIPs: [] },
};

const refusesTenant = ({ status, text = '' }) => status !== 200 && /partition|namespace|SourceNS/i.test(text);

/** Names the default tenant in each object of each sample, and then in the query and the body of each route. */
export async function* defaultTenant(pair) {
  yield* tenantsInBodies(pair);
  for (const route of new Set([...(await sharedRoutes(pair)), ...Object.keys(BODIES)])) {
    const inBodies = DEFAULT_TENANTS.map((members) => ({ body: { ...BODIES[route], ...members } }));
    for (const naming of [...TENANTS_IN_QUERIES, ...(route.startsWith('GET') ? [] : inBodies)]) {
      // The routes for maintenance check `enable` before the tenant.
      const request = requestWith(route, [{ body: BODIES[route], query: 'enable=false' }, naming]);
      const [consul, tribune] = await pair.ask(request);
      const isStricter =
        consul.status === 200 ? tribune.status !== 200 : refusesTenant(tribune) && !refusesTenant(consul);
      const difference = `${request.line}: Consul ${consul.status} ${consul.text ?? ''}; Tribune ${tribune.status} ${tribune.text}`;
      yield { name: JSON.stringify(naming), differences: isStricter ? [difference] : [] };
    }
  }
}
