import { quoteGo } from '@tribune/http-api';
import type { Query } from '@tribune/platform/http';
import { badRequest } from '@tribune/platform/http-error';
import { JOURNAL_KINDS, type JournalKind, type JournalQuery } from '@tribune/protocol';
import type { Local } from '@tribune/tenancy';
import { limitOf } from '../../limit';
import { momentOf } from './moment';
import { parseSubject } from './subject';

/** Reads `kind subject by since until limit cursor`. */
export function eventQuery(query: Query, nowMs: number): Local<JournalQuery> {
  const subject = query.get('subject');
  return {
    kinds: kindsOf(query.all('kind')),
    subject: subject === '' ? undefined : parseSubject(subject),
    author: query.get('by') || undefined,
    sinceMs: momentOf('since', query.get('since'), nowMs),
    untilMs: momentOf('until', query.get('until'), nowMs),
    order: 'newestFirst',
    limit: limitOf(query),
    cursor: query.get('cursor') || undefined,
  };
}

function kindsOf(texts: readonly string[]): readonly JournalKind[] | undefined {
  const names = texts.flatMap((text) => text.split(',')).filter((name) => name !== '');
  const unknown = names.find((name) => !(JOURNAL_KINDS as readonly string[]).includes(name));
  if (unknown !== undefined)
    throw badRequest(`Invalid kind ${quoteGo(unknown)}: it must be one of ${JOURNAL_KINDS.join(', ')}`);
  return names.length === 0 ? undefined : (names as JournalKind[]);
}
