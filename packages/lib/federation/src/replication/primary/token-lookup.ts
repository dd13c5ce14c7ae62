import { AccessError, secretName, unknownToken } from '@tribune/acl';
import { BoundedMap, messageOf, sleep, type Clock, type Logger } from '@tribune/platform';
import { PrimaryDatacenter } from '../../datacenters/primary-datacenter';
import type { TokenCopier } from '../acl/token-copier';

/** Questions at the same time. Further unknown tokens are refused at once: anybody can send some. */
const QUESTIONS_MAX = 32;
/** A token that the primary does not know either, or while it cannot be reached, is not asked for again before this time. */
const UNKNOWN_MS = 10_000;
const UNREACHABLE_MS = 1_000;
/** After its start, a server needs some time to find the other datacenters. Milliseconds. */
const START_MS = 10_000;
const UNKNOWN_MAX = 4_096;

/**
 * Gets a global token from the primary datacenter when somebody uses it here for the first time: before its copy has arrived, or when
 * `acl.enable_token_replication` is off. It is kept like the others, so it works without the primary.
 */
export class TokenLookup {
  private readonly asking = new Map<string, Promise<void>>();
  private readonly unknown = new BoundedMap<string, number>({ sizeMax: UNKNOWN_MAX });

  private readonly startedMs: number;
  private readonly logger: Logger;

  constructor(
    private readonly primary: PrimaryDatacenter,
    private readonly copier: TokenCopier,
    private readonly clock: Clock,
    logger: Logger,
  ) {
    this.startedMs = clock.monotonicMs();
    this.logger = logger.child('replication');
  }

  /** Resolves when the token is here, or is not known in the primary datacenter. Never rejects. */
  find(secret: string): Promise<void> | undefined {
    if (this.primary.isHere) return undefined;
    const name = secretName(secret);
    const nowMs = this.clock.monotonicMs();
    const running = this.asking.get(name);
    if (running || this.asking.size >= QUESTIONS_MAX || (this.unknown.get(name) ?? -Infinity) > nowMs) return running;
    const asked = this.copy(secret)
      .catch((error: unknown) => {
        this.logger.debug('token not found in the primary datacenter', { reason: messageOf(error) });
        const pauseMs = error instanceof AccessError ? UNKNOWN_MS : UNREACHABLE_MS;
        this.unknown.set(name, this.clock.monotonicMs() + pauseMs);
      })
      .finally(() => this.asking.delete(name));
    this.asking.set(name, asked);
    return asked;
  }

  private async copy(secret: string): Promise<void> {
    const { copier, clock } = this;
    while (!copier.primary.remote.isKnown && clock.monotonicMs() - this.startedMs < START_MS) await sleep(clock, 100);
    const [exists] = await copier.copy([secret]);
    if (!exists) throw unknownToken();
  }
}
