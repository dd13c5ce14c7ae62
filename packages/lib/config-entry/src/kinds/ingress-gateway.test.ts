import { problemOf } from '../testing/problem';

const gateway = (service: object, listener: object = {}, more: object = {}): Record<string, unknown> => ({
  Kind: 'ingress-gateway',
  Name: 'gate',
  Listeners: [{ Port: 80, Protocol: 'http', Services: [{ Name: 'web', ...service }], ...listener }],
  ...more,
});
const secret = (CertResource: string, ClusterName = ''): object => ({ TLS: { SDS: { CertResource, ClusterName } } });

test.each([
  ['a host', gateway({ Hosts: ['*.example.com', '*'] })],
  ['a certificate from the cluster of the gateway', gateway({}, secret('cert'), secret('', 'sds'))],
  ['headers', gateway({ RequestHeaders: { Set: { a: 'b' } } }, { Protocol: 'GRPC' })],
  ['a connection without protocol', gateway({}, { Protocol: '' })],
])('%s is accepted', (_title, entry) => expect(problemOf(entry)).toBeUndefined());

test.each([
  [gateway({}, { Services: [] }), 'No service declared for listener with port 80'],
  [
    gateway({ RequestHeaders: { Set: { a: 'b' } } }, { Protocol: 'tcp' }),
    'request headers only valid for http, http2 and grpc protocols (service "web" on listener on port 80)',
  ],
  [gateway({ Name: '' }), 'Service name cannot be blank (listener on port 80)'],
  [
    gateway({}, { Services: [{ Name: 'a' }, { Name: 'a' }] }),
    'Service a cannot be added multiple times (listener on port 80)',
  ],
  [
    gateway(
      {},
      {
        Services: [
          { Name: 'a', Hosts: ['x'] },
          { Name: 'b', Hosts: ['x'] },
        ],
      },
    ),
    'Hosts must be unique within a specific listener (listener on port 80)',
  ],
  [gateway({ Hosts: ['a..b'] }), 'Host "a..b" must be a valid DNS hostname'],
  [
    gateway({ Hosts: ['a.*.b'] }),
    'Host "a.*.b" is not valid, a wildcard specifier is only allowed as the leftmost label',
  ],
  [
    gateway({ Hosts: ['*'] }, {}, { TLS: { Enabled: true } }),
    "Host '*' is not allowed when TLS is enabled, all hosts must be valid DNS records to add as a DNSSAN",
  ],
  [gateway({}, {}, secret('cert')), 'TLS.SDS.ClusterName is required if CertResource is set'],
  [
    gateway({}, {}, secret('', 'sds')),
    'TLS.SDS.CertResource is required if ClusterName is set for gateway (listener on port 80)',
  ],
  [
    gateway({}, secret('', 'sds')),
    'TLS.SDS.CertResource is required if ClusterName is set for listener (listener on port 80)',
  ],
  [gateway({}, secret('cert')), 'TLS.SDS.ClusterName is required if CertResource is set (listener on port 80)'],
  [
    gateway(secret('cert')),
    'A service specifying TLS.SDS.CertResource must have at least one item in Hosts (service "web" on listener on port 80)',
  ],
  [
    gateway({ Hosts: ['x'], ...secret('cert') }),
    'TLS.SDS.ClusterName is required if CertResource is set (service "web" on listener on port 80)',
  ],
])('%j: %s', (entry, problem) => expect(problemOf(entry)).toBe(problem));
