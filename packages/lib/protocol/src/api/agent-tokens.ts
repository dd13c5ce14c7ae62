/** The tokens that an agent uses for its own requests, by their names in `acl.tokens` and `/v1/agent/token/`. */
export const AGENT_TOKENS = [
  'default',
  'agent',
  'agent_recovery',
  'replication',
  'config_file_service_registration',
  'dns',
] as const;
export type AgentTokenName = (typeof AGENT_TOKENS)[number];

/** '' where there is none. */
export type AgentTokenSecrets = Readonly<Record<AgentTokenName, string>>;

/** They can change while the agent runs: ask for one when it is needed. */
export interface AgentTokens {
  /** The secret, or ''. */
  secretOf(name: AgentTokenName): string;
}

/** For what the agent itself asks and writes: its token, else the default one. */
export const ownTokenOf = (tokens: AgentTokens): string => tokens.secretOf('agent') || tokens.secretOf('default');
