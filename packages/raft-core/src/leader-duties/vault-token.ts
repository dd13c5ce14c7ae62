import { isDeepStrictEqual } from 'node:util';
import { messageOf, type Clock, type Logger, type Timer } from '@tribune/platform';
import type { AuthorityConfiguration } from '@tribune/model';

/** Between attempts, at least. Milliseconds. */
const PAUSE_MS = 1000;
const INTERVAL_MS = 600_000;

type Config = AuthorityConfiguration['config'];

/** Keeps the CA's Vault token valid. It is renewed every ten minutes, or after two thirds of the time that it has left. */
export class VaultToken {
  private config: Config | undefined;
  private timer: Timer | undefined;
  private endsMs = 0;

  constructor(
    private readonly collaborators: {
      readonly clock: Clock;
      readonly logger: Logger;
      /** Resolves to the seconds that the token is valid then; 0: without end. */
      readonly renewVaultToken: (config: Config) => Promise<number>;
    },
  ) {}

  /** Keeps the token of this configuration from now on, if it has one. */
  follow({ provider, config }: AuthorityConfiguration): void {
    if (provider !== 'vault') return this.stop();
    if (isDeepStrictEqual(config, this.config)) return;
    this.stop();
    this.config = { ...config };
    void this.renew(this.config);
  }

  private async renew(config: Config): Promise<void> {
    const { clock, logger, renewVaultToken } = this.collaborators;
    try {
      const seconds = await renewVaultToken(config);
      this.endsMs = clock.monotonicMs() + seconds * 1000;
    } catch (error) {
      logger.warn('the Vault token of the certificate authority was not renewed', { reason: messageOf(error) });
    }
    const leftMs = this.endsMs - clock.monotonicMs();
    const nextMs = leftMs > 0 ? Math.min(Math.max(PAUSE_MS, (leftMs * 2) / 3), INTERVAL_MS) : INTERVAL_MS;
    if (config === this.config) this.timer = clock.setTimer(nextMs, () => void this.renew(config));
  }

  stop(): void {
    this.timer?.cancel();
    this.config = undefined;
  }
}
