import { TestMesh } from '@tribune/mesh/testing';
import { certificatesNeeded } from './certificates';
import { resourcesOf } from './resources';

test('the certificate of an ingress gateway has the names by which clients reach its services', () => {
  const gateway = (TLS: object): TestMesh =>
    new TestMesh({ dnsDomains: ['consul', 'example.org'] })
      .entry({ Kind: 'service-defaults', Name: 'api', Protocol: 'http' })
      .entry({
        ...{ Kind: 'ingress-gateway', Name: 'ingress', TLS },
        Listeners: [{ Port: 8443, Protocol: 'http', Services: [{ Name: 'api', Hosts: ['api.example.com:8443'] }] }],
      })
      .register({ service: 'ingress', kind: 'ingress-gateway', port: 8443 });
  const names = ['consul', 'example.org'].flatMap((domain) => [`*.ingress.${domain}`, `*.ingress.dc1.${domain}`]);
  const needed = [{ service: 'ingress', dnsNames: [...names, 'api.example.com'] }];
  expect(certificatesNeeded(gateway({ Enabled: true }).state('ingress'))).toEqual(needed);
  expect(certificatesNeeded(gateway({}).state('ingress'))).toEqual([{ service: 'ingress', dnsNames: [] }]);
});

test('a terminating gateway leads only to the services whose certificate it may have', () => {
  const mesh = new TestMesh()
    .register({ service: 'allowed', port: 80 })
    .register({ service: 'refused', port: 81 })
    .entry({ Kind: 'terminating-gateway', Name: 'exit', Services: [{ Name: 'allowed' }, { Name: 'refused' }] })
    .register({ service: 'exit', kind: 'terminating-gateway', port: 8443 });
  const leaf = { certificate: '<certificate>', privateKey: '<key>' };
  const { clusters } = resourcesOf(mesh.state('exit'), new Map([['allowed', leaf]]));
  expect([...clusters.keys()]).toEqual([`allowed.default.dc1.internal.${TestMesh.trustDomain}`]);
});

test('with another fetch timeout, the secrets have other names', () => {
  const mesh = new TestMesh().sidecar('web', { Config: { xds_fetch_timeout_ms: 4_000 } });
  const leaf = { certificate: '<certificate>', privateKey: '<key>' };
  const { secrets, listeners } = resourcesOf(mesh.state('web-sidecar-proxy'), new Map([['web', leaf]]));
  const names = ['callers~web~4000ms', 'leaf~web~4000ms'];
  expect([...secrets.keys()]).toEqual(expect.arrayContaining(names));
  for (const name of names) expect(JSON.stringify([...listeners])).toContain(name);
});

test.each([
  ['a sidecar', 'web-sidecar-proxy'],
  ['an ingress gateway', 'ingress'],
  ['a terminating gateway', 'exit'],
])('a new certificate and a new root change nothing but secrets: %s', (_, id) => {
  const configured = (word: string) => {
    const mesh = new TestMesh({}, word)
      .register({ service: 'legacy', port: 80 })
      .sidecar('web', { Upstreams: [{ DestinationName: 'api', LocalBindPort: 9191 }] })
      .sidecar('api')
      .entry({
        ...{ Kind: 'ingress-gateway', Name: 'ingress', TLS: { Enabled: true } },
        Listeners: [{ Port: 8443, Services: [{ Name: 'api' }] }],
      })
      .entry({ Kind: 'terminating-gateway', Name: 'exit', Services: [{ Name: 'legacy', CAFile: 'ca.pem' }] })
      .register({ service: 'ingress', kind: 'ingress-gateway', port: 8443 })
      .register({ service: 'exit', kind: 'terminating-gateway', port: 8443 });
    const state = mesh.state(id);
    const leaf = { certificate: `<certificate ${word}>`, privateKey: `<key ${word}>` };
    return resourcesOf(state, new Map(certificatesNeeded(state).map(({ service }) => [service, leaf])));
  };
  const { secrets: before, ...others } = configured('1');
  const { secrets: after, ...same } = configured('2');
  expect(same).toEqual(others);
  expect([...after.keys()]).toEqual([...before.keys()]);
  expect(after).not.toEqual(before);
});
