import { addressTest, DEFAULT_ADDRESS_RULES } from '@tribune/platform';
import { EMPTY_CHECK_DEFINITION } from '../check-definition';
import { aimedCheck, leasedAddressRules, leasedDefinitionFrom, leasedDefinitionJson } from './leased-check';

const instance = { address: '10.0.0.7', port: 8080 };
const check = (fields: object) => ({ ...EMPTY_CHECK_DEFINITION, ...fields, intervalNs: 10e9 });

test.each([
  [{ http: '/health?full' }, { http: 'http://10.0.0.7:8080/health?full' }],
  [{ http: ':81' }, { http: 'http://10.0.0.7:81/' }],
  [{ http: 'https://:8443/health' }, { http: 'https://10.0.0.7:8443/health' }],
  [{ http: 'http://10.0.0.7:8080/' }, { http: 'http://10.0.0.7:8080/' }],
  [{ tcp: ':5432' }, { tcp: '10.0.0.7:5432' }],
  [{ udp: '10.0.0.7:53' }, { udp: '10.0.0.7:53' }],
  [{ grpc: ':9090/web' }, { grpc: '10.0.0.7:9090/web' }],
  [{ h2ping: ':' }, { h2ping: '10.0.0.7:8080' }],
])('%j is about the instance', (given, target) => {
  expect(aimedCheck(check(given), instance)).toMatchObject({ ...target, disableRedirects: true });
});

test('an IPv6 address is put in brackets', () => {
  expect(aimedCheck(check({ http: '/' }), { address: 'fd00::7', port: 80 })?.http).toBe('http://[fd00::7]:80/');
  expect(aimedCheck(check({ tcp: '[fd00::7]:81' }), { address: 'fd00::7', port: 80 })?.tcp).toBe('[fd00::7]:81');
});

test.each([
  ['http://10.0.0.8/'],
  ['http://10.0.0.7@10.0.0.8/'],
  ['//10.0.0.8/'],
  ['http://10.0.0.7.evil.example/'],
  ['http://localhost:8500/v1/kv/'],
  ['file:///etc/passwd'],
  [''],
])('%j leads nowhere else', (http) => {
  const target = aimedCheck(check({ http }), instance)?.http;
  expect(target === undefined || new URL(target).host === '10.0.0.7:8080').toBe(true);
});

test('a definition is read as it was stored', () => {
  const definition = check({
    ...{ checkId: 'c', name: 'c', http: '/health', method: 'HEAD', header: { 'X-A': ['b'] }, timeoutNs: 1e9 },
    ...{ tlsSkipVerify: true, h2pingUseTls: false, successBeforePassing: 2, failuresBeforeCritical: 3 },
  });
  expect(leasedDefinitionFrom(leasedDefinitionJson(definition), 'c')).toEqual(definition);
  expect(leasedDefinitionFrom({ Interval: '10s' }, 'c')).toBeUndefined();
});

test.each<[string, boolean]>([
  ['10.0.0.7', false],
  ['203.0.113.9', false],
  ['fd00::7', false],
  ['240.10.0.7', false],
  ['127.0.0.9', false],
  ['255.255.255.255', true],
  ['127.0.0.1', true],
  ['169.254.169.254', true],
  ['::1', true],
  ['::ffff:127.0.0.1', true],
  ['fe80::1', true],
  ['239.0.0.1', true],
  ['metadata.internal', true],
])('%s is refused for an instance whose own address is 127.0.0.9: %s', (address, isRefused) => {
  const rules = leasedAddressRules(DEFAULT_ADDRESS_RULES, (one) => one === '127.0.0.9');
  expect(addressTest(rules)(address)).toBe(!isRefused);
});
