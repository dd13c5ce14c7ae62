import { TestMesh } from '@tribune/mesh/testing';
import type { Message } from '../message';
import { testResources } from '../testing/test-resources';

const http = { Kind: 'service-defaults', Name: 'api', Protocol: 'http' };

const gateway = (more: object): TestMesh =>
  new TestMesh()
    .entry(http)
    .entry({ Kind: 'ingress-gateway', Name: 'front', ...more })
    .sidecar('api')
    .register({ service: 'front', kind: 'ingress-gateway', port: 8888 });

test('a service can have a certificate of its own, which another server gives to Envoy', () => {
  const own = { Name: 'api', Hosts: ['api.example'], TLS: { SDS: { CertResource: 'api-certificate' } } };
  const TLS = { SDS: { ClusterName: 'secrets', CertResource: 'usual' } };
  const mesh = gateway({ TLS, Listeners: [{ Port: 443, Protocol: 'http', Services: [own] }] });
  const { listeners, routes } = testResources(mesh, 'front');
  const [chain] = listeners.get('http:0.0.0.0:443')!.filterChains as readonly Message[];
  const secret = {
    name: 'api-certificate',
    sdsConfig: { apiConfigSource: { grpcServices: [{ envoyGrpc: { clusterName: 'secrets' } }] } },
  };
  expect(chain).toMatchObject({
    filterChainMatch: { serverNames: ['api.example'] },
    transportSocket: { typedConfig: { commonTlsContext: { tlsCertificateSdsSecretConfigs: [secret] } } },
  });
  expect([...routes.keys()]).toEqual(['443_api']);
});

test('limits of a service win over those of the gateway', () => {
  const Defaults = { MaxConnections: 10, MaxPendingRequests: 20 };
  const Listeners = [{ Port: 80, Protocol: 'http', Services: [{ Name: 'api', MaxConnections: 5 }] }];
  const { clusters } = testResources(gateway({ Defaults, Listeners }), 'front');
  expect([...clusters.values()]).toMatchObject([
    { circuitBreakers: { thresholds: [{ maxConnections: 5, maxPendingRequests: 20 }] } },
  ]);
});
