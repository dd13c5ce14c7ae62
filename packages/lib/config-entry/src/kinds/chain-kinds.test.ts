import { problemOf } from '../testing/problem';

const headers = { RequestHeaders: { Set: { a: 'b' } } };
const splitter = (...Splits: readonly object[]): Record<string, unknown> => ({
  Kind: 'service-splitter',
  Name: 'web',
  Splits,
});
const defaults = (override: object): Record<string, unknown> => ({
  Kind: 'service-defaults',
  Name: 'web',
  UpstreamConfig: { Overrides: [{ BalanceOutboundConnections: 'some', ...override }] },
});
const balance = '1 error occurred:\n\t* invalid value for balance_outbound_connections: some\n\n';

test.each([
  [splitter({ Weight: 50, ...headers }, { Weight: 50, ...headers }), undefined],
  [splitter({ Weight: 33.33 }), 'the sum of all split weights must be 100, not 33.330002'],
  [
    { Kind: 'service-resolver', Name: 'web', Redirect: { Partition: 'team', Datacenter: 'dc2' } },
    'Redirect: Setting Partition requires Consul Enterprise',
  ],
  [
    { Kind: 'service-resolver', Name: 'web', ConnectTimeout: 'soon' },
    "Request decoding failed: decoding failed due to the following error(s):\n\n'ConnectTimeout' time: invalid duration",
  ],
  [
    { Kind: 'service-resolver', Name: 'web', ConnectTimeout: 1e40 },
    "Request decoding failed: decoding failed due to the following error(s):\n\n'ConnectTimeout' time: invalid duration",
  ],
  [defaults({ Name: 'db' }), `1 error occurred:\n\t* error in upstream override for db:: ${balance}\n\n`],
  [
    defaults({ Name: 'db', Peer: 'east' }),
    `1 error occurred:\n\t* error in upstream override for db:east: ${balance}\n\n`,
  ],
])('%j: %s', (entry, problem) => expect(problemOf(entry)).toBe(problem));
