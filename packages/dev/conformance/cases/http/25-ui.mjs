// Who connects to whom, as the web UI shows it: transparent proxies, routing, gateways, intentions. Profile dev.
import { scenario } from '../../lib/scenario.mjs';

const NODES = ['ut1', 'ut2'];
const service = (Node, ID, Service, more = {}, status = 'passing') => ({
  body: {
    Node,
    Address: `10.9.8.${Node.slice(2)}`,
    Service: { ID, Service, Port: 80, ...more },
    Check: { CheckID: `${ID}-check`, Name: 'alive', ServiceID: ID, Status: status },
  },
});
const proxy = (of, Proxy) => ({
  Kind: 'connect-proxy',
  Proxy: { DestinationServiceName: of, DestinationServiceID: of, ...Proxy },
});
const upstream = (DestinationName, LocalBindPort) => ({ DestinationName, LocalBindPort });

export default scenario('ui-topology', 'dev', (t, f) => {
  const register = (...given) => f(`${given[0]} ${given[1]}`, 'PUT /v1/catalog/register', service(...given));
  const entries = [];
  const set = (Kind, Name, more) => {
    entries.unshift(`${Kind}/${Name}`);
    f(`${Kind} ${Name}`, 'PUT /v1/config', { body: { Kind, Name, ...more } });
  };
  register('ut1', 'ut-web', 'ut-web', { Tags: ['b', 'a'] });
  register('ut2', 'ut-web', 'ut-web', { Tags: ['c', 'a'], Meta: { 'external-source': 'kubernetes' } }, 'critical');
  register('ut1', 'ut-api', 'ut-api', {}, 'warning');
  register('ut2', 'ut-api', 'ut-api');
  register('ut1', 'ut-db', 'ut-db');
  register('ut1', 'ut-admin', 'ut-admin', { Connect: { Native: true } });
  const transparent = { Mode: 'transparent' };
  register('ut1', 'ut-web-p', 'ut-web-proxy', proxy('ut-web', transparent), 'warning');
  register('ut2', 'ut-web-p', 'ut-web-proxy', proxy('ut-web', transparent));
  register('ut1', 'ut-api-p', 'ut-api-proxy', proxy('ut-api', { ...transparent, Upstreams: [upstream('ut-old', 1)] }));
  register('ut2', 'ut-api-p', 'ut-api-proxy', proxy('ut-api', { Upstreams: [upstream('ut-db', 1)] }));
  register('ut1', 'ut-in', 'ut-in', { Kind: 'ingress-gateway' });
  register('ut1', 'ut-out', 'ut-out', { Kind: 'terminating-gateway' });
  for (const name of ['ut-web', 'ut-api', 'ut-old']) set('service-defaults', name, { Protocol: 'http' });
  set('service-resolver', 'ut-old', { Redirect: { Service: 'ut-web' } });
  set('ingress-gateway', 'ut-in', {
    Listeners: [
      { Port: 80, Protocol: 'http', Services: [{ Name: 'ut-web', Hosts: ['web.example', 'www.example'] }] },
      { Port: 81, Protocol: 'http', Services: [{ Name: 'ut-api' }] },
    ],
  });
  set('terminating-gateway', 'ut-out', { Services: [{ Name: 'ut-db' }, { Name: 'ut-later' }] });
  set('service-intentions', 'ut-db', {
    Sources: [
      { Name: '*', Action: 'deny' },
      { Name: 'ut-web', Action: 'allow' },
    ],
    Meta: { 'external-source': 'kubernetes' },
  });
  set('service-intentions', 'ut-web', {
    Sources: [
      { Name: 'ut-admin', Action: 'deny' },
      { Name: 'ut-api', Permissions: [{ Action: 'allow', HTTP: { PathPrefix: '/' } }] },
    ],
  });
  const mine = ({ Name }) => Name.startsWith('ut-');
  t('services', 'GET /v1/internal/ui/services', { where: mine, unordered: ['$'] });
  t('services by filter', `GET /v1/internal/ui/services?filter=${encodeURIComponent('Node.Node == "ut2"')}`, {
    unordered: ['$'],
  });
  t('services by an invalid filter', 'GET /v1/internal/ui/services?filter=Nope+==+1');
  t('services of a peer', 'GET /v1/internal/ui/services?peer=east');
  t('nodes by service', `GET /v1/internal/ui/nodes?filter=${encodeURIComponent('Services is empty')}`, {
    unordered: ['$'],
  });
  t('unknown node', 'GET /v1/internal/ui/node/ut3');
  t('node without a name', 'GET /v1/internal/ui/node/');
  const sides = { unordered: ['$.Upstreams', '$.Downstreams'] };
  for (const name of ['ut-web', 'ut-api', 'ut-db', 'ut-admin', 'ut-old', 'ut-none'])
    t(`topology of ${name}`, `GET /v1/internal/ui/service-topology/${name}?kind=`, sides);
  t('topology of ut-in', 'GET /v1/internal/ui/service-topology/ut-in?kind=ingress-gateway', sides);
  t('topology of another kind', 'GET /v1/internal/ui/service-topology/ut-out?kind=terminating-gateway');
  for (const name of ['ut-in', 'ut-out', 'ut-none']) {
    t(`services behind ${name}`, `GET /v1/internal/ui/gateway-services-nodes/${name}`, { unordered: ['$'] });
    t(`intentions behind ${name}`, `GET /v1/internal/ui/gateway-intentions/${name}`, { unordered: ['$'] });
  }
  for (const name of entries) f(`clean ${name}`, `DELETE /v1/config/${name}`);
  for (const Node of NODES) f(`clean ${Node}`, 'PUT /v1/catalog/deregister', { body: { Node } });
});
