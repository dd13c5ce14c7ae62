import { takenOver, type AgentConfig } from '@tribune/config';
import { messageOf, type Logger } from '@tribune/platform';
import type { AgentHooks, Commit, PreparedReload, ReloadStep } from '../composition/composition';
import { standInRefusals } from '../composition/stand-in';
import type { AgentIdentity } from '../options/identity';
import { keysForRestart } from './reload';

/** Reloads a process in two phases: every part prepares, and then all commit, or none does. */
export class Reloader {
  private committing: Promise<readonly string[]> = Promise.resolve([]);

  /** @param inForce the configuration of the start, and later that of the last reload */
  constructor(
    public inForce: AgentConfig,
    private readonly identity: AgentIdentity,
    private readonly steps: readonly ReloadStep[],
    private readonly logger: Pick<Logger, 'info' | 'warn' | 'error'>,
  ) {}

  async prepare(read: AgentHooks['readConfig']): Promise<PreparedReload> {
    this.logger.info('reloading configuration');
    try {
      const files = await read();
      const config = takenOver(this.inForce, files);
      const commits = await Promise.all(this.steps.map(async (step) => step(config)));
      const commit = (): Promise<readonly string[]> => this.commit(config, commits, keysForRestart(config, files));
      const change = { former: this.inForce, next: config };
      return {
        problems: [],
        refusalsInPlaceOf: (kind) => standInRefusals(kind, change, this.identity),
        commit: () => (this.committing = this.committing.then(commit)),
      };
    } catch (error) {
      const problems = messageOf(error).split('\n');
      this.logger.error('reload failed, keeping the previous configuration', { problems });
      return { problems, refusalsInPlaceOf: () => [], commit: async () => problems };
    }
  }

  /** A step can still meet a problem, such as a full disk. The others go on, so that all have the same configuration. */
  private async commit(config: AgentConfig, commits: readonly Commit[], keys: readonly string[]): Promise<string[]> {
    const { logger } = this;
    const problems: string[] = [];
    this.inForce = config;
    for (const commit of commits) {
      try {
        await commit();
      } catch (error) {
        problems.push(...messageOf(error).split('\n'));
      }
    }
    if (keys.length > 0) logger.warn('some changed settings need a restart of the agent', { keys: keys.join(', ') });
    if (problems.length > 0) logger.error('the new configuration is in force, but has problems', { problems });
    else logger.info('configuration reloaded');
    return problems;
  }
}
