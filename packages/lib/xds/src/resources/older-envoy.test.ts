import { ResourceEncoder } from '../codec/resource-encoder';
import { forVersion } from './older-envoy';
import { NO_RESOURCES } from './resource-lists';

const matcher = { filter: 'f', path: [{ key: 'k' }], value: { stringMatch: { exact: 'v' } } };
const restriction = { allowedCapabilities: { a: {} } };
const listenerWith = (permission: object, config: object): object => ({
  name: 'l',
  listenerFilters: [
    {
      typedConfig: {
        '@type': 'type.googleapis.com/envoy.extensions.filters.http.rbac.v3.RBAC',
        rules: { policies: { p: { permissions: [permission] } } },
      },
    },
    { typedConfig: { '@type': 'type.googleapis.com/envoy.extensions.filters.http.wasm.v3.Wasm', config } },
  ],
});

const NEWEST = listenerWith(
  { sourcedMetadata: { metadataMatcher: matcher } },
  { name: 'n', failurePolicy: 'FAIL_OPEN', vmConfig: { vmId: 'v', capabilityRestrictionConfig: restriction } },
);

test.each([
  ['1.40.0', NEWEST],
  [
    '1.39.1',
    listenerWith(
      { sourcedMetadata: { metadataMatcher: matcher } },
      { name: 'n', failurePolicy: 'FAIL_OPEN', capabilityRestrictionConfig: restriction, vmConfig: { vmId: 'v' } },
    ),
  ],
  [
    '1.34.14',
    listenerWith(
      { metadata: matcher },
      { name: 'n', failOpen: true, capabilityRestrictionConfig: restriction, vmConfig: { vmId: 'v' } },
    ),
  ],
])('Envoy %s gets fields that it knows', (version, expected) => {
  const { listeners } = forVersion({ ...NO_RESOURCES, listeners: [NEWEST] }, version);
  expect(listeners).toEqual([expected]);
  const none = new Map();
  const resources = { secrets: none, clusters: none, endpoints: none, routes: none };
  expect(new ResourceEncoder().encode({ ...resources, listeners: new Map([['l', listeners[0]!]]) }).problems).toEqual(
    [],
  );
});

test('before Envoy 1.37, the collector of a log is named in another place', () => {
  const type = 'type.googleapis.com/envoy.extensions.access_loggers.open_telemetry.v3.OpenTelemetryAccessLogConfig';
  const loggingTo = (collector: object) => ({
    name: 'l',
    accessLog: [{ typedConfig: { '@type': type, ...collector } }],
  });
  const [envoyGrpc, retryPolicy] = [{ clusterName: 'c' }, { numRetries: 3 }];
  const newest = loggingTo({ logName: 'n', bufferSizeBytes: 9, grpcService: { envoyGrpc, retryPolicy } });
  const sentTo = (version: string) => forVersion({ ...NO_RESOURCES, listeners: [newest] }, version).listeners[0];
  expect(sentTo('1.37.0')).toEqual(newest);
  const commonConfig = {
    ...{ logName: 'n', bufferSizeBytes: 9, transportApiVersion: 'V3' },
    ...{ grpcService: { envoyGrpc }, grpcStreamRetryPolicy: retryPolicy },
  };
  expect(sentTo('1.36.2')).toEqual(loggingTo({ commonConfig }));
});
