import { quoteGo } from '@tribune/http-api';

const SCHEME = /^[a-z][a-z0-9+.-]*:/i;
// oxlint-disable-next-line no-control-regex
const CONTROL = /[\u0000-\u001f\u007f]/;

/** What Go's `url.Parse` or, for requests, `url.ParseRequestURI` says of a text that it refuses. */
export function uriProblem(uri: string, isRequest: boolean): string | undefined {
  const problem = partsProblem(uri, isRequest);
  return problem === undefined ? undefined : `parse ${quoteGo(uri)}: ${problem}`;
}

function partsProblem(uri: string, isRequest: boolean): string | undefined {
  if (CONTROL.test(uri)) return 'net/url: invalid control character in URL';
  if (uri === '' && isRequest) return 'empty url';
  if (uri.startsWith(':')) return 'missing protocol scheme';
  const scheme = SCHEME.exec(uri)?.[0] ?? '';
  const [path = ''] = uri.slice(scheme.length).split(/[?#]/, 1);
  if (!path.startsWith('/')) {
    if (scheme !== '' || uri === '*') return undefined;
    if (isRequest) return 'invalid URI for request';
    if (path.split('/', 1)[0]!.includes(':')) return 'first path segment in URL cannot contain colon';
  }
  return (scheme === '' ? undefined : hostProblem(path)) ?? escapeProblem(path);
}

function hostProblem(path: string): string | undefined {
  const host = /^\/\/(?:[^/@]*@)?([^/]*)/.exec(path)?.[1] ?? '';
  if (host.startsWith('[') && !host.includes(']')) return "missing ']' in host";
  // An IPv6 address has colons of its own, between brackets.
  const colon = host.indexOf(':', host.startsWith('[') ? host.lastIndexOf(']') : 0);
  const port = colon < 0 ? '' : host.slice(colon);
  if (!/^(?::\d*)?$/.test(port)) return `invalid port ${quoteGo(port)} after host`;
  const character = /[ "<>\\^`{|}]/.exec(host)?.[0];
  return character === undefined ? undefined : `invalid character ${quoteGo(character)} in host name`;
}

function escapeProblem(path: string): string | undefined {
  const escape = /%(?![0-9a-f]{2}).{0,2}/i.exec(path)?.[0];
  return escape === undefined ? undefined : `invalid URL escape ${quoteGo(escape)}`;
}
