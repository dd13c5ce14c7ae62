import { TribuneError } from '../errors';
import type { Entry, Value } from '../kv/entry';
import type { Operation } from '../kv/transaction';
import { checkFlags, type Claim } from './claim';

/** Keys, flags and values are those of `api.Semaphore` in Go's client, so that both count each other. */
const FLAGS = 16210313421097356768n;

interface Occupation {
  readonly Limit: number;
  readonly Holders: { readonly [session: string]: true };
}

/** One of `limit` places. Each holder has locked a key of its own; the key `.lock` lists the holders. */
export class PlaceClaim implements Claim {
  readonly behavior = 'delete';
  readonly prefix: string;

  constructor(
    path: string,
    private readonly limit: number,
    private readonly value: Value = '',
  ) {
    if (!Number.isInteger(limit) || limit < 1)
      throw new TribuneError('INVALID', `limit: ${limit} is not a positive integer`);
    this.prefix = `${path.replace(/\/+$/, '')}/`;
  }

  isFree(entries: readonly Entry[]): boolean {
    return this.holders(entries).length < this.limit;
  }

  fencingTokenOf(session: string, entries: readonly Entry[]): number | undefined {
    const isListed = this.holders(entries).includes(session);
    return isListed ? entries.find((entry) => entry.session === session)?.modifyIndex : undefined;
  }

  taking(session: string, entries: readonly Entry[]): readonly Operation[] {
    const sessions = [...this.holders(entries), session];
    const record: Occupation = { Limit: this.limit, Holders: Object.fromEntries(sessions.map((one) => [one, true])) };
    const index = this.recordIn(entries)?.modifyIndex ?? 0;
    return [
      { verb: 'lock', key: `${this.prefix}${session}`, value: this.value, flags: FLAGS, session },
      { verb: 'cas', key: `${this.prefix}.lock`, value: record, flags: FLAGS, index },
    ];
  }

  /** The key of the holder is deleted with the session, and then its place is free. */
  releasing(): readonly Operation[] {
    return [];
  }

  /** Those that are listed and whose session has not ended. */
  private holders(entries: readonly Entry[]): readonly string[] {
    const entry = this.recordIn(entries);
    if (!entry) return [];
    const { Limit, Holders } = entry.json<Occupation>();
    if (Limit !== this.limit)
      throw new TribuneError('CONFLICT', `limit: others use ${Limit} for ${this.prefix}, not ${this.limit}`);
    return Object.keys(Holders).filter((session) => entries.some((one) => one.session === session));
  }

  private recordIn(entries: readonly Entry[]): Entry | undefined {
    const entry = entries.find(({ key }) => key === `${this.prefix}.lock`);
    checkFlags(entry, FLAGS);
    return entry;
  }
}
