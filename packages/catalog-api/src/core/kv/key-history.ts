import { Inject, Injectable } from '@nestjs/common';
import type { JournalApi } from '@tribune/protocol';
import { Fence } from '@tribune/replica';
import type { RowNames } from '../history/past-table';
import { RowHistory } from '../history/row-history';
import { JournalReads } from '../history/journal-reads';

const KEYS: RowNames<'kv'> = {
  table: 'kv',
  nameOf: ({ key }) => key,
  find: (tables, key) => tables.kv.get(key),
  topicOf: (prefix) => ({ kind: 'kvPrefix', prefix }),
  queryOf: ({ name, isPrefix }) => ({ subject: { of: isPrefix ? 'keyPrefix' : 'key', name }, kinds: ['kv'] }),
};

/** The past of keys. */
@Injectable()
export class KeyHistory extends RowHistory<'kv'> {
  constructor(fence: Fence, @Inject(JournalReads) journal: JournalApi) {
    super(fence, journal, KEYS);
  }
}
