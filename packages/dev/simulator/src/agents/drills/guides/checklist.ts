/** Sets a cluster up as the production checklist does. Its reader knows no secret before a command has printed it. */
import type { SimAgent } from '../../agent';
import type { Cluster } from '../../cluster';
import { Application } from './application';
import { Operator, secretIn } from './operator';

/** With these options, a cluster waits for {@link followChecklist}. */
export const NEW_MACHINES = { isUnstarted: true } as const;

const ACL = { enabled: true, default_policy: 'deny', enable_token_persistence: true };
const RATE_LIMIT = { Kind: 'control-plane-request-limit', Name: 'clients', Mode: 'permissive', ReadRate: 100 };
const DISCOVERY_RULES = 'namespace_prefix "" { service_prefix "" { policy = "read" } }';
const WEB_RULES = 'key_prefix "web/" { policy = "write" } session_prefix "" { policy = "write" }';

interface Secrets {
  readonly encrypt: string;
  readonly acl: { readonly tokens: Readonly<Record<string, string | undefined>> };
}

export const secretsOf = ({ settings }: SimAgent): Secrets => settings as Secrets;

/** Returns the agent's settings with these further tokens. */
export function withTokens(agent: SimAgent, tokens: Secrets['acl']['tokens']): object {
  const { acl } = secretsOf(agent);
  return { ...agent.settings, acl: { ...acl, tokens: { ...acl.tokens, ...tokens } } };
}

/** Replaces the fixed secrets of simulated agents with the settings that all agents share. */
export function secure({ agents, hasAcls }: Cluster, encrypt: string, acl: object = {}): void {
  for (const agent of agents)
    agent.settings = { ...agent.settings, encrypt, acl: hasAcls ? { ...ACL, ...(agent.isServer && acl) } : {} };
}

export async function followChecklist(cluster: Cluster): Promise<Operator> {
  const key = Array.from({ length: 32 }, () => cluster.timeline.between(0, 255));
  secure(cluster, Buffer.from(key).toString('base64'));
  for (const server of cluster.servers) server.start();
  const operator = new Operator(cluster, '');
  await bootstrap(operator);
  if (cluster.hasAcls) await createNamespace(operator);
  await startClientAgents(operator, operator);
  await operator.create('/config', RATE_LIMIT);
  return operator;
}

/** The application has a namespace, which DNS may read. */
async function createNamespace(operator: Operator): Promise<void> {
  await operator.create('/operator/tenancy', { Enabled: true });
  await operator.create('/namespace', { Name: operator.cluster.namespace });
  await createWebPolicy(operator);
  await operator.create('/acl/policy', { Name: 'discovery', Rules: DISCOVERY_RULES });
}

/** Waits for the leader of empty servers, and uses their bootstrap token from then on. */
export async function bootstrap(operator: Operator): Promise<void> {
  const { cluster } = operator;
  await cluster.leader();
  await cluster.timeline.sleep(3_000);
  if (cluster.hasAcls) operator.token = secretIn(await operator.type('acl bootstrap'));
}

/** First gives all agents their tokens, which the operator of the primary datacenter creates. */
export async function startClientAgents(operator: Operator, issuer: Operator): Promise<void> {
  const { agents, clientAgents, datacenter, hasAcls } = operator.cluster;
  const dns = await issuer.issue('-templated-policy builtin/dns -policy-name discovery');
  for (const one of hasAcls ? agents : []) {
    one.settings = withTokens(one, { dns, agent: await issuer.issue(`-node-identity ${one.name}:${datacenter}`) });
    if (one.isServer) await operator.reload(one);
  }
  for (const agent of clientAgents) agent.start();
  for (const agent of agents) await operator.untilHealthy(agent);
}

export const createWebPolicy = (operator: Operator, namespace = operator.cluster.namespace): Promise<void> =>
  operator.create('/acl/policy', { Name: 'web', Rules: WEB_RULES, Namespace: namespace || undefined });

/** Starts the application at the first client agent, with a token of its own. */
export async function startApplication(
  { cluster }: Operator,
  issuer: Operator,
  namespace = cluster.namespace,
): Promise<Application> {
  const token = await issuer.issue(`-policy-name web -service-identity web -namespace ${namespace}`);
  return new Application(cluster, cluster.clientAgents[0]!, token, namespace).start();
}
