import { encode } from './encode';
import { readMessage } from './testing/read-message';

const CLUSTER = 'envoy.config.cluster.v3.Cluster';

const read = (type: string, message: Record<string, unknown>): unknown => readMessage(type, encode(type, message));

test('messages are written as protobuf writes them in JSON', () => {
  const message = {
    name: 'api',
    type: 'EDS',
    connectTimeout: '1.5s',
    perConnectionBufferLimitBytes: 32_768,
    circuitBreakers: { thresholds: [{ maxConnections: 10 }] },
    metadata: { filterMetadata: { some_key: { a: [1, true, null], b: { c: 'd' } } } },
    lbConfig: undefined,
  };
  expect(read(CLUSTER, message)).toEqual({
    name: 'api',
    type: 'EDS',
    connectTimeout: { seconds: 1, nanos: 500_000_000 },
    perConnectionBufferLimitBytes: { value: 32_768 },
    circuitBreakers: { thresholds: [{ maxConnections: { value: 10 } }] },
    metadata: {
      filterMetadata: {
        some_key: {
          fields: {
            a: { listValue: { values: [{ numberValue: 1 }, { boolValue: true }, { nullValue: 'NULL_VALUE' }] } },
            b: { structValue: { fields: { c: { stringValue: 'd' } } } },
          },
        },
      },
    },
  });
});

test('names can be those of the .proto files', () => {
  expect(read(CLUSTER, { connect_timeout: '7s' })).toEqual({ connectTimeout: { seconds: 7 } });
});

test('a message inside of Any is encoded as its type says', () => {
  const typedConfig = {
    '@type': 'type.googleapis.com/envoy.extensions.filters.network.tcp_proxy.v3.TcpProxy',
    cluster: 'a',
  };
  const filters = [{ name: 'tcp', typedConfig }];
  expect(read('envoy.config.listener.v3.Listener', { filterChains: [{ filters }] })).toEqual({
    filterChains: [{ filters }],
  });
});

test.each([
  [{ nmae: 'x' }, 'nmae: Cluster has no such member'],
  [
    { circuitBreakers: { thresholds: [{}, { max: 1 }] } },
    'circuitBreakers.thresholds[1].max: Thresholds has no such member',
  ],
  [{ type: 'BEST' }, 'type: "BEST" is none of the values of DiscoveryType'],
  [{ connectTimeout: '5 s' }, 'connectTimeout: "5 s" is not a duration such as "1.5s"'],
  [{ filters: {} }, 'filters: {} is not a list'],
  [{ edsClusterConfig: 'x' }, 'edsClusterConfig: "x" is not an object'],
  [{ metadata: { filterMetadata: 'x' } }, 'metadata.filterMetadata: "x" is not an object'],
  [{ transportSocket: { typedConfig: {} } }, 'transportSocket.typedConfig: "@type" is missing'],
  [{ transportSocket: { typedConfig: { '@type': 'a/b.C' } } }, '"b.C" is not the name of a message of Envoy\'s'],
])('%j: %s', (message, problem) => {
  expect(() => encode(CLUSTER, message)).toThrow(problem);
});

test('numbers of a list stand together, as Envoy expects', () => {
  const onStatuses = { retriableStatusCodes: [503, 429], retryOn: '5xx' };
  expect(read('envoy.config.route.v3.RetryPolicy', onStatuses)).toEqual(onStatuses);
  expect(encode('envoy.config.route.v3.RetryPolicy', { retriableStatusCodes: [1, 2] })).toHaveLength(4);
});

test("names with digits are as in protobuf's JSON", () => {
  expect(read(CLUSTER, { outlierDetection: { consecutive5xx: 3 } })).toEqual({
    outlierDetection: { consecutive5xx: { value: 3 } },
  });
});
