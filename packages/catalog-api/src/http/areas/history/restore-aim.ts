import { quoteGo } from '@tribune/http-api';
import type { Query } from '@tribune/platform/http';
import { badRequest, HttpError } from '@tribune/platform/http-error';
import { momentOf, revisionOf } from './moment';
import type { RestoreAim } from './restore-target';

/** `?restore=` or `?undo=` */
export const restoreAim = (query: Query, nowMs: number): RestoreAim =>
  query.has('undo') ? undoOf(query.get('undo')) : momentOf('restore', query.get('restore'), nowMs);

function undoOf(text: string): RestoreAim {
  if (text === 'last') return { undo: text };
  const undo = revisionOf('undo', text);
  if (undo > 0) return { undo };
  throw badRequest('Invalid undo "0": the first revision is 1');
}

/** To undo one change must not undo those after it. */
export const writtenSince = (name: string): HttpError =>
  new HttpError(409, `${quoteGo(name)} was written again since: restore the version that you want`);
