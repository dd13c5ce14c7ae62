/** The rules of Go's client for redirects. The last page responds with what it has received. */
import { text } from 'node:stream/consumers';
import { listenFor, pages, urlOf, type Kind, type Page } from './kinds';
import type { TargetCase, Verdict } from './target';

/** The URLs of the first site, of another port, of the first site under another name, and of a closed port. */
interface Sites {
  readonly own: string;
  readonly port: string;
  readonly name: string;
  readonly closed: string;
}

interface Redirect extends Verdict {
  readonly name: string;
  /** @default 302 */
  readonly code?: number;
  /** The `Location` of each response. The last should end in `/echo`. */
  readonly via: (sites: Sites) => readonly string[];
  readonly fields?: object;
  /** It precedes the host in the check's URL. */
  readonly user?: string;
  readonly hangs?: boolean;
}

const gets = (output: string): Verdict => ({ status: 'passing', output, isOrderly: true });
const fails = (output: string): Verdict => ({ status: 'critical', output });
const steps = (count: number): string[] => Array.from({ length: count }, (_, at) => `/${at + 1}`);
const echo = (): string[] => ['/echo'];

const POST = { Method: 'POST', Body: 'ping', Header: { 'Content-Type': ['a/b'] } };
const HOST = { Header: { Host: ['shop.test'] } };
/** The values are too short to be masked. */
const SECRETS = { Header: { Authorization: ['key'], Cookie: ['a=b'], 'X-Team': ['red'] } };
const [KEPT, DROPPED] = [gets('authorization=key cookie=a=b x-team=red'), gets('authorization=- cookie=- x-team=red')];

const REDIRECTS: readonly Redirect[] = [
  ...[301, 302, 303].map((code) => ({
    ...{ name: `a POST with ${code}`, code, via: echo, fields: POST },
    ...gets('GET body=- content-type=-'),
  })),
  ...[307, 308].map((code) => ({
    ...{ name: `a POST with ${code}`, code, via: echo, fields: POST },
    ...gets('POST body=ping content-type=a/b'),
  })),
  { name: 'a HEAD', via: echo, fields: { Method: 'HEAD' }, ...gets('202 Accepted') },
  { name: 'with 300', code: 300, via: echo, ...fails('300 Multiple Choices') },
  { name: 'a virtual host to a path', via: () => ['/1', 'echo'], fields: HOST, ...gets('host=shop.test') },
  {
    name: 'a virtual host to a URL',
    via: ({ own }) => [`${own}/1`, '/echo'],
    fields: HOST,
    ...gets('host=127.0.0.1:'),
  },
  { name: 'credentials to a path', via: echo, fields: SECRETS, ...KEPT },
  { name: 'credentials to another port', via: ({ port }) => [`${port}/echo`], fields: SECRETS, ...KEPT },
  { name: 'credentials to another host', via: ({ name }) => [`${name}/echo`], fields: SECRETS, ...DROPPED },
  {
    name: 'credentials away and back',
    via: ({ name, own }) => [`${name}/1`, `${own}/echo`],
    fields: SECRETS,
    ...DROPPED,
  },
  { name: "the URL's user to a path", via: echo, user: 'a:b@', ...gets('authorization=Basic YTpi') },
  { name: "the URL's user to a URL", via: ({ own }) => [`${own}/echo`], user: 'a:b@', ...gets('authorization=- ') },
  { name: 'and wants a referrer', via: () => ['/1', '/echo'], user: 'a:b@', ...gets('referer=SITE/1') },
  { name: 'nine times', via: () => [...steps(8), '/echo'], ...gets('GET') },
  { name: 'ten times', via: () => [...steps(9), '/echo'], ...fails('stopped after 10 redirects') },
  { name: 'without a location', via: () => [''], ...fails('302 Found') },
  { name: 'to an invalid location', via: () => ['http://[/'], ...fails('failed to parse Location header') },
  { name: 'to another scheme', via: () => ['ftp://127.0.0.1/'], ...fails('unsupported protocol scheme "ftp"') },
  { name: 'to a closed port', via: ({ closed }) => [closed], ...fails('connect: connection refused') },
  { name: 'a check that follows none', via: echo, fields: { DisableRedirects: true }, ...fails('302 Found') },
  { name: 'with a body that hangs', via: echo, hangs: true, status: 'critical', waits: true },
];

const SHOWN = ['content-type', 'authorization', 'cookie', 'x-team'];

const siteOf =
  ({ code = 302, hangs }: Redirect, locations: () => readonly string[]): Page =>
  async (request, response) => {
    const { url = '', method, headers } = request;
    const body = await text(request).catch(() => '');
    if (url !== '/echo') {
      const location = locations()[Number(url.slice(1))];
      response.writeHead(code, location ? { location } : {});
      return hangs ? response.write('moved') : response.end();
    }
    const shown = SHOWN.map((name) => `${name}=${String(headers[name] ?? '-')}`).join(' ');
    const referer = headers.referer?.replace(/^https?:\/\/127\.0\.0\.1:\d+/, 'SITE');
    const host = String(headers[':authority'] ?? headers.host);
    response.writeHead(method === 'HEAD' ? 202 : 200);
    return response.end(`${method} body=${body || '-'} ${shown} host=${host} referer=${referer}`);
  };

export function* redirectCases(kind: Kind): Generator<TargetCase> {
  for (const redirect of REDIRECTS)
    yield {
      ...redirect,
      kind: kind.name,
      name: `redirects ${redirect.name}`,
      async open(target) {
        const serve = pages(
          kind,
          siteOf(redirect, () => redirect.via(sites)),
        );
        const address = await listenFor(kind, target, serve);
        const closed = await target.closedPort();
        // The other port has TLS in any case.
        const other = await listenFor({ ...kind, hasTls: true }, target, serve);
        const sites: Sites = {
          own: urlOf(kind, address),
          port: urlOf({ hasTls: true }, other),
          name: urlOf(kind, address.replace('127.0.0.1', 'localhost')),
          closed: urlOf(kind, closed),
        };
        return { ...kind.fields((redirect.user ?? '') + address), TLSSkipVerify: true, ...redirect.fields };
      },
    };
}
