import { discoveryFindings, sizeLimitProblems, snapshotAgentProblems, type AgentConfig } from '@tribune/config';
import { distrustOf, readOwnChain } from '@tribune/platform';
import { hasServerCertificate } from '../composition/server-trust';

/**
 * Returns what `tribune validate` refuses in a configuration that loads. An agent starts in spite of these, because it does its other
 * work without snapshots, may have other addresses to join, and may be a cluster's only server.
 */
export const validationProblems = (
  config: AgentConfig,
): readonly { readonly key: string; readonly message: string }[] => [
  ...snapshotAgentProblems(config.keys.snapshot_agent),
  ...sizeLimitProblems(config.keys.limits),
  ...discoveryFindings(config).filter(({ isProblem }) => isProblem),
  ...trustProblems(config),
];

/** A configuration is also validated on machines that lack its certificates. */
function trustProblems(config: AgentConfig): readonly { readonly key: string; readonly message: string }[] {
  const settings = config.tls.internalRpc;
  const chain = hasServerCertificate(config) ? readOwnChain(settings) : undefined;
  const message = chain && distrustOf(chain, settings);
  return message === undefined ? [] : [{ key: 'tls.internal_rpc', message }];
}
