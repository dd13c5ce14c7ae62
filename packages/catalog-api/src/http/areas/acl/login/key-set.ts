import { sleep, systemClock, type Clock } from '@tribune/platform';
import type { CompactVerifyResult, createLocalJWKSet, JSONWebKeySet } from 'jose' with { 'resolution-mode': 'import' };
import { jose } from './jose';

/** The address is asked no more often than this, whatever tokens are sent. Milliseconds. */
const READ_PAUSE_MS = 1000;

/** Reasons to look for new keys; all others are faults of the token. */
const UNKNOWN_KEY: readonly unknown[] = [
  'ERR_JWKS_NO_MATCHING_KEY',
  'ERR_JWKS_MULTIPLE_MATCHING_KEYS',
  'ERR_JWS_SIGNATURE_VERIFICATION_FAILED',
];

type Keys = ReturnType<typeof createLocalJWKSet>;

/**
 * The keys of another system. They are read again only when none of them has signed a token, and kept for as long as that fails: logins with known
 * keys work while the system is away. `jose` has one that drops keys by age, and does not look for new ones for half a minute.
 */
export class KeySet {
  private keys = jose().createLocalJWKSet({ keys: [] });
  private lastReadMs = -Infinity;
  private reading: Promise<void> | undefined;

  constructor(
    private readonly read: () => Promise<unknown>,
    private readonly clock: Clock = systemClock,
  ) {}

  /** Rejects if the system does not answer with keys. Logins at the same time share one request. */
  refresh(): Promise<void> {
    this.reading ??= this.readAfterPause().finally(() => (this.reading = undefined));
    return this.reading;
  }

  async verify(token: string, algorithms: string[]): Promise<CompactVerifyResult> {
    const { keys } = this;
    try {
      return await verifyWith(keys, token, algorithms);
    } catch (thrown) {
      if (!UNKNOWN_KEY.includes((thrown as { code?: unknown }).code)) throw thrown;
    }
    // Another login may have read new ones meanwhile.
    if (this.keys === keys) await this.refresh();
    return verifyWith(this.keys, token, algorithms);
  }

  private async readAfterPause(): Promise<void> {
    const pauseMs = this.lastReadMs + READ_PAUSE_MS - this.clock.monotonicMs();
    if (pauseMs > 0) await sleep(this.clock, pauseMs);
    this.lastReadMs = this.clock.monotonicMs();
    // Throws if these are no keys.
    this.keys = jose().createLocalJWKSet((await this.read()) as unknown as JSONWebKeySet);
  }
}

/** Tries all keys that fit: a token need not name one. */
async function verifyWith(keys: Keys, token: string, algorithms: string[]): Promise<CompactVerifyResult> {
  const { compactVerify, errors } = jose();
  try {
    return await compactVerify(token, keys, { algorithms });
  } catch (thrown) {
    if (!(thrown instanceof errors.JWKSMultipleMatchingKeys)) throw thrown;
    for await (const key of thrown) {
      const verified = await compactVerify(token, key, { algorithms }).catch(() => undefined);
      if (verified) return verified;
    }
    throw thrown;
  }
}
