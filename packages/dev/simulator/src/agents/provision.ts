import type { Agent, Deployment } from './deployment';
import { agentTokenOf, LOCAL_SERVICE, NAMESPACE, PORTS, TOKENS } from './settings';

const OTHER_NAMESPACE = 'other';

const APPLICATION_RULES = `
  key_prefix "" { policy = "write" }
  service_prefix "" { policy = "write" intentions = "write" }
  session_prefix "" { policy = "write" }
  node_prefix "" { policy = "read" }`;

const SERVICE_RULE = 'service_prefix "" { policy = "read" }';

const dnsRulesOf = ({ namespace }: Deployment): string =>
  `${namespace ? `namespace "${namespace}" { ${SERVICE_RULE} }` : SERVICE_RULE} node_prefix "" { policy = "read" }`;

/** The body that creates a token like that of the applications. */
export const applicationToken = (secret: string, namespace = NAMESPACE): object => ({
  ...{ SecretID: secret, AccessorID: accessorOf(secret), Namespace: namespace || undefined },
  Policies: [{ Name: 'application' }],
});

/** The body that creates the token with which the agent at a place registers its node. */
export const agentToken = (place: number, NodeName: string, Datacenter = 'dc1'): object => ({
  ...{ SecretID: agentTokenOf(place), AccessorID: accessorOf(agentTokenOf(place)) },
  NodeIdentities: [{ NodeName, Datacenter }],
});

export const accessorOf = (secret: string): string => `a${secret.slice(1)}`;

/** Does what an operator does with a new cluster: it enables tenancy, and creates namespaces, tokens and services. */
export async function provision(cluster: Deployment): Promise<void> {
  await createTenants(cluster);
  for (const agent of cluster.agents) await registerLocalService(cluster, agent);
}

const writerOf =
  (cluster: Deployment) =>
  (path: string, body: object): Promise<unknown> =>
    cluster.insist({ method: 'PUT', path, token: TOKENS.operator, body }, cluster.servers[0]);

/** Creates a namespace, and the token of its applications. */
export async function createNamespace(cluster: Deployment, Namespace: string, secret: string): Promise<void> {
  const put = writerOf(cluster);
  if (Namespace) await put('/namespace', { Name: Namespace });
  await put('/acl/policy', { Name: 'application', Namespace: Namespace || undefined, Rules: APPLICATION_RULES });
  await put('/acl/token', applicationToken(secret, Namespace));
}

/** Also creates the tokens of the agents and of DNS. */
export async function createTenants(cluster: Deployment): Promise<void> {
  if (!cluster.hasAcls) return;
  const put = writerOf(cluster);
  for (const [place, { name }] of cluster.agents.entries())
    await put('/acl/token', agentToken(place, name, cluster.datacenter));
  if (cluster.hasTenants) await put('/operator/tenancy', { Enabled: true });
  await createNamespace(cluster, cluster.namespace, TOKENS.application);
  if (cluster.hasTenants) await createNamespace(cluster, OTHER_NAMESPACE, TOKENS.stranger);
  await put('/acl/policy', { Name: 'dns', Rules: dnsRulesOf(cluster) });
  await put('/acl/token', { SecretID: TOKENS.dns, AccessorID: accessorOf(TOKENS.dns), Policies: [{ Name: 'dns' }] });
}

export async function registerLocalService(cluster: Deployment, agent: Agent): Promise<void> {
  const Upstreams = [{ DestinationName: 'web', LocalBindPort: 9000 }];
  const body = {
    ...{ Name: LOCAL_SERVICE, Namespace: cluster.namespace || undefined, Port: PORTS.application },
    Check: { HTTP: cluster.checkUrl, Interval: '10s' },
    Connect: { SidecarService: { Proxy: { Upstreams } } },
  };
  await cluster.insist({ method: 'PUT', path: '/agent/service/register', token: TOKENS.application, body }, agent);
}
