import { Injectable } from '@nestjs/common';
import { Fence } from '@tribune/replica';
import { decodedName, unscoped, type StoredName } from '@tribune/tenancy';
import type { RowNames } from '../../../core/history/past-table';
import { RowHistory } from '../../../core/history/row-history';
import { JournalReads } from '../../../core/history/journal-reads';

export interface EntryName {
  readonly kind: string;
  readonly name: StoredName;
}

/** `service-router/web` */
const pathOf = ({ kind, name }: EntryName): StoredName => unscoped(`${kind}/${name}`);

function partsOf(path: string): EntryName {
  const slash = path.indexOf('/');
  return { kind: path.slice(0, slash), name: decodedName(path.slice(slash + 1)) };
}

const ENTRIES: RowNames<'entries'> = {
  table: 'entries',
  nameOf: pathOf,
  find(tables, path) {
    const { kind, name } = partsOf(path);
    return tables.entries.get(kind, name);
  },
  topicOf: (path) => ({ kind: 'entries', of: partsOf(path).kind }),
  queryOf: ({ name: path }) => ({ subject: { of: 'entry', ...partsOf(path) } }),
};

/** The past of configuration entries, by their paths. */
@Injectable()
export class EntryHistory extends RowHistory<'entries'> {
  constructor(fence: Fence, journal: JournalReads) {
    super(fence, journal, ENTRIES);
  }

  /** The path that its versions have, whatever the letter case of the given name. */
  async storedPath({ kind, name }: EntryName): Promise<StoredName> {
    const topics = [{ kind: 'entries', of: kind }] as const;
    const { value } = await this.fence.read(topics, false, ({ entries }) => entries.named(kind, name)?.name);
    return pathOf({ kind, name: value ?? name });
  }
}
