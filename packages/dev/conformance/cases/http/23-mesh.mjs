// Intentions as configuration, certificates, peering, exported services, virtual addresses: profile dev.
import { scenario } from '../../lib/scenario.mjs';

const F = (e) => encodeURIComponent(e);
const put = 'PUT /v1/config';
const I = '/v1/connect/intentions';
const entry = (Kind, Name, more = {}) => ({ body: { Kind, Name, ...more } });
const cat = 'PUT /v1/catalog/register';
const catGone = 'PUT /v1/catalog/deregister';

export const exact = scenario('intention-exact', 'dev', (t, f) => {
  const at = (s, d) => `${I}/exact?source=${s}&destination=${d}`;
  t('create', `PUT ${at('ix-web', 'ix-db')}`, { body: { Action: 'allow', Description: 'd' } });
  t('read', `GET ${at('ix-web', 'ix-db')}`);
  t('create a second', `PUT ${at('ix-api', 'ix-db')}`, { body: { Action: 'deny' } });
  t('create with meta', `PUT ${at('ix-m', 'ix-db')}`, { body: { Action: 'deny', Meta: { a: 'b' } } });
  t('create with a wildcard', `PUT ${at('*', 'ix-db')}`, { body: { Action: 'deny' } });
  t('update', `PUT ${at('ix-web', 'ix-db')}`, { body: { Action: 'deny' } });
  t('updated', `GET ${at('ix-web', 'ix-db')}`);
  t('with names in the body', `PUT ${at('ix-web', 'ix-db')}`, {
    body: { SourceName: 'ix-web', DestinationName: 'ix-db', Action: 'allow' },
  });
  t('with other names in the body', `PUT ${at('ix-web', 'ix-db')}`, {
    body: { SourceName: 'else', DestinationName: 'ix-db', Action: 'allow' },
  });
  t('without action', `PUT ${at('ix-x', 'ix-db')}`, { body: {} });
  t('with both action and permissions', `PUT ${at('ix-x', 'ix-db')}`, {
    body: { Action: 'allow', Permissions: [{ Action: 'deny', HTTP: { PathPrefix: '/' } }] },
  });
  t('permissions on a tcp service', `PUT ${at('ix-x', 'ix-db')}`, {
    body: { Permissions: [{ Action: 'deny', HTTP: { PathPrefix: '/' } }] },
  });
  f('http defaults', put, entry('service-defaults', 'ix-http', { Protocol: 'http' }));
  t('permissions', `PUT ${at('ix-web', 'ix-http')}`, {
    body: {
      Permissions: [
        {
          Action: 'allow',
          HTTP: { PathPrefix: '/v1', Methods: ['GET', 'HEAD'], Header: [{ Name: 'x-a', Exact: 'b', Invert: true }] },
        },
        { Action: 'deny', HTTP: { PathRegex: '/.*' } },
      ],
    },
  });
  t('permissions read', `GET ${at('ix-web', 'ix-http')}`);
  t('check of a pair with permissions', `GET ${I}/check?source=ix-web&destination=ix-http`);
  t('permission without slash', `PUT ${at('ix-y', 'ix-http')}`, {
    body: { Permissions: [{ Action: 'allow', HTTP: { PathPrefix: 'v1' } }] },
  });
  t('permission with two paths', `PUT ${at('ix-y', 'ix-http')}`, {
    body: { Permissions: [{ Action: 'allow', HTTP: { PathPrefix: '/a', PathExact: '/b' } }] },
  });
  t('permission of an unknown method', `PUT ${at('ix-y', 'ix-http')}`, {
    body: { Permissions: [{ Action: 'allow', HTTP: { Methods: ['FROB'] } }] },
  });
  t('permission that is empty', `PUT ${at('ix-y', 'ix-http')}`, {
    body: { Permissions: [{ Action: 'allow', HTTP: {} }] },
  });
  t('without source', `GET ${I}/exact?destination=ix-db`);
  t('without destination', `PUT ${I}/exact?source=ix-db`, { body: { Action: 'allow' } });
  t('unknown', `GET ${at('ix-none', 'ix-db')}`);
  t('source in a namespace', `GET ${at('team/ix-web', 'ix-db')}`);
  t('source in the default namespace', `GET ${at('default/ix-web', 'default/ix-db')}`);
  t('source in the default partition', `GET ${at('default/default/ix-web', 'ix-db')}`);
  t('with four parts', `GET ${at('a/b/c/d', 'ix-db')}`);
  t('by POST', `POST ${at('ix-web', 'ix-db')}`, { body: { Action: 'allow' } });
  t('as a configuration entry', 'GET /v1/config/service-intentions/ix-db');
  t('list by filter', `GET ${I}?filter=${F('DestinationName == "ix-db" and Action == "deny"')}`, { unordered: ['$'] });
  t('match', `GET ${I}/match?by=destination&name=ix-db`);
  t('match by source', `GET ${I}/match?by=source&name=ix-web`);
  t('match by exact names', `GET ${I}/match?by=destination&name=default/ix-db`);
  t(
    'entry with sources',
    put,
    entry('service-intentions', 'ix-ce', {
      Meta: { m: 'n' },
      Sources: [
        { Name: 'a', Action: 'allow', Description: 'x' },
        { Name: '*', Action: 'deny' },
        { Name: 'p', Peer: 'east', Action: 'allow' },
      ],
    }),
  );
  t('entry with sources read', 'GET /v1/config/service-intentions/ix-ce');
  t('list by filter on meta', `GET ${I}?filter=${F('Meta.m == "n"')}`, { unordered: ['$'] });
  t('entry with sources in the list', `GET ${I}?filter=${F('DestinationName == "ix-ce"')}`);
  t(
    'entry with a source twice',
    put,
    entry('service-intentions', 'ix-bad', {
      Sources: [
        { Name: 'a', Action: 'allow' },
        { Name: 'a', Action: 'deny' },
      ],
    }),
  );
  t('entry without sources', put, entry('service-intentions', 'ix-bad', {}));
  t('entry with a source without name', put, entry('service-intentions', 'ix-bad', { Sources: [{ Action: 'allow' }] }));
  t(
    'entry with a partial wildcard',
    put,
    entry('service-intentions', 'ix-bad', { Sources: [{ Name: 'a*', Action: 'allow' }] }),
  );
  t('legacy create beside an entry', `POST ${I}`, {
    body: { SourceName: 'z', DestinationName: 'ix-ce', Action: 'allow' },
  });
  t('legacy create', `POST ${I}`, {
    body: { SourceName: 'z', DestinationName: 'ix-leg', Action: 'allow' },
    capture: { ixl: 'ID' },
  });
  t('legacy read', `GET ${I}/{{ixl}}`);
  t('exact update of a legacy one', `PUT ${at('z', 'ix-leg')}`, { body: { Action: 'deny' } });
  t('legacy delete', `DELETE ${I}/{{ixl}}`);
  t('delete', `DELETE ${at('ix-web', 'ix-db')}`);
  t('deleted', `GET ${at('ix-web', 'ix-db')}`);
  t('delete again', `DELETE ${at('ix-web', 'ix-db')}`);
  t('delete without source', `DELETE ${I}/exact?destination=ix-db`);
  for (const n of ['ix-db', 'ix-http', 'ix-ce', 'ix-leg', 'ix-bad'])
    f(`clean ${n}`, `DELETE /v1/config/service-intentions/${n}`);
  f('clean defaults', 'DELETE /v1/config/service-defaults/ix-http');
});

export const certificates = scenario('certificates', 'dev', (t, f) => {
  f('settings', 'PUT /v1/connect/ca/configuration', {
    body: { Provider: 'consul', Config: { LeafCertTTL: '72h', IntermediateCertTTL: '8760h', RootCertTTL: '87600h' } },
  });
  t('roots', 'GET /v1/connect/ca/roots', { ignore: ['$.Roots[].Name'] });
  t('roots as pem', 'GET /v1/connect/ca/roots?pem=true');
  t('roots as pem without value', 'GET /v1/connect/ca/roots?pem', { compare: 'none' });
  t('roots with a bad pem value', 'GET /v1/connect/ca/roots?pem=maybe');
  t('agent roots', 'GET /v1/agent/connect/ca/roots', {
    until: (r) => r.headers['x-cache'] === 'HIT',
    ignore: ['$.Roots[].Name'],
  });
  t('leaf', 'GET /v1/agent/connect/ca/leaf/cert-web', {
    extract: (r) => r.json.ServiceURI.replace(/[0-9a-f-]{36}/, 'TD'),
  });
  t('leaf waits for the next one', 'GET /v1/agent/connect/ca/leaf/cert-web', {
    capture: { LEAF: 'header:x-consul-index' },
  });
  t('leaf waited', 'GET /v1/agent/connect/ca/leaf/cert-web?index={{LEAF}}&wait=500ms', { ms: [450, 3000] });
  t('leaf without a name', 'GET /v1/agent/connect/ca/leaf/');
  t('leaf in a namespace', 'GET /v1/agent/connect/ca/leaf/cert-web?ns=team');
  t('configuration', 'GET /v1/connect/ca/configuration');
  t('configuration with an unknown field', 'PUT /v1/connect/ca/configuration', {
    body: { Provider: 'consul', Frob: 1 },
  });
  t('configuration of a short root', 'PUT /v1/connect/ca/configuration', {
    body: { Provider: 'consul', Config: { LeafCertTTL: '72h', RootCertTTL: '1h' } },
  });
  t('configuration of an unknown key type', 'PUT /v1/connect/ca/configuration', {
    body: { Provider: 'consul', Config: { PrivateKeyType: 'moon' } },
  });
  t('configuration of vault without address', 'PUT /v1/connect/ca/configuration', {
    body: { Provider: 'vault', Config: {} },
  });
  t('authorize', 'POST /v1/agent/connect/authorize', {
    body: {
      Target: 'cert-db',
      ClientCertURI: 'spiffe://11111111-2222-3333-4444-555555555555.consul/ns/default/dc/dc1/svc/web',
      ClientCertSerial: '01',
    },
  });
  t('authorize a uri of an agent', 'POST /v1/agent/connect/authorize', {
    body: {
      Target: 'cert-db',
      ClientCertURI: 'spiffe://11111111-2222-3333-4444-555555555555.consul/agent/client/dc/dc1/id/x',
    },
  });
  t('authorize with a partition', 'POST /v1/agent/connect/authorize', {
    body: {
      Target: 'cert-db',
      ClientCertURI: 'spiffe://11111111-2222-3333-4444-555555555555.consul/ap/default/ns/default/dc/dc1/svc/web',
    },
  });
});

// needs an agent with gRPC over TLS: a profile of its own
export const peering = scenario('peering', 'peering', (t, f) => {
  t('list empty', 'GET /v1/peerings');
  t('read unknown', 'GET /v1/peering/nobody');
  t('read without a name', 'GET /v1/peering/');
  t('token without a name', 'POST /v1/peering/token', { body: {} });
  t('token broken json', 'POST /v1/peering/token', { body: '{' });
  t('token without body', 'POST /v1/peering/token', { body: '' });
  t('token with a bad name', 'POST /v1/peering/token', { body: { PeerName: 'a b' } });
  t('token with a partition', 'POST /v1/peering/token', { body: { PeerName: 'px', Partition: 'team' } });
  t('token', 'POST /v1/peering/token', {
    body: { PeerName: 'pe-east', Meta: { env: 'test' } },
    capture: { petok: 'PeeringToken' },
    ignore: ['$.PeeringToken'],
    extract: (r) =>
      r.json && r.json.PeeringToken
        ? Object.keys(JSON.parse(Buffer.from(r.json.PeeringToken, 'base64').toString())).sort()
        : r.text,
  });
  t('read', 'GET /v1/peering/pe-east');
  t('list', 'GET /v1/peerings');
  t('token again', 'POST /v1/peering/token', {
    body: { PeerName: 'pe-east', Meta: { env: 'prod' } },
    ignore: ['$.PeeringToken'],
  });
  t('token with a server address', 'POST /v1/peering/token', {
    body: { PeerName: 'pe-west', ServerExternalAddresses: ['198.18.0.1:8503'] },
    ignore: ['$.PeeringToken'],
    extract: (r) =>
      r.json && r.json.PeeringToken
        ? JSON.parse(Buffer.from(r.json.PeeringToken, 'base64').toString()).ManualServerAddresses
        : r.text,
  });
  t('token with a bad server address', 'POST /v1/peering/token', {
    body: { PeerName: 'pe-north', ServerExternalAddresses: ['nonsense'] },
    ignore: ['$.PeeringToken'],
  });
  t('establish without a token', 'POST /v1/peering/establish', { body: { PeerName: 'pe-in' } });
  t('establish without a name', 'POST /v1/peering/establish', { body: { PeeringToken: 'x' } });
  t('establish with nonsense', 'POST /v1/peering/establish', { body: { PeerName: 'pe-in', PeeringToken: 'nonsense' } });
  t('establish with empty json', 'POST /v1/peering/establish', {
    body: { PeerName: 'pe-in', PeeringToken: Buffer.from('{}').toString('base64') },
  });
  t('establish with itself', 'POST /v1/peering/establish', { body: { PeerName: 'pe-in', PeeringToken: '{{petok}}' } });
  t('establish by PUT', 'PUT /v1/peering/establish', { body: {} });
  t('list by filter', `GET /v1/peerings?filter=${F('Name == "pe-east"')}`, { unordered: ['$'] });
  t('delete', 'DELETE /v1/peering/pe-east');
  t('deleted', 'GET /v1/peering/pe-east', { until: (r) => r.status === 404 });
  t('delete unknown', 'DELETE /v1/peering/nobody');
  for (const n of ['pe-west', 'pe-north']) f(`clean ${n}`, `DELETE /v1/peering/${n}`);
  t('list after', 'GET /v1/peerings', { until: (r) => r.json && r.json.length === 0 });
});

export const exported = scenario('exported-services', 'dev', (t, f) => {
  t('nothing exported', 'GET /v1/exported-services');
  t('nothing imported', 'GET /v1/imported-services');
  f('node', cat, { body: { Node: 'en', Address: '10.9.5.1', Service: { ID: 'ew', Service: 'ex-web', Port: 1 } } });
  f(
    'entry',
    put,
    entry('exported-services', 'default', {
      Services: [
        { Name: 'ex-web', Consumers: [{ Peer: 'east' }, { Peer: 'west' }] },
        { Name: 'ex-none', Consumers: [{ Peer: 'east' }] },
      ],
    }),
  );
  t('exported', 'GET /v1/exported-services', {
    until: (r) => r.json && r.json.length > 0,
    unordered: ['$', '$[].Consumers.Peers'],
  });
  t('exported in a partition', 'GET /v1/exported-services?partition=team');
  t('exported to a peer, for the ui', 'GET /v1/internal/ui/exported-services?peer=east', { unordered: ['$'] });
  t('exported for the ui without peer', 'GET /v1/internal/ui/exported-services');
  t('imported', 'GET /v1/imported-services');
  f('clean entry', 'DELETE /v1/config/exported-services/default');
  f('clean node', catGone, { body: { Node: 'en' } });
});

export const ui = scenario('ui-modern', 'dev', (t, f) => {
  f('node', cat, {
    body: {
      Node: 'uin',
      Address: '10.9.7.1',
      NodeMeta: { a: 'b' },
      Service: { ID: 'uiw', Service: 'ui-web', Tags: ['t'], Port: 1, Meta: { 'external-source': 'nomad' } },
      Check: { CheckID: 'uic', Name: 'uic', ServiceID: 'uiw', Status: 'warning' },
    },
  });
  f('proxy', cat, {
    body: {
      Node: 'uin',
      Address: '10.9.7.1',
      Service: {
        Kind: 'connect-proxy',
        ID: 'uiwp',
        Service: 'ui-web-sidecar-proxy',
        Port: 20000,
        Proxy: {
          DestinationServiceName: 'ui-web',
          DestinationServiceID: 'uiw',
          Upstreams: [{ DestinationName: 'ui-db', LocalBindPort: 1 }],
        },
      },
    },
  });
  f('db', cat, {
    body: {
      Node: 'uin',
      Address: '10.9.7.1',
      Service: { ID: 'uid', Service: 'ui-db', Port: 2, Connect: { Native: true } },
    },
  });
  f('gateway node', cat, {
    body: {
      Node: 'uin',
      Address: '10.9.7.1',
      Service: { Kind: 'ingress-gateway', ID: 'uig', Service: 'ui-ig', Port: 3 },
    },
  });
  f(
    'gateway',
    put,
    entry('ingress-gateway', 'ui-ig', { Listeners: [{ Port: 8080, Protocol: 'tcp', Services: [{ Name: 'ui-web' }] }] }),
  );
  f('intention', `PUT ${I}/exact?source=ui-web&destination=ui-db`, { body: { Action: 'allow' } });
  const mine = (x) => /^ui-/.test(x.Name);
  t('services', 'GET /v1/internal/ui/services', { where: mine, unordered: ['$'] });
  t('services by filter', `GET /v1/internal/ui/services?filter=${F('Service.Service == "ui-web"')}`, {
    compare: 'none',
  });
  t('nodes', `GET /v1/internal/ui/nodes?filter=${F('Node == "uin"')}`, { unordered: ['$[].Services', '$[].Checks'] });
  t('node', 'GET /v1/internal/ui/node/uin', { unordered: ['$.Services', '$.Checks'] });
  t('topology', 'GET /v1/internal/ui/service-topology/ui-web?kind=', { unordered: ['$.Upstreams', '$.Downstreams'] });
  t('topology without kind', 'GET /v1/internal/ui/service-topology/ui-web');
  t('topology of a target', 'GET /v1/internal/ui/service-topology/ui-db?kind=', {
    unordered: ['$.Upstreams', '$.Downstreams'],
  });
  t('topology of a gateway', 'GET /v1/internal/ui/service-topology/ui-ig?kind=ingress-gateway');
  t('topology without a name', 'GET /v1/internal/ui/service-topology/?kind=');
  t('gateway services', 'GET /v1/internal/ui/gateway-services-nodes/ui-ig');
  t('gateway services without a name', 'GET /v1/internal/ui/gateway-services-nodes/');
  t('gateway intentions', 'GET /v1/internal/ui/gateway-intentions/ui-ig');
  t('gateway intentions without a name', 'GET /v1/internal/ui/gateway-intentions/');
  t('catalog overview', 'GET /v1/internal/ui/catalog-overview', {
    compare: 'none',
    extract: (r) => Object.keys(r.json).sort(),
  });
  t('metrics proxy is off', 'GET /v1/internal/ui/metrics-proxy/api/v1/query');
  t('health of the ingress', 'GET /v1/health/ingress/ui-web');
  t('services of the ingress', 'GET /v1/catalog/gateway-services/ui-ig');
  f('clean gateway', 'DELETE /v1/config/ingress-gateway/ui-ig');
  f('clean intention', `DELETE ${I}/exact?source=ui-web&destination=ui-db`);
  f('clean', catGone, { body: { Node: 'uin' } });
});

export const operator = scenario('operator-modern', 'dev', (t) => {
  t('autopilot configuration', 'GET /v1/operator/autopilot/configuration', {
    ignore: ['$.ModifyIndex', '$.CreateIndex'],
    drop: ['$.CleanupDeadServers', '$.LastContactThreshold', '$.MaxTrailingLogs', '$.ServerStabilizationTime'],
  });
  t('autopilot configuration of enterprise', 'PUT /v1/operator/autopilot/configuration', {
    body: {
      CleanupDeadServers: true,
      LastContactThreshold: '200ms',
      MaxTrailingLogs: 250,
      ServerStabilizationTime: '10s',
      MinQuorum: 0,
      RedundancyZoneTag: '',
      DisableUpgradeMigration: false,
      UpgradeVersionTag: '',
    },
  });
  t('autopilot state', 'GET /v1/operator/autopilot/state', {
    until: (r) => r.json && r.json.Healthy === true,
    untilMs: 30000,
    drop: ['$.Servers.*.TribuneVersion'],
    ignore: [
      '$.Servers.*.LastContact',
      '$.Servers.*.StableSince',
      '$.Servers.*.Version',
      '$.Servers.*.LastIndex',
      '$.Servers.*.LastTerm',
    ],
  });
  t('autopilot health', 'GET /v1/operator/autopilot/health', {
    ignore: ['$.Servers[].Version', '$.Servers[].LastContact'],
  });
  t('usage', 'GET /v1/operator/usage', { compare: 'shape' });
  t('usage of everything', 'GET /v1/operator/usage?global', { compare: 'shape' });
  t('utilization', 'GET /v1/operator/utilization');
  t('raft configuration', 'GET /v1/operator/raft/configuration', {
    ignore: ['$.Servers[].ProtocolVersion', '$.Index'],
  });
  t('transfer leader without another server', 'POST /v1/operator/raft/transfer-leader');
  t('transfer leader to nobody', 'POST /v1/operator/raft/transfer-leader?id=nobody');
  t('transfer leader by PUT', 'PUT /v1/operator/raft/transfer-leader');
  t('keyring local only', 'GET /v1/operator/keyring?local-only=true');
  t('keyring bad local only', 'GET /v1/operator/keyring?local-only=maybe');
  t('keyring use without encryption', 'PUT /v1/operator/keyring', {
    body: { Key: 'pUqJrVyVRj5jsiYEkM/tFQYfWyJIv4s3XkvDwy7Cu5s=' },
  });
  t('keyring delete without encryption', 'DELETE /v1/operator/keyring', {
    body: { Key: 'pUqJrVyVRj5jsiYEkM/tFQYfWyJIv4s3XkvDwy7Cu5s=' },
  });
  t('federation state', 'GET /v1/internal/federation-state/dc1', { compare: 'none' });
  t('federation gateways', 'GET /v1/internal/federation-states/mesh-gateways');
});

export default [exact, certificates, peering, exported, ui, operator];
