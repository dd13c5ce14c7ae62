import type { ComposeProject } from './compose-project';

/** The second file opens the client agent's HTTP port to the tests. */
export const SECURE_CLUSTER = [
  'deploy/compose/secure-cluster.yaml',
  'packages/dev/acceptance/test/containers/open-client.yaml',
] as const;

/** Starts the cluster. Requests to its client agent then have the management token by default. */
export async function startSecureCluster(project: ComposeProject): Promise<void> {
  await project.up('--wait');
  const token = await (await project.container('server-1')).exec('cat', '/tribune/secrets/management.token');
  await (
    await project.container('client')
  ).exec('tribune', 'acl', 'set-agent-token', `-token=${token}`, 'default', token);
}
