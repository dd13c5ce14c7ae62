import { lookup } from 'node:dns/promises';
import { messageOf, type Clock, type Logger } from '@tribune/platform';

const KEEP_MS = 30_000;
const RETRY_MS = 1_000;

interface Known {
  address: string | undefined;
  untilMs: number;
  hasFailed: boolean;
  resolving: Promise<void> | undefined;
}

/** The addresses of recursors that are given by name. The last known address serves while a lookup runs or fails. */
export class RecursorNames {
  private readonly known = new Map<string, Known>();

  constructor(
    private readonly ports: { readonly clock: Clock; readonly logger: Logger },
    private readonly resolve = async (name: string): Promise<string> => (await lookup(name)).address,
  ) {}

  /** Waits at most `waitMs` for the first address of a name. */
  async addressOf(name: string, waitMs: number): Promise<string | undefined> {
    const { clock } = this.ports;
    const known = this.known.get(name) ?? { address: undefined, untilMs: 0, hasFailed: false, resolving: undefined };
    this.known.set(name, known);
    if (clock.monotonicMs() >= known.untilMs) known.resolving ??= this.renew(name, known);
    const { resolving } = known;
    if (known.address !== undefined || !resolving) return known.address;
    await new Promise<void>((done) => {
      const timer = clock.setTimer(waitMs, done);
      void resolving.then(() => (timer.cancel(), done()));
    });
    return known.address;
  }

  private async renew(name: string, known: Known): Promise<void> {
    const { clock, logger } = this.ports;
    try {
      known.address = await this.resolve(name);
      known.hasFailed = false;
    } catch (error) {
      if (!known.hasFailed) logger.warn('the name of a recursor cannot be resolved', { name, error: messageOf(error) });
      known.hasFailed = true;
    }
    known.untilMs = clock.monotonicMs() + (known.hasFailed ? RETRY_MS : KEEP_MS);
    known.resolving = undefined;
  }
}
