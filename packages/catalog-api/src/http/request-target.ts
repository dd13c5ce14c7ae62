import type { IncomingMessage } from 'node:http';
import { ownedPart } from '@tribune/platform';
import { escapeHtml, escapeNonAscii } from './path';
import { empty, type Reply } from './reply';

const NON_ASCII = /[\x80-\xff]/;

/** Path and query of a request target. As in Go, unescaped bytes above ASCII are UTF-8. */
export function splitTarget(url: string): { readonly path: string; readonly query: string } {
  let target = NON_ASCII.test(url) ? Buffer.from(url, 'latin1').toString('utf8') : url;
  if (!target.startsWith('/')) target = target.replace(/^[a-z][a-z0-9+.-]*:\/\/[^/?#]*/i, '');
  const fragment = target.indexOf('#');
  if (fragment >= 0) target = target.slice(0, fragment);
  const mark = target.indexOf('?');
  const path = mark < 0 ? target : target.slice(0, mark);
  return {
    path: path === '' ? '/' : ownedPart(path, url),
    query: mark < 0 ? '' : ownedPart(target.slice(mark + 1), url),
  };
}

/** 307: the client must repeat the request with the same method. */
export function redirect(request: IncomingMessage, escapedPath: string, rawQuery: string): Reply {
  const location = escapeNonAscii(rawQuery === '' ? escapedPath : `${escapedPath}?${rawQuery}`);
  if (request.method !== 'GET' && request.method !== 'HEAD') return empty(307, ['Location', location]);
  return {
    status: 307,
    headers: ['Content-Type', 'text/html; charset=utf-8', 'Location', location],
    body: { kind: 'bytes', bytes: `<a href="${escapeHtml(location)}">Temporary Redirect</a>.\n\n` },
  };
}
