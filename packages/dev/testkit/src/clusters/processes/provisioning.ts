import type { AgentProcess } from '../../agents/agent-process';
import { eventually } from '../../eventually';
import type { ClusterDescription } from '../description';
import { agentTokenOf, NAMESPACE, TOKENS } from '../production-shape';

export const AS_OPERATOR = { 'X-Consul-Token': TOKENS.operator } as const;

const DISCOVERY_RULES = 'service_prefix "" { policy = "read" } node_prefix "" { policy = "read" }';

/** Enables tenancy and creates the applications' namespace. */
export async function createTenants(server: AgentProcess): Promise<void> {
  // The leader refuses until gossip has told it that all servers know tenants. This write is idempotent.
  await eventually('tenancy is enabled', async () => {
    const { status, text } = await server.http.send('PUT', '/v1/operator/tenancy', '{"Enabled":true}', AS_OPERATOR);
    if (status !== 200) throw new Error(text);
    return true;
  });
  await ensure(server, '/v1/namespace', NAMESPACE, { Name: NAMESPACE });
}

export async function createDnsToken(server: AgentProcess, { hasTenants }: ClusterDescription): Promise<void> {
  const Rules = hasTenants ? `${DISCOVERY_RULES} namespace_prefix "" { ${DISCOVERY_RULES} }` : DISCOVERY_RULES;
  await ensure(server, '/v1/acl/policy', 'name/agents-dns', { Name: 'agents-dns', Rules });
  await createToken(server, TOKENS.dns, { Policies: [{ Name: 'agents-dns' }] });
}

export function createAgentToken(
  server: AgentProcess,
  index: number,
  NodeName: string,
  Datacenter: string,
): Promise<void> {
  return createToken(server, agentTokenOf(index), { NodeIdentities: [{ NodeName, Datacenter }] });
}

/** A server starts with the management token, because its own cannot exist yet. It then has its own until a reload or a restart. */
export async function useAgentToken(server: AgentProcess, index: number): Promise<void> {
  await server.accepts(agentTokenOf(index));
  await server.http.put('/v1/agent/token/agent', { Token: agentTokenOf(index) }, AS_OPERATOR);
}

function createToken(server: AgentProcess, SecretID: string, links: object): Promise<void> {
  const AccessorID = `a${SecretID.slice(1)}`;
  return ensure(server, '/v1/acl/token', AccessorID, { SecretID, AccessorID, ...links });
}

/** Creates an object unless it exists, because an election on a busy machine can leave the outcome of a write unknown. */
async function ensure({ http }: AgentProcess, path: string, id: string, body: object): Promise<void> {
  await eventually(`${path}/${id} exists`, async () => {
    const { status } = await http.read(`${path}/${id}`, AS_OPERATOR);
    return status === 200 || http.put(path, body, AS_OPERATOR);
  });
}
