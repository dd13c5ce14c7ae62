import type { Entry, Value } from '../kv/entry';
import type { Operation } from '../kv/transaction';
import { checkFlags, type Claim } from './claim';

/** Key, flags and value are those of `api.Lock` in Go's client, so that both exclude each other. */
const FLAGS = 3304740253564472344n;

export class KeyClaim implements Claim {
  readonly behavior = 'release';

  constructor(
    readonly prefix: string,
    private readonly value: Value = '',
  ) {}

  isFree(entries: readonly Entry[]): boolean {
    const entry = entries.find(({ key }) => key === this.prefix);
    checkFlags(entry, FLAGS);
    return entry?.session === undefined;
  }

  fencingTokenOf(session: string, entries: readonly Entry[]): number | undefined {
    return entries.find((entry) => entry.key === this.prefix && entry.session === session)?.modifyIndex;
  }

  taking(session: string): readonly Operation[] {
    return [{ verb: 'lock', key: this.prefix, value: this.value, flags: FLAGS, session }];
  }

  releasing(session: string): readonly Operation[] {
    return [{ verb: 'unlock', key: this.prefix, value: this.value, flags: FLAGS, session }];
  }
}
