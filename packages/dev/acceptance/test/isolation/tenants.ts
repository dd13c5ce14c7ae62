import { type AgentProcess, textOf } from '@tribune/testkit';

export const ROOT = '11111111-2222-3333-4444-555555555555';
/** Each partition has a node of this name without an agent. */
export const NODE = 'shared';

export interface Team {
  readonly partition: string;
  readonly namespace: string;
  /** It is in every object of this tenant, and nowhere else. */
  readonly canary: string;
  readonly token: string;
  /** The ids of its session and ACL objects. */
  readonly ids: Record<string, string>;
}

/** One name is the beginning of another, and one is in both partitions. */
export const TEAMS: readonly Team[] = [
  ['default', 'a'],
  ['default', 'ab'],
  ['eu', 'a'],
  ['default', 'default'],
].map(([partition, namespace], at) => ({
  partition: partition!,
  namespace: namespace!,
  canary: `leak${at}x`,
  token: `0000000${at}-2222-3333-4444-555555555555`,
  ids: {},
}));

export const queryOf = ({ partition, namespace }: Pick<Team, 'partition' | 'namespace'>): string =>
  `partition=${partition}&ns=${namespace}`;

export const withQuery = (path: string, query: string): string => `${path}${path.includes('?') ? '&' : '?'}${query}`;

/** Sends a request with the management token, which must succeed. */
export async function manage(agent: AgentProcess, method: string, path: string, body: unknown = ''): Promise<string> {
  const sent = typeof body === 'string' ? body : JSON.stringify(body);
  return textOf(`${method} ${path}`, await agent.http.send(method, `/v1/${path}`, sent, { 'X-Consul-Token': ROOT }));
}

const RULES = `acl = "read"
  key_prefix "" { policy = "write" }
  session_prefix "" { policy = "write" }
  service_prefix "" { policy = "write" intentions = "write" }
  node_prefix "" { policy = "read" }`;

/** Creates a tenant with a token that may do everything in it. The policy of the default tenant is older than the switch. */
export async function createTeam(server: AgentProcess, team: Team, hasTenants = true): Promise<void> {
  const { partition, namespace, canary, token, ids } = team;
  const put = async (path: string, body: object): Promise<{ ID: string; AccessorID: string }> =>
    JSON.parse(await manage(server, 'PUT', hasTenants ? withQuery(path, queryOf(team)) : path, body));
  if (partition !== 'default') await manage(server, 'PUT', 'partition', { Name: partition });
  if (namespace !== 'default') await manage(server, 'PUT', `namespace?partition=${partition}`, { Name: namespace });
  // The history of a node is for all namespaces, so no message may be in it.
  await put('catalog/register', { Node: NODE, Address: '127.0.0.9' });
  const { ID } = await put('acl/policy', { Name: 'web', Description: canary, Rules: RULES });
  const role = await put('acl/role', { Name: 'web', Description: canary });
  const { AccessorID } = await put('acl/token', { SecretID: token, Description: canary, Policies: [{ ID }] });
  Object.assign(ids, { policy: ID, role: role.ID, token: AccessorID });
}

type Tenant = Pick<Team, 'partition' | 'namespace'>;

const PARTITION_RULES = `mesh = "write" peering = "write" agent_prefix "" { policy = "write" } node_prefix "" { policy = "write" }
  namespace_prefix "" { policy = "write" acl = "write" }`;

/** Creates a token that manages a namespace. In the namespace `default`, it manages the whole partition. */
export async function createAdministrator(server: AgentProcess, of: Tenant): Promise<Tenant & Pick<Team, 'token'>> {
  const Policies = [{ Name: 'namespace-management' }];
  if (of.namespace === 'default') {
    await manage(server, 'PUT', `acl/policy?${queryOf(of)}`, { Name: 'partition', Rules: PARTITION_RULES });
    Policies.push({ Name: 'partition' });
  }
  return { ...of, token: JSON.parse(await manage(server, 'PUT', `acl/token?${queryOf(of)}`, { Policies })).SecretID };
}

/** Gives a tenant something of every kind: under a name that all tenants use, and under its canary. */
export async function populate(server: AgentProcess, client: AgentProcess, team: Team): Promise<void> {
  const { canary, ids } = team;
  const put = (path: string, body: unknown, agent = server): Promise<string> =>
    manage(agent, 'PUT', withQuery(path, `${queryOf(team)}&message=${canary}`), body);
  const Meta = { owner: canary };
  for (const name of ['web', canary]) {
    await put(`kv/${name}`, canary);
    await put(`kv/app/${name}`, canary);
    const Service = { Service: name, Tags: [canary], Meta, Address: `${canary}.example.com`, Port: 80 };
    const Check = { CheckID: name, Name: canary, ServiceID: name, Status: 'warning', Output: canary };
    await put('catalog/register', { Node: NODE, Address: '127.0.0.9', Service, Check });
    const Proxy = { DestinationServiceName: name, Upstreams: [{ DestinationName: `${canary}-db`, LocalBindPort: 81 }] };
    const sidecar = { Kind: 'connect-proxy', Service: `${name}-proxy`, Meta, Port: 82, Proxy };
    await put('catalog/register', { Node: NODE, Address: '127.0.0.9', Service: sidecar });
    await put('config', { Kind: 'service-defaults', Name: name, Meta });
    await put('config', { Kind: 'service-resolver', Name: name, Meta });
    await put('config', { Kind: 'service-intentions', Name: name, Sources: [{ Name: canary, Action: 'allow' }] });
  }
  await put('config', { Kind: 'ingress-gateway', Name: 'in', Listeners: [{ Port: 81, Services: [{ Name: canary }] }] });
  await put('config', { Kind: 'key-rules', Name: canary, Keys: 'ruled/', Schema: { title: canary } });
  await put(`catalog/instance/${NODE}/${canary}`, { Weight: 3, Reason: canary });
  await put('key-change/withdraw/web', '');
  await put('key-change/propose/web?first=ring=none', canary);
  ids.session = JSON.parse(await put('session/create', { Name: canary, Node: NODE, Checks: [], LockDelay: '0s' })).ID;
  await put(`kv/lock-${canary}?acquire=${ids.session}`, canary);
  if (team.partition !== 'default') return;
  await manage(server, 'PUT', `lease/register?${queryOf(team)}`, {
    Name: `${canary}-leased`,
    Address: '127.0.0.1',
    TTL: '1h',
  });
  const Check = { CheckID: 'local', Name: canary, TTL: '1h', Status: 'passing' };
  await put('agent/service/register', { ID: 'web', Name: 'local', Tags: [canary], Check }, client);
}

/** Returns the canaries of tenants other than these in a response, also where it has values in base64. */
export function foreignCanaries(text: string, allowed: readonly Team[]): readonly string[] {
  const others = TEAMS.filter((team) => !allowed.includes(team)).map(({ canary }) => canary);
  return others.filter((canary) => text.includes(canary) || text.includes(btoa(canary)));
}

export const hasMarker = (text: string): boolean => text.includes('\x1f') || /\\u001f|\\x1f|%1f/i.test(text);
