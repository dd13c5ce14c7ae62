import { hostNameOf, namedPort, portNameOf } from './named-port';

test.each([
  ['api:admin', { service: 'api', port: 'admin' }],
  ['api', undefined],
  [':admin', undefined],
  ['api:', undefined],
])('%s', (name, port) => expect(namedPort(name)).toEqual(port));

test('names of hosts begin with the port', () =>
  expect(['api:admin', 'api'].map(hostNameOf)).toEqual(['admin.api', 'api']));

test('without a port it is the service', () => expect(portNameOf('api', '')).toBe('api'));
