/** The programs of a server enforce the ACL mode of their cluster, even if their files name a weaker one. */
import type { AgentConfig } from '@tribune/config';
import { aclModeOf, isWeakerMode, StrongerAclMode, type AclMode } from '@tribune/model';
import { sleep, type Clock } from '@tribune/platform';
import { enforcedAclMode, unavailable, type FeedStream, type StateApi } from '@tribune/protocol';

/** A component starts without its server's answer after this time. */
const ANSWER_MS = 1_000;

/** Returns the configuration with at least this mode, and with a warning if the files have a weaker one. */
export function withAclMode(config: AgentConfig, mode: AclMode | undefined): AgentConfig {
  const { accessControl, keys, warnings } = config;
  const configured = aclModeOf(accessControl);
  if (mode === undefined || mode === 'disabled' || !isWeakerMode(configured, mode)) return config;
  const defaultPolicy = mode === 'deny' ? mode : accessControl.defaultPolicy;
  const warning =
    `this server enforces the cluster's ACL mode "${mode}", although its configuration says "${configured}". ` +
    `Correct acl.enabled and acl.default_policy, or weaken the cluster with "tribune acl mode ${configured}"`;
  return {
    ...config,
    keys: { ...keys, acl: { ...keys.acl, enabled: true, default_policy: defaultPolicy } },
    accessControl: { ...accessControl, isEnabled: true, defaultPolicy },
    warnings: [...warnings, warning],
  };
}

/** A component gets all rows with its own token, and checks those of its clients itself. So it must not be weaker than its server. */
export class ServerAclMode {
  /** The server has last said that its own mode may be weaker than that of the other servers. */
  isUnconfirmed = false;

  constructor(
    private readonly own: AclMode,
    private readonly server: Pick<StateApi, 'stats' | 'feed'>,
    private readonly startAgain: (reason: StrongerAclMode) => void,
  ) {}

  /** Rejects if the server is stronger. The agent's own routes need no rows, so they would not wait for the feed. */
  async beforeStart(clock: Clock): Promise<void> {
    if (this.own === 'deny') return;
    const failure = await Promise.race([this.confirm().catch((error: unknown) => error), sleep(clock, ANSWER_MS)]);
    if (failure instanceof StrongerAclMode) throw failure;
  }

  /** Rejects if the server is stronger, or does not answer. */
  private async confirm(): Promise<void> {
    const stats = await this.server.stats();
    const told = await enforcedAclMode({ stats: async () => stats, feed: (signal) => this.server.feed(signal) });
    const mode = told === 'enabled' ? 'allow' : told;
    if (isWeakerMode(this.own, mode)) {
      const reason = new StrongerAclMode(mode);
      this.startAgain(reason);
      throw reason;
    }
    if (told === 'enabled') throw unavailable('the server cannot name its default policy yet');
    this.isUnconfirmed = stats.acl?.mode_unconfirmed === 'true';
  }

  /** Returns a feed whose first event waits for {@link confirm}. */
  guarding(feed: FeedStream): FeedStream {
    if (this.own === 'deny') return feed;
    const confirm = (): Promise<void> => this.confirm();
    return {
      send: (request) => feed.send(request),
      close: () => feed.close(),
      async *[Symbol.asyncIterator]() {
        await confirm();
        yield* feed;
      },
    };
  }
}
