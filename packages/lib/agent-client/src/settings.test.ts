import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { readSettings } from './settings';

test('without flags and environment, the agent on this host', () => {
  const settings = readSettings({}, {});
  expect(settings.address.label).toBe('http://127.0.0.1:8500');
  expect(settings).toMatchObject({ token: '', auth: '', datacenter: '', isStale: false });
  expect(settings.tls.isVerified).toBe(true);
});

const environments: readonly [string, string, (settings: ReturnType<typeof readSettings>) => unknown][] = [
  ['HTTP_ADDR', 'h:1', ({ address }) => address.label.slice('http://'.length)],
  ['HTTP_TOKEN', 't', ({ token }) => token],
  ['HTTP_AUTH', 'user:password', ({ auth }) => auth],
  ['CACERT', '/ca', ({ tls }) => tls.caFile],
  ['CAPATH', '/cas', ({ tls }) => tls.caPath],
  ['CLIENT_CERT', '/cert', ({ tls }) => tls.certFile],
  ['CLIENT_KEY', '/key', ({ tls }) => tls.keyFile],
  ['TLS_SERVER_NAME', 'n', ({ tls }) => tls.serverName],
];

test.each(environments)('%s is read with both prefixes; TRIBUNE_ has priority', (name, value, pick) => {
  expect(pick(readSettings({}, { [`CONSUL_${name}`]: value }))).toBe(value);
  expect(pick(readSettings({}, { [`TRIBUNE_${name}`]: value, [`CONSUL_${name}`]: 'other:2' }))).toBe(value);
});

test('HTTP_SSL and HTTP_SSL_VERIFY are booleans', () => {
  const settings = readSettings({}, { CONSUL_HTTP_SSL: 'true', CONSUL_HTTP_SSL_VERIFY: '0' });
  expect(settings.address.isTls).toBe(true);
  expect(settings.tls.isVerified).toBe(false);
});

test('other words than true and false are told, and change little', () => {
  const warnings: string[] = [];
  const read = (env: Record<string, string>) => readSettings({}, env, false, (warning) => warnings.push(warning));
  for (const word of ['no', 'off', 'yes']) expect(read({ CONSUL_HTTP_SSL: word }).address.isTls).toBe(false);
  expect(['no', 'OFF', 'yes'].map((word) => read({ CONSUL_HTTP_SSL_VERIFY: word }).tls.isVerified)).toEqual([
    ...[false, false, true],
  ]);
  expect(warnings).toHaveLength(6);
  expect(warnings[0]).toContain('CONSUL_HTTP_SSL: "no" is neither true nor false');
});

test('a flag has priority over the environment', () => {
  const env = { TRIBUNE_HTTP_ADDR: 'a:1', CONSUL_HTTP_TOKEN: 'a' };
  const settings = readSettings({ 'http-addr': 'b:2', token: 'b', stale: true, datacenter: 'dc2' }, env);
  expect(settings).toMatchObject({ address: { host: 'b', port: 2 }, token: 'b', isStale: true, datacenter: 'dc2' });
});

test('the token comes from -token-file, -token, the file or the token of the environment, in this order', () => {
  const folder = mkdtempSync(join(tmpdir(), 'token-'));
  const file = (name: string, text: string): string => {
    writeFileSync(join(folder, name), text);
    return join(folder, name);
  };
  const env = { CONSUL_HTTP_TOKEN_FILE: file('env', 'env file\n'), CONSUL_HTTP_TOKEN: 'env' };
  const given = { 'token-file': file('flag', ' flag file\n'), token: 'flag' };
  const tokenOf = (...args: Parameters<typeof readSettings>): string => readSettings(...args).token;
  expect(tokenOf(given, env)).toBe('flag file');
  expect(tokenOf({ token: 'flag' }, env)).toBe('flag');
  expect(tokenOf({}, env)).toBe('env file');
  expect(tokenOf({}, { CONSUL_HTTP_TOKEN: 'env' })).toBe('env');
  expect(tokenOf({ 'token-file': file('empty', '\n') }, env)).toBe('env');
  expect(tokenOf({ ...given, 'token-file': '/no/such/file' }, env, true)).toBe('');
  rmSync(folder, { recursive: true });
  expect(() => readSettings(given, {})).toThrow(given['token-file']);
});
