import { upstreamTls } from './tls';

const NEWEST = { TLSMinVersion: 'TLSv1_3' };

test.each([
  [{}, undefined],
  [{ Incoming: NEWEST }, 'TLSv1_3'],
  [{ Outgoing: NEWEST }, 'TLSv1_3'],
  [{ Incoming: NEWEST, Outgoing: { TLSMaxVersion: 'TLSv1_2' } }, 'TLSv1_2'],
])('with %j, the highest version that proxies offer is %s', (TLS, tlsMaximumProtocolVersion) => {
  const target = { sni: 'api', spiffeIds: [], trustDomain: 'a.consul' };
  const socket = upstreamTls(target, { identity: 'web', mesh: { TLS }, settings: {} } as never);
  expect(socket).toMatchObject({ typedConfig: { commonTlsContext: { tlsParams: { tlsMaximumProtocolVersion } } } });
});
