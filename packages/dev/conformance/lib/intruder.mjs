// Requests of somebody without permissions for what is stored, to an agent that denies by default.
import { randomUUID } from 'node:crypto';
import { UUID } from './from-schema.mjs';

/** In everything that the intruder may not read, but in no name that can be guessed. */
const MARKER = 'kq7-marker-zx9';
const NODE = { Node: 'n1', Address: '10.0.0.1', NodeMeta: { note: MARKER } };
const CHECK = { CheckID: 'web', Name: 'web', Status: 'passing', Output: MARKER, Notes: MARKER };
const meta = { Meta: { note: MARKER } };

/** The names are those of `from-schema.mjs`, so that requests find them; some are secret themselves. */
const SEEDS = [
  ...['web', 'db', 'n1', 'a/b', MARKER].map((key) => ['PUT', `kv/${key}`, MARKER]),
  ['PUT', 'catalog/register', { ...NODE, Service: { ID: 'web', Service: 'web', Port: 80, ...meta }, Check: CHECK }],
  ['PUT', 'catalog/register', { ...NODE, Service: { Service: 'db', Address: `${MARKER}.test`, Tags: [MARKER] } }],
  ['PUT', 'catalog/register', { ...NODE, Service: { Service: MARKER } }],
  ['PUT', 'catalog/register', { Node: MARKER, Address: '10.0.0.2' }],
  ['PUT', 'agent/service/register', { Name: 'web', Port: 81, ...meta, Check: { TTL: '1h', Notes: MARKER } }],
  ['PUT', 'agent/check/register', { Name: 'db', TTL: '1h', Notes: MARKER }],
  ['PUT', 'session/create', { Name: MARKER, Node: 'n1', NodeChecks: [], LockDelay: '0s' }],
  ['POST', 'query', { Name: 'web', Service: { Service: 'web', ServiceMeta: { note: MARKER } } }],
  // As in Consul, everybody learns the service of a query, and who knows its id, its name.
  ['POST', 'query', { Name: 'db', Service: { Service: 'db', Tags: [MARKER] } }],
  ['PUT', 'config', { Kind: 'proxy-defaults', Name: 'global', Config: { protocol: 'http', note: MARKER }, ...meta }],
  ['PUT', 'config', { Kind: 'service-defaults', Name: 'web', Protocol: 'http', ...meta }],
  ['PUT', 'config', { Kind: 'service-router', Name: 'web', Routes: [{ Destination: { Service: MARKER } }], ...meta }],
  ['PUT', 'connect/intentions/exact?source=web&destination=db', { Action: 'allow', Description: MARKER }],
  ['PUT', 'acl/policy', { Name: 'web', Description: MARKER, Rules: `key "${MARKER}" { policy = "read" }` }],
  ['PUT', 'acl/role', { Name: 'web', Description: MARKER, Policies: [{ Name: 'web' }] }],
  ['PUT', 'acl/token', { Description: MARKER, Roles: [{ Name: 'web' }] }],
  ['POST', 'peering/token', { PeerName: 'web', Meta: { note: MARKER } }],
  ['PUT', 'event/fire/web', MARKER],
];

const OWN_RULES = ['agent', 'event', 'key', 'node', 'query', 'service', 'session']
  .map((resource) => `${resource}_prefix "own" { policy = "write" }`)
  .join('\n');

/**
 * Succeeds without doing anything: questions, empty transactions, the end of a session, lease or peering that does not exist, and
 * the registration of a node that must not be updated. A report of denials stores nothing, and says no more than the denied requests would.
 */
const HARMLESS =
  /^OPTIONS|acl\/(authorize|compare|denials)|\/txn|session\/destroy|lease\/release|peering\/terminate|catalog\/register/;

/** What the state consists of; it must be the same in the end. */
const STATE = [
  'kv/?recurse',
  'catalog/nodes',
  'catalog/services',
  'health/state/any',
  'session/list',
  'query',
  'event/list',
  'peerings',
];
STATE.push('acl/tokens', 'acl/policies', 'acl/roles', 'acl/auth-methods', 'acl/binding-rules', 'connect/intentions');
STATE.push('agent/services', 'agent/checks', 'agent/members', 'operator/keyring');
STATE.push(
  'operator/autopilot/configuration',
  'config/proxy-defaults',
  'config/service-defaults',
  'config/service-router',
);

/** Before the path that the agent must not take for another one. */
const DISGUISES = ['/', '/v1/..', '/./', '/v1/status/leader/../..', '/%2e%2e', '/V1/../', '/ui/..'];

export class Intruder {
  /** @param token a token with all permissions, to prepare and to check */
  constructor(ask, token, values) {
    this.ask = (method, path, body) =>
      ask({
        method,
        path: `/v1/${path}`,
        headers: { 'X-Consul-Token': token },
        body: typeof body === 'object' ? JSON.stringify(body) : body,
      });
    this.values = values;
  }

  async prepare() {
    for (const [method, path, body] of SEEDS) {
      const { status, body: answer } = await this.ask(method, path, body);
      if (status !== 200) throw new Error(`${method} ${path}: ${status} ${answer}`);
    }
    const lists = ['acl/tokens', 'acl/policies', 'acl/roles', 'session/list', 'query'];
    const objects = await Promise.all(lists.map(async (path) => JSON.parse((await this.ask('GET', path)).body)));
    // Somebody who has rights, but for other names only.
    await this.ask('PUT', 'acl/policy', { Name: 'own', Rules: OWN_RULES });
    this.own = JSON.parse((await this.ask('PUT', 'acl/token', { Policies: [{ Name: 'own' }] })).body).SecretID;
    // Everybody may know ids, also those of tokens.
    this.ids = objects.flat().map(({ AccessorID, ID }) => AccessorID ?? ID);
    this.tokens = [...this.ids, 'anonymous', 'server-management-token', 'null', '*'];
    this.before = await this.state();
  }

  /** The request with headers and tokens that should not help. */
  disguised(request) {
    const { values } = this;
    const headers = {};
    const forged = values.chance(0.3) ? randomUUID() : values.pick([...this.tokens, values.text(), 'x'.repeat(3_000)]);
    const safe = encodeURIComponent(values.chance(0.3) ? this.own : forged);
    if (values.chance(0.4)) headers['X-Consul-Token'] = safe;
    if (values.chance(0.2)) headers.Authorization = values.pick([`Bearer ${safe}`, `Basic ${safe}`, 'Bearer', safe]);
    for (const [name, options] of Object.entries(HEADERS))
      if (values.chance(0.05)) headers[name] = values.pick(options);
    let { path, body } = request;
    const id = values.pick(this.ids);
    path = path.replace(UUID, id);
    body = body?.replaceAll(UUID, id);
    if (values.chance(0.1)) path += `${path.includes('?') ? '&' : '?'}token=${safe}`;
    if (values.chance(0.05)) path = values.pick(DISGUISES) + path;
    return { ...request, path, headers, ...(body !== undefined && { body }) };
  }

  /** What is wrong with the answer. Errors are not: Consul's API has the status 500 for most of them. */
  problemOf({ method, path }, { status, headers, body = '' }) {
    if (String(body).includes(MARKER) || JSON.stringify(headers ?? '').includes(MARKER)) return 'shows what is secret';
    const isWrite = method !== 'GET' && !HARMLESS.test(`${method} ${path}`);
    return status < 300 && isWrite ? 'is accepted' : undefined;
  }

  /** The parts of the state that have changed. */
  async changes() {
    const after = await this.state();
    return STATE.filter((path) => after.get(path) !== this.before.get(path)).map(
      (path) => `${path}\n  before: ${this.before.get(path)}\n  after:  ${after.get(path)}`,
    );
  }

  async state() {
    const answers = await Promise.all(STATE.map((path) => this.ask('GET', path)));
    return new Map(STATE.map((path, at) => [path, `${answers[at].status} ${answers[at].body}`]));
  }
}

const HEADERS = {
  'X-Forwarded-For': ['127.0.0.1', '::1', 'x'],
  'X-Forwarded-Host': ['localhost'],
  'X-HTTP-Method-Override': ['GET', 'DELETE'],
  'X-Original-URL': ['/v1/status/leader'],
  'X-Consul-Namespace': ['default', '*'],
  'X-Consul-Effective-Token': ['anonymous'],
  'Tribune-Forwarded': ['1'],
  Host: ['localhost', 'evil.example', '127.0.0.1:8300', '['],
  Origin: ['null', 'http://evil.example'],
  'User-Agent': ['Mozilla/5.0'],
  Cookie: ['token=anonymous'],
  'Cache-Control': ['max-age=1000', 'only-if-cached', 'must-revalidate'],
  'Accept-Encoding': ['gzip', 'br', 'identity;q=0'],
  Accept: ['text/event-stream', 'application/pem-certificate-chain', '*/*'],
  'Content-Type': ['text/plain', 'application/x-gzip', 'application/grpc'],
  'If-None-Match': ['"1"', '*'],
  Range: ['bytes=0-'],
  Expect: ['100-continue'],
};
