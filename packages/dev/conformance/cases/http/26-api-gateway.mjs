// Which routes an API gateway binds, and what it says of the others. Profile dev.
import { scenario } from '../../lib/scenario.mjs';

const TYPES = { 'http-route': 'Rules', 'tcp-route': 'Services' };
const parent = (SectionName, Name = 'ag-gate') => ({ Kind: 'api-gateway', Name, SectionName });
const listener = (Name, Port, Protocol, more = {}) => ({ Name, Port, Protocol, ...more });
const withCertificate = (Name) => ({ TLS: { Certificates: [{ Kind: 'inline-certificate', Name }] } });

export default scenario('api-gateway', 'dev', (t, f) => {
  const entries = [];
  const set = (Kind, Name, more) => {
    entries.unshift(`${Kind}/${Name}`);
    f(`${Kind} ${Name}`, 'PUT /v1/config', { body: { Kind, Name, ...more } });
  };
  const route = (Kind, Name, service, Parents, more = {}) => {
    const Services = [service].flat().map((one) => ({ Name: one }));
    set(Kind, Name, { Parents, [TYPES[Kind]]: Kind === 'tcp-route' ? Services : [{ Services }], ...more });
  };
  set('service-defaults', 'ag-web', { Protocol: 'http' });
  set('service-defaults', 'ag-grpc', { Protocol: 'grpc' });
  set('api-gateway', 'ag-gate', {
    Listeners: [
      listener('web', 8080, 'http', { Hostname: '*.example.com' }),
      listener('one', 8081, 'http', { Hostname: 'one.example.com' }),
      listener('raw', 9090, 'tcp'),
    ],
  });
  set('api-gateway', 'ag-broken', { Listeners: [listener('tls', 8443, 'http', withCertificate('ag-missing'))] });
  route('http-route', 'ag-everywhere', 'ag-web', [parent('')]);
  route('http-route', 'ag-host', 'ag-web', [parent('web')], { Hostnames: ['a.example.com', 'b.example.org'] });
  route('http-route', 'ag-other-host', 'ag-web', [parent('one')], { Hostnames: ['two.example.com'] });
  route('http-route', 'ag-grpc', 'ag-grpc', [parent('web')]);
  route('http-route', 'ag-mixed', ['ag-grpc', 'ag-web'], [parent('web')]);
  route('http-route', 'ag-nothing', [], [parent('web')]);
  route('http-route', 'ag-lost', 'ag-web', [parent('nowhere'), parent('', 'ag-none'), parent('tls', 'ag-broken')]);
  route('http-route', 'ag-wrong-listener', 'ag-web', [parent('raw')]);
  route('tcp-route', 'ag-tcp', 'ag-db', [parent('raw')]);
  route('tcp-route', 'ag-tcp2', 'ag-db2', [parent('')]);
  route('tcp-route', 'ag-tcp-http', 'ag-web', [parent('raw')]);
  const read = (kind, name, sleep) =>
    t(`${kind} ${name}`, `GET /v1/config/${kind}/${name}`, {
      ignore: ['$.Status.Conditions[].LastTransitionTime', '$.ModifyIndex'],
      unordered: ['$.Listeners[].Routes', '$.Services.*'],
      sleep,
    });
  // Both sides have come to rest by then.
  read('api-gateway', 'ag-gate', 1_000);
  for (const name of ['ag-gate', 'ag-broken']) read('bound-api-gateway', name);
  read('api-gateway', 'ag-broken');
  for (const entry of [...entries].reverse()) if (/-route/.test(entry)) read(...entry.split('/'));
  t('topology of the gateway', 'GET /v1/internal/ui/service-topology/ag-gate?kind=api-gateway', {
    unordered: ['$.Upstreams', '$.Downstreams'],
  });
  f('clean ag-gate', 'DELETE /v1/config/api-gateway/ag-gate');
  t('route without its gateway', 'GET /v1/config/http-route/ag-everywhere', {
    ignore: ['$.Status.Conditions[].LastTransitionTime', '$.ModifyIndex'],
    sleep: 500,
  });
  entries.splice(entries.indexOf('api-gateway/ag-gate'), 1);
  for (const name of entries) f(`clean ${name}`, `DELETE /v1/config/${name}`);
  t('bound gateways after all', 'GET /v1/config/bound-api-gateway', { sleep: 500 });
});
