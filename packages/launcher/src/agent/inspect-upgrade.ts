import { ConfigError, loadConfig, parseFlags, problemLine, sourcesOfKeys, type AgentConfig } from '@tribune/config';
import type * as HealthRunner from '@tribune/health-runner';
import type { CheckDefinition } from '@tribune/model';
import { messageOf } from '@tribune/platform';
import { validationProblems } from './validation-problems';

/** What `tribune upgrade check` needs to know about the configuration and the files of one agent. */
export interface UpgradeInspection {
  /** With any of these, the agent would not start, and the other members are empty. */
  readonly problems: readonly string[];
  /** The agent would start with these, but `tribune validate` refuses them. */
  readonly refusals: readonly string[];
  readonly config?: AgentConfig;
  /** Returns the names of the files that set a key. */
  readonly sourcesOf: (key: string) => readonly string[];
  /** The checks of its configuration, and those that were registered through its API. */
  readonly checks: readonly CheckDefinition[];
  /** Says why the latter are missing. */
  readonly unread?: string;
}

/** @param words files and directories, and flags of the agent in the form `-name=value` */
export function inspectUpgrade(words: readonly string[]): UpgradeInspection {
  try {
    const given = parseFlags(words.filter((word) => word.startsWith('-')));
    const flags = { ...given, paths: [...words.filter((word) => !word.startsWith('-')), ...given.paths] };
    const config = loadConfig(flags);
    const refusals = validationProblems(config).map(({ key, message }) => `${key}: ${message}`);
    return { problems: [], refusals, config, sourcesOf: sourcesOfKeys(flags), ...checksOf(config) };
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error;
    return { problems: error.detail.problems.map(problemLine), refusals: [], sourcesOf: () => [], checks: [] };
  }
}

function checksOf({ checks, services, keys }: AgentConfig): Pick<UpgradeInspection, 'checks' | 'unread'> {
  const ofServices = services
    .flatMap((one) => (one.sidecar ? [one, one.sidecar] : [one]))
    .flatMap((one) => one.checks.map((check) => ({ ...check, serviceId: one.service.id || one.service.service })));
  const ofFiles = [...checks, ...ofServices];
  if (keys.data_dir === '') return { checks: ofFiles };
  const { registeredChecks } = require('@tribune/health-runner') as typeof HealthRunner;
  try {
    return { checks: [...ofFiles, ...registeredChecks(keys.data_dir)] };
  } catch (error) {
    return { checks: ofFiles, unread: messageOf(error) };
  }
}
