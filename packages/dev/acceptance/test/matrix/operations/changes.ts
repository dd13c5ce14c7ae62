import { ADDRESS, create, registration, type Kind } from '../fixture/objects';
import type { Subject } from '../fixture/subject';
import { WRITE_SAMPLES } from './http-writes';
import { requestOf, ROUTES } from './routes';

/** One step in the life of a subject's objects. */
export interface Change {
  readonly name: string;
  readonly make: (subject: Subject) => Promise<unknown>;
}

const CREATED: readonly Kind[] = [
  ...(['node', 'coordinate', 'nodeOverride', 'key', 'history', 'canary', 'proposal', 'session', 'lock'] as const),
  ...(['service', 'override', 'defaults', 'routes', 'gateways', 'proxy', 'intention', 'legacyIntention'] as const),
  ...(['lease', 'policy', 'role', 'token', 'authMethod', 'bindingRule', 'login', 'peering', 'query'] as const),
];

const write = (name: string, line: string, body?: (name: string) => unknown): Change => ({
  name,
  make: (subject) => subject.manage(line.replaceAll('$', subject.name), body?.(subject.name)),
});
const entry = (name: string, body: (name: string) => object): Change => write(name, 'PUT /v1/config', body);
const register = (name: string, body: (name: string) => object): Change =>
  write(name, 'PUT /v1/catalog/register', body);
const deregister = (name: string, body: (name: string) => object): Change =>
  write(name, 'PUT /v1/catalog/deregister', (Node) => ({ Node, ...body(Node) }));
const proxyOf = (name: string, Proxy: object): object => ({
  ...{ Kind: 'connect-proxy', Service: `${name}-proxy`, Port: 82 },
  Proxy: { DestinationServiceName: name, ...Proxy },
});

/** These change what other objects show, through wildcards, upstreams and links. */
const INDIRECT: readonly Change[] = [
  entry('a protocol for a new service', (name) => ({
    Kind: 'service-defaults',
    Name: `${name}-late`,
    Protocol: 'http',
  })),
  entry('a wildcard at an ingress gateway', (name) => ({
    ...{ Kind: 'ingress-gateway', Name: `${name}-in` },
    Listeners: [{ Port: 81, Protocol: 'http', Services: [{ Name: '*' }] }],
  })),
  entry('a wildcard at a terminating gateway', (name) => ({
    ...{ Kind: 'terminating-gateway', Name: `${name}-out` },
    Services: [{ Name: '*' }],
  })),
  register('a service for the wildcards', (name) => registration(name, { Service: `${name}-late`, Port: 80 })),
  register('a proxy that calls the subject', (name) =>
    registration(name, proxyOf(`${name}-late`, { Upstreams: [{ DestinationName: name, LocalBindPort: 9_000 }] })),
  ),
  register('a transparent proxy', (name) => registration(name, proxyOf(name, { Mode: 'transparent' }))),
  write('an intention to the new service', 'PUT /v1/connect/intentions/exact?source=$&destination=$-late', () => ({
    Action: 'allow',
  })),
  register('a failing node', (name) => registration(name, undefined, { CheckID: 'n', Name: 'n', Status: 'warning' })),
  register('new metadata of the node', (Node) => ({ Node, Address: ADDRESS, NodeMeta: { rack: 'b' } })),
  register('new tags', (name) => registration(name, { Service: name, Tags: ['new'], Port: 80 })),
  entry('an export', (name) => ({
    ...{ Kind: 'exported-services', Name: 'default' },
    Services: [{ Name: '*', Consumers: [{ Peer: name }] }],
  })),
  register('a service for the export', (name) => registration(name, { Service: `${name}-exported`, Port: 80 })),
  deregister('the end of that service', (name) => ({ ServiceID: `${name}-exported` })),
  {
    name: 'the end of the export',
    make: ({ cluster }) => cluster.manage('DELETE /v1/config/exported-services/default'),
  },
  deregister('the end of the caller', (name) => ({ ServiceID: `${name}-late-proxy` })),
  deregister('the end of its service', (name) => ({ ServiceID: `${name}-late` })),
  deregister("the end of the node's check", () => ({ CheckID: 'n' })),
  {
    name: 'links to a policy and a role',
    async make(subject) {
      const { name, accessor, ids } = subject;
      await subject.manage(`PUT /v1/acl/role/${ids.role}`, { Name: name, Policies: [{ ID: ids.policy }] });
      await subject.manage(`PUT /v1/acl/token/${accessor}`, { Policies: [{ Name: name }], Roles: [{ Name: name }] });
    },
  },
  {
    name: 'a namespace with defaults',
    async make({ cluster, name, ids, naming }) {
      const ACLs = { PolicyDefaults: [{ ID: ids.policy }], RoleDefaults: [{ ID: ids.role }] };
      if (naming.partition !== undefined) await cluster.manage('PUT /v1/namespace', { Name: `${name}-defaults`, ACLs });
    },
  },
  ...['policy', 'role'].map((kind) => ({
    name: `a new name of the linked ${kind}`,
    make: (one: Subject) => one.manage(`PUT /v1/acl/${kind}/${one.ids[kind]}`, { Name: `${one.name}-renamed` }),
  })),
];

const isDeletion = (route: string): boolean => /^DELETE|deregister|destroy|release|logout/.test(route);

/** Some are refused, because they need tenancy or an earlier one has changed their objects. */
const WRITES: readonly Change[] = ROUTES.flatMap((route) => {
  const sample = WRITE_SAMPLES[route.name];
  if (!sample?.shownBy || route.reach.answeredBy === 'agent') return [];
  const make = (subject: Subject): Promise<unknown> => {
    const { method, target, body } = requestOf(route, sample, subject);
    return subject.cluster.send(`${method} ${target}`, body, undefined, sample.token?.(subject));
  };
  return { name: route.name, make };
});

/** Objects of every kind are created, changed by every write, and deleted. */
export const CHANGES: readonly Change[] = [
  ...CREATED.map((kind) => ({ name: `a new ${kind}`, make: (subject: Subject) => create(subject, [kind]) })),
  ...INDIRECT,
  ...WRITES.filter(({ name }) => !isDeletion(name)),
  ...WRITES.filter(({ name }) => isDeletion(name)),
  ...['in', 'out'].map((end) => deregister('the end of a gateway', (name) => ({ ServiceID: `${name}-${end}` }))),
  write('the end of the ingress entry', 'DELETE /v1/config/ingress-gateway/$-in'),
  write('the end of the terminating entry', 'DELETE /v1/config/terminating-gateway/$-out'),
  deregister('the end of the node', () => ({})),
];
