import { messageOf, type Clock, type Logger, type Timer } from '@tribune/platform';
import { ownChange, type StateApi } from '@tribune/protocol';
import { encodeCommand, type TxnOperation } from '@tribune/state-store';
import type { StoredName } from '@tribune/tenancy';

/** Results that are being written. The others wait, each check with its latest one. */
const WRITES_MAX = 64;
/** A write can fail, or lose against another change of its row, so its check is looked at again after this time. */
const REVIEW_MS = 5_000;

export interface ResultWriterCollaborators {
  readonly node: () => string;
  readonly state: StateApi;
  /** With which servers write what no client has asked for. */
  readonly token: () => string;
  readonly clock: Clock;
  readonly logger: Logger;
}

/** Writes the results of checks that servers run until the catalog has them, so that none has to wait for its next run. */
export class ResultWriter {
  private readonly waiting = new Set<StoredName>();
  private readonly writing = new Set<StoredName>();
  private readonly reviews = new Map<StoredName, Timer>();

  /** @param missing returns what the catalog lacks of a check by now */
  constructor(
    private readonly collaborators: ResultWriterCollaborators,
    private readonly missing: (key: StoredName) => readonly TxnOperation[],
  ) {}

  /** The catalog may lack something of this check. */
  review(key: StoredName): void {
    this.waiting.add(key);
    this.next();
  }

  stop(): void {
    this.waiting.clear();
    this.writing.clear();
    for (const timer of this.reviews.values()) timer.cancel();
    this.reviews.clear();
  }

  private next(): void {
    for (const key of this.waiting) {
      if (this.writing.size >= WRITES_MAX) return;
      if (this.writing.has(key)) continue;
      this.waiting.delete(key);
      const operations = this.missing(key);
      if (operations.length > 0) void this.write(key, operations);
    }
  }

  private async write(key: StoredName, operations: readonly TxnOperation[]): Promise<void> {
    const { state, token, node, logger, clock } = this.collaborators;
    const origin = ownChange(node(), operations.length > 1 ? 'critical for too long' : 'check by a server');
    this.writing.add(key);
    try {
      await state.propose(encodeCommand({ type: 'txn', operations }), token(), origin);
    } catch (thrown) {
      logger.debug('the result of a check was not written', { check: key, error: messageOf(thrown) });
    }
    if (!this.writing.delete(key)) return;
    const review = (): void => {
      this.reviews.delete(key);
      this.review(key);
    };
    this.reviews.get(key)?.cancel();
    this.reviews.set(key, clock.setTimer(REVIEW_MS, review));
    this.next();
  }
}
