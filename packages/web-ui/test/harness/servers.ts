import { type AgentProcess, ProcessCluster, type ProcessRequest } from '@tribune/testkit';

/** Starts servers without data that serve the UI. They have no ACLs, so that the browser need not sign in. */
export function startServers({ settings, ...request }: ProcessRequest = {}): Promise<ProcessCluster> {
  const withUi = { ui_config: { enabled: true }, ...settings };
  return ProcessCluster.start({ clientAgents: 0, hasAcls: false, ...request, settings: withUi });
}

export const urlOf = ({ servers }: ProcessCluster, at = 0): string => `http://127.0.0.1:${servers[at]!.ports.http}`;

/** Waits until the server reaches a leader, and then writes once. */
export async function registerAt(server: AgentProcess, Service: string): Promise<void> {
  await server.ready();
  await server.http.put('/v1/catalog/register', { Node: 'n', Address: '10.0.0.1', Service: { Service } });
}
