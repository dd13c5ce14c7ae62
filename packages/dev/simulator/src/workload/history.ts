import type { Clock } from '@tribune/platform';
import type { KvAction, KvAnswer, KvEffect, KvOperation } from '../checkers/kv-history';

const SERVERS = -2;

/** One operation without a result so far. */
export interface Recorded {
  readonly client: number;
  readonly key: string;
  readonly action: KvAction | KvEffect;
  readonly calledAt: number;
  /** The proposed command; undefined for reads. */
  readonly command?: Uint8Array;
  returnedAt: number;
  answer?: KvAnswer;
}

/** Requests of clients and their answers, in virtual time. */
export class History {
  private readonly records = new Set<Recorded>();
  private values = 0;
  private readonly keyOfSession = new Map<string, string>();

  constructor(private readonly clock: Clock) {}

  begin(client: number, key: string, action: KvAction, command?: Uint8Array): Recorded {
    const record = { client, key, action, command, calledAt: this.clock.monotonicMs(), returnedAt: Infinity };
    this.records.add(record);
    return record;
  }

  end(record: Recorded, answer: KvAnswer): void {
    record.returnedAt = this.clock.monotonicMs();
    record.answer = answer;
  }

  forget(record: Recorded): void {
    this.records.delete(record);
  }

  /** Unique, so that it identifies the write. */
  newValue(): string {
    return `v${++this.values}`;
  }

  /** A lock holder has one per key. */
  newSession(key: string): string {
    const id = `00000000-0000-4000-8000-${String(this.keyOfSession.size + 1).padStart(12, '0')}`;
    this.keyOfSession.set(id, key);
    return id;
  }

  /** A change by the servers themselves, between then and now. */
  happened(action: KvAction | KvEffect, session: string, calledAt: number): void {
    const key = this.keyOfSession.get(session)!;
    const returnedAt = this.clock.monotonicMs();
    this.records.add({ client: SERVERS, key, action, calledAt, returnedAt, answer: { done: true } });
  }

  /**
   * For the check after recovery. Unknown writes that no server has applied are removed, which shortens the search.
   * Equal deletions cannot be distinguished, so they stay.
   */
  settled(applied: Iterable<Uint8Array>): readonly KvOperation[] {
    const known = new Set<string>();
    for (const command of applied) known.add(Buffer.from(command).toString('latin1'));
    return [...this.records].filter(
      ({ answer, command }) => answer || (command && known.has(Buffer.from(command).toString('latin1'))),
    );
  }
}
