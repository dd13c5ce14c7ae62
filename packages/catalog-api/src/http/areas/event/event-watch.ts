import { Inject, Injectable } from '@nestjs/common';
import { Followed, until, type Clock, type Logger } from '@tribune/platform';
import { followMembership, type MembershipApi } from '@tribune/protocol';
import { CLOCK, LOGGER, MEMBERSHIP } from '../../../wiring/tokens';

/** Tells blocking queries when the list of user events may have changed. It watches `gossip` only while some of them wait. */
@Injectable()
export class EventWatch {
  /** This rises with each event, and with each new connection, before which events may have been missed. */
  private readonly version = new Followed<number>();
  private watching: AbortController | undefined;
  private readers = 0;

  constructor(
    @Inject(MEMBERSHIP) private readonly membership: MembershipApi,
    @Inject(CLOCK) private readonly clock: Clock,
    @Inject(LOGGER) private readonly logger: Logger,
  ) {}

  /** Reads the list now and after each change, until the result is new or the signal aborts. */
  async read<T>(list: () => Promise<T>, isNew: (result: T) => boolean, signal: AbortSignal): Promise<T> {
    const { version } = this;
    if (this.readers++ === 0) this.watch();
    try {
      for (;;) {
        const before = version.current;
        const result = await list();
        if (isNew(result) || signal.aborted) return result;
        await until(() => (version.current ?? before) !== before, version.follow, signal);
      }
    } finally {
      if (--this.readers === 0) this.watching?.abort();
    }
  }

  private watch(): void {
    const { membership, clock, version } = this;
    const { signal } = (this.watching = new AbortController());
    version.lose();
    void followMembership(
      { membership, clock, logger: this.logger.child('event') },
      signal,
      ({ kind }) => (kind === 'userEvent' || kind === 'snapshot') && version.set((version.last ?? 0) + 1),
      () => signal.aborted || version.lose(),
    );
  }
}
