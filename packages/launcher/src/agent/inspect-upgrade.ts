import { ConfigError, loadConfig, parseFlags, problemLine, type AgentConfig } from '@tribune/config';
import { validationProblems } from './validation-problems';

/** What `tribune upgrade check` needs to know about the configuration of one agent. */
export interface UpgradeInspection {
  /** With any of these, the agent would not start, and the other members are empty. */
  readonly problems: readonly string[];
  /** The agent would start with these, but `tribune validate` refuses them. */
  readonly refusals: readonly string[];
  readonly config?: AgentConfig;
}

/** @param words files and directories, and flags of the agent in the form `-name=value` */
export function inspectUpgrade(words: readonly string[]): UpgradeInspection {
  try {
    const flags = parseFlags(words.filter((word) => word.startsWith('-')));
    const config = loadConfig({ ...flags, paths: [...words.filter((word) => !word.startsWith('-')), ...flags.paths] });
    const refusals = validationProblems(config).map(({ key, message }) => `${key}: ${message}`);
    return { problems: [], refusals, config };
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error;
    return { problems: error.detail.problems.map(problemLine), refusals: [] };
  }
}
