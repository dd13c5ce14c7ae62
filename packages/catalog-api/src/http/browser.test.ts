import type { IncomingMessage } from 'node:http';
import { BrowserRules } from './browser';

const rules = new BrowserRules('dev', ['consul'], {});
const sent = (method: string, headers: Record<string, string | undefined>, socket = {}): IncomingMessage =>
  ({ method, headers: { 'user-agent': 'Mozilla/5.0', 'accept-language': 'en', ...headers }, socket }) as never;
const PUBLIC = { host: 'consul.example.com' };
const DISGUISED = { ...PUBLIC, 'user-agent': 'node', 'accept-language': '*' };
const PROGRAM = { ...PUBLIC, 'accept-language': undefined };

test.each([
  ['a page of the agent itself', sent('POST', { host: 'localhost:8500', origin: 'http://localhost:8500' })],
  [
    'a page behind a proxy',
    sent('POST', { host: '10.0.0.1:8500', origin: 'https://c.example', 'sec-fetch-site': 'same-origin' }),
  ],
  ['the address bar', sent('GET', { host: '127.0.0.1:8500' })],
  ['a name of this machine', sent('GET', { host: 'build-7:8500' })],
  ['a name below the DNS domain', sent('GET', { host: 'consul.service.consul:8500' })],
  ['a service of Kubernetes', sent('GET', { host: 'tribune-ui.tribune.svc.' })],
  ['any name over TLS', sent('GET', PUBLIC, { encrypted: true })],
  ["Node's fetch", sent('GET', { ...DISGUISED, 'sec-fetch-mode': 'cors' })],
  ['PowerShell', sent('GET', { ...PROGRAM, 'user-agent': 'Mozilla/5.0 (Windows NT 10.0) PowerShell/7.5.0' })],
  ['a monitor', sent('GET', { ...PROGRAM, 'user-agent': 'Mozilla/5.0 (compatible; Monitor/2.0)' })],
  [
    'any name at a proxy with TLS',
    sent('GET', { ...PUBLIC, 'sec-fetch-mode': 'cors', 'sec-fetch-site': 'same-origin' }),
  ],
  ['a client that is no browser', sent('POST', { ...PROGRAM, origin: 'http://b.example', 'user-agent': 'curl/8' })],
])('%s may pass', (_name, request) => {
  expect(rules.refusal(request)).toBeUndefined();
});

test.each([
  ['a form of another site', sent('POST', { host: '127.0.0.1:8500', origin: 'http://evil.example' })],
  ['a sandboxed frame', sent('POST', { host: '127.0.0.1:8500', origin: 'null' })],
  ['another site, whatever it says', sent('POST', { host: 'a', origin: 'http://a', 'sec-fetch-site': 'cross-site' })],
  ['a name that was pointed to this machine', sent('GET', { host: 'evil.example:8500' })],
  ['a name below that of the node', sent('GET', { host: 'evil.dev' })],
  ['such a name at another machine', sent('GET', PUBLIC, { remoteAddress: '10.0.0.9' })],
  ['a page that sets the header of a proxy', sent('GET', { ...PUBLIC, 'x-real-ip': '1' })],
  ['a page that replaces its User-Agent', sent('GET', { ...DISGUISED, connection: 'keep-alive' })],
  ['the same behind a proxy', sent('GET', DISGUISED)],
  ['a browser behind a proxy that drops its language', sent('GET', PROGRAM)],
  ['a page that empties its headers', sent('GET', { ...PUBLIC, 'user-agent': '', 'accept-language': '' })],
])('%s is refused', (_name, request) => {
  expect(rules.refusal(request)?.reply.status).toBe(403);
});

test('the operator can allow origins and names', () => {
  const open = new BrowserRules('dev', ['consul.example.com'], { 'access-control-allow-origin': 'http://ui.example' });
  expect(open.refusal(sent('GET', { host: 'consul.example.com' }))).toBeUndefined();
  expect(open.refusal(sent('POST', { host: 'localhost', origin: 'http://ui.example' }))).toBeUndefined();
});
