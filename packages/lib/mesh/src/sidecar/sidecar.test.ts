import { entryWatch, instanceWatch } from '@tribune/state-store';
import { TestMesh } from '../testing';

const web = { Upstreams: [{ DestinationName: 'api', LocalBindPort: 9191 }] };

test('a sidecar knows where the instances of its upstreams are, and who they must be', () => {
  const mesh = new TestMesh().sidecar('web', web).sidecar('api', {}, 'critical');
  const { upstreams, local } = mesh.sidecarState('web-sidecar-proxy');
  expect(local).toEqual({ address: '127.0.0.1', port: 8080, socketPath: '' });
  expect(upstreams).toMatchObject([{ id: 'api', binding: { address: '', port: 9191 } }]);
  expect([...upstreams[0]!.targets]).toMatchObject([
    [
      'api.default.default.dc1',
      {
        sni: `api.default.dc1.internal.${TestMesh.trustDomain}`,
        spiffeIds: [`spiffe://${TestMesh.trustDomain}/ns/default/dc/dc1/svc/api`],
        endpoints: [{ address: '127.0.0.1', port: 21000, isHealthy: false, weight: 1 }],
      },
    ],
  ]);
});

test('when most instances of an upstream have failed, requests still go to those that were healthy last', () => {
  const defaults = { Kind: 'service-defaults', Name: 'api', ProtectionThreshold: 0.5 };
  const mesh = new TestMesh().entry(defaults).sidecar('web', web).sidecar('api').sidecar('api', {}, 'critical');
  const [target] = mesh.sidecarState('web-sidecar-proxy').upstreams[0]!.targets.values();
  expect(target!.endpoints).toMatchObject([{ isHealthy: true, weight: 1 }]);
});

test('what was read is known, so that a change of something else does not matter', () => {
  const { watch } = new TestMesh().sidecar('web', web).sidecar('db').result('web-sidecar-proxy');
  expect(watch).toEqual(
    expect.arrayContaining([
      instanceWatch('n1', 'web-sidecar-proxy'),
      'connect/api',
      entryWatch('service-defaults', 'api'),
    ]),
  );
  expect(watch).not.toContain('connect/db');
});

test('an upstream whose entries do not fit together is left out, and the reason is told', () => {
  const mesh = new TestMesh()
    .sidecar('web', web)
    .entry({ Kind: 'service-resolver', Name: 'api', Redirect: { Service: 'web' } })
    .entry({ Kind: 'service-resolver', Name: 'web', Redirect: { Service: 'api' } });
  const { upstreams, problems } = mesh.sidecarState('web-sidecar-proxy');
  expect(upstreams).toEqual([]);
  expect(problems).toEqual([expect.stringContaining('upstream "api": detected circular resolver redirect')]);
});

test('a setting that is no JSON is told', () => {
  const mesh = new TestMesh().sidecar('web', { Config: { envoy_local_cluster_json: '{' } });
  expect(mesh.sidecarState('web-sidecar-proxy').problems).toEqual([
    expect.stringMatching(/^'Config.EnvoyLocalClusterJSON' must contain JSON/),
  ]);
});

test('there is no state without a proxy', () => {
  expect(new TestMesh().sidecar('web').result('web').state).toBeUndefined();
  expect(new TestMesh().result('web-sidecar-proxy').state).toBeUndefined();
  expect(new TestMesh().result('web-sidecar-proxy').watch).toContain(instanceWatch('n1', 'web-sidecar-proxy'));
});

test('changes of entries and of instances are seen', () => {
  const mesh = new TestMesh().sidecar('web', web).sidecar('api');
  const healthOfApi = (): unknown =>
    [...mesh.sidecarState('web-sidecar-proxy').upstreams[0]!.targets.values()].map(
      ({ endpoints }) => endpoints?.[0]?.isHealthy,
    );
  expect(healthOfApi()).toEqual([true]);
  mesh.sidecar('api', {}, 'critical');
  expect(healthOfApi()).toEqual([false]);
  mesh.entry({ Kind: 'service-defaults', Name: 'api', Protocol: 'http' });
  expect(mesh.sidecarState('web-sidecar-proxy').upstreams[0]!.protocol).toBe('http');
});
