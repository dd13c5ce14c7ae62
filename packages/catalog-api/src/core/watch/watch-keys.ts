import { ACL_KINDS } from '@tribune/acl';
import { CONFIG_ENTRY_KINDS, KEY_PROPOSAL, PEERING, PREPARED_QUERY, STAGED_KEY } from '@tribune/model';
import { JOURNAL_KINDS, type JournalKind, type JournalQuery } from '@tribune/protocol';
import { prefixWatch, SETTING, type WatchKey } from '@tribune/state-store';

const entries = (kind: string): WatchKey => `entries/${kind}`;
const CONFIGURATION = CONFIG_ENTRY_KINDS.map(entries);
const KEY_CHANGES = [KEY_PROPOSAL, STAGED_KEY].map(entries);

const KEYS: Readonly<Record<JournalKind, readonly WatchKey[]>> = {
  kv: ['kv', ...KEY_CHANGES],
  node: ['nodes', 'checks'],
  service: ['services', 'checks'],
  check: ['checks'],
  session: ['sessions'],
  config: CONFIGURATION,
  intention: CONFIGURATION,
  acl: Object.values(ACL_KINDS).map(entries),
  query: [entries(PREPARED_QUERY)],
  peering: [entries(PEERING)],
  operator: ['settings'],
};

/** With each new change that a query finds, one of these rows has changed. */
export function watchKeysOf({ subject, kinds = JOURNAL_KINDS }: JournalQuery): readonly WatchKey[] {
  switch (subject?.of) {
    case undefined:
      return [...new Set(kinds.flatMap((kind) => KEYS[kind]))];
    case 'key':
      return [`kv/${subject.name}`, ...KEY_CHANGES];
    case 'keyPrefix':
      return [...prefixWatch(subject.name), ...KEY_CHANGES];
    case 'service':
      return [`service/${subject.name.toLowerCase()}`];
    case 'node':
      return [`node/${subject.name.toLowerCase()}`, `node-sessions/${subject.name.toLowerCase()}`];
    case 'entry':
      return [subject.kind === SETTING ? 'settings' : entries(subject.kind)];
  }
}
