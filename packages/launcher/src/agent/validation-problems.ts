import { discoveryFindings, sizeLimitProblems, snapshotAgentProblems, type AgentConfig } from '@tribune/config';

/**
 * Returns what `tribune validate` refuses in a configuration that loads. An agent starts in spite of these, because it does its other
 * work without snapshots, and may have other addresses to join.
 */
export const validationProblems = (
  config: AgentConfig,
): readonly { readonly key: string; readonly message: string }[] => [
  ...snapshotAgentProblems(config.keys.snapshot_agent),
  ...sizeLimitProblems(config.keys.limits),
  ...discoveryFindings(config).filter(({ isProblem }) => isProblem),
];
