import { devNull } from 'node:os';
import { connectGrpc } from './grpc-api';
import { endpointOf } from './grpc-api/settings';
import { settingsFrom } from './settings';

test('the environment is used where options say nothing, and TRIBUNE_… before CONSUL_…', () => {
  const environment = {
    TRIBUNE_HTTP_ADDR: 'http://a:1,localhost:2',
    CONSUL_HTTP_ADDR: 'c:3',
    CONSUL_HTTP_TOKEN: 'secret',
  };
  expect(settingsFrom({}, environment)).toMatchObject({
    addresses: ['http://a:1', 'http://localhost:2'],
    token: 'secret',
  });
  const options = { address: 'https://d:4/', token: 'own' };
  expect(settingsFrom(options, environment)).toMatchObject({ addresses: ['https://d:4'], token: 'own' });
  expect(settingsFrom({}, {}).addresses).toEqual(['http://127.0.0.1:8500']);
  expect(settingsFrom({}, { CONSUL_HTTP_SSL: 'true', CONSUL_HTTP_ADDR: 'e:5' }).addresses).toEqual(['https://e:5']);
});

test.each([
  ['HTTP', (options) => void settingsFrom(options, {})],
  ['gRPC', (options) => connectGrpc(options).close()],
])('a token goes over %s in plain text only to loopback, or with http://', (_, create) => {
  expect(() => create({ address: ['127.0.0.1:8502', '192.0.2.1:8502'], token: 't' })).toThrow(/192.*plain text/);
  for (const address of ['http://192.0.2.1:8502', 'https://192.0.2.1:8502', '[::1]:8502/'])
    create({ address, token: 't' });
  create({ address: '192.0.2.1:8502', token: '' });
});

test.each([
  ['127.0.0.1:8502', undefined],
  ['192.0.2.1:8502', 'refused'],
])('if the environment asks for TLS, plain text at %s is %s', (address, plainText) => {
  const environment = jest.replaceProperty(process, 'env', { CONSUL_HTTP_SSL: 'true' });
  const endpoint = endpointOf(address, {}, { hasToken: false, leavesSilence: false });
  environment.restore();
  expect(endpoint.plainText).toBe(plainText);
});

test('an empty token file counts as a token', () => {
  expect(() => settingsFrom({ address: '192.0.2.1:8500' }, { CONSUL_HTTP_TOKEN_FILE: devNull })).toThrow('plain text');
});

test('an address that is none is named', () => {
  expect(() => settingsFrom({ address: 'unix:///run/consul.sock' }, {})).toThrow('address: "unix:///run/consul.sock"');
});

test.each([
  [{ address: [] }, 'address: the list is empty'],
  [{ timeoutMs: NaN }, 'timeoutMs: NaN is not a positive number'],
])('%j is refused', (options, message) => {
  expect(() => settingsFrom(options, {})).toThrow(message);
});

test('the tenant comes from the options or the environment, and an empty option means that of the token', () => {
  const environment = { CONSUL_NAMESPACE: 'shop', TRIBUNE_PARTITION: 'eu' };
  expect(settingsFrom({}, environment)).toMatchObject({ namespace: 'shop', partition: 'eu' });
  const options = { namespace: 'own', partition: '' };
  expect(settingsFrom(options, environment)).toMatchObject({ namespace: 'own', partition: undefined });
});
