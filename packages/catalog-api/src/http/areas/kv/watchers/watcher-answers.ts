import { Inject, Injectable } from '@nestjs/common';
import { messageOf, sleep, type Clock, type Logger, type Startable } from '@tribune/platform';
import type { MembershipApi, ReceivedQuery } from '@tribune/protocol';
import { decodedName } from '@tribune/tenancy';
import { CLOCK, LOGGER, MEMBERSHIP } from '../../../../wiring/tokens';
import { Watches } from '../../../../core/watch/watches';
import { WATCHERS_QUERY } from './client-agents';
import { watcherText } from './watcher-text';

const RETRY_MS = 1_000;

/** On a client agent: tells servers who watches a key here. */
@Injectable()
export class WatcherAnswers implements Startable {
  private stopping: AbortController | undefined;

  constructor(
    private readonly watches: Watches,
    @Inject(MEMBERSHIP) private readonly membership: MembershipApi,
    @Inject(CLOCK) private readonly clock: Clock,
    @Inject(LOGGER) private readonly logger: Logger,
  ) {}

  async start(): Promise<void> {
    if (this.stopping) return;
    this.stopping = new AbortController();
    void this.run(this.stopping.signal);
  }

  async stop(): Promise<void> {
    this.stopping?.abort();
    this.stopping = undefined;
  }

  private async run(signal: AbortSignal): Promise<void> {
    const { membership, clock, logger } = this;
    while (!signal.aborted) {
      try {
        for await (const event of membership.queries([WATCHERS_QUERY], signal))
          if (event.kind === 'query') await this.answer(event.query);
      } catch (error) {
        if (!signal.aborted) logger.debug('queries of gossip cannot be heard', { reason: messageOf(error) });
      }
      await sleep(clock, RETRY_MS, signal);
    }
  }

  private async answer({ id, payload }: ReceivedQuery): Promise<void> {
    const { keyWatchers } = this.watches;
    await this.membership.answerQuery(
      id,
      Buffer.from(watcherText(keyWatchers.of(decodedName(Buffer.from(payload).toString())))),
    );
  }
}
