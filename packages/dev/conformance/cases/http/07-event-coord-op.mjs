import { scenario } from '../../lib/scenario.mjs';

export const event = scenario('event', 'dev', (t) => {
  t('list empty', 'GET /v1/event/list');
  t('fire without name', 'PUT /v1/event/fire/');
  t('fire', 'PUT /v1/event/fire/deploy', { body: 'payload' });
  t('fire without payload', 'PUT /v1/event/fire/restart');
  t('fire with filters', 'PUT /v1/event/fire/filtered?node=conf.*&service=web&tag=v1', { body: 'x' });
  t('fire with node filter', 'PUT /v1/event/fire/nodefilter?node=.*', { body: 'y' });
  t('fire with tag but no service', 'PUT /v1/event/fire/bad?tag=v1');
  t('fire with bad node expression', 'PUT /v1/event/fire/bad?node=%5B');
  t('fire with bad service expression', 'PUT /v1/event/fire/bad?service=%5B');
  t('fire with bad tag expression', 'PUT /v1/event/fire/bad?service=x&tag=%5B');
  t('fire in unknown dc', 'PUT /v1/event/fire/far?dc=nowhere');
  t('payload too large', 'PUT /v1/event/fire/big', { body: 'z'.repeat(2000), compare: 'none' });
  t('list', 'GET /v1/event/list', { until: (r) => r.json && r.json.length >= 3, index: { save: 'ev' } });
  t('list by name', 'GET /v1/event/list?name=deploy');
  t('list by unknown name', 'GET /v1/event/list?name=nothing');
  t('list bad index', 'GET /v1/event/list?index=abc');
  t('list waits', 'GET /v1/event/list?name=deploy', { capture: { EIDX: 'header:x-consul-index' } });
  t('list waited', 'GET /v1/event/list?name=deploy&index={{EIDX}}&wait=600ms', { ms: [550, 3000] });
  t('list wakes', 'GET /v1/event/list?name=deploy&index={{EIDX}}&wait=20s', {
    ms: [300, 6000],
    meanwhile: [{ after: 500, req: 'PUT /v1/event/fire/deploy', body: 'second' }],
  });
});

export const coordinate = scenario('coordinate', 'dev', (t, f) => {
  t('datacenters', 'GET /v1/coordinate/datacenters', { compare: 'shape' });
  t('nodes', 'GET /v1/coordinate/nodes', { until: (r) => r.json && r.json.length > 0, untilMs: 40000 });
  t('node', 'GET /v1/coordinate/node/{{NODE}}');
  t('unknown node', 'GET /v1/coordinate/node/nobody');
  t('nodes of another segment', 'GET /v1/coordinate/nodes?segment=alpha');
  f('register', 'PUT /v1/catalog/register', { body: { Node: 'cn', Address: '10.7.0.1' } });
  t('update', 'PUT /v1/coordinate/update', {
    body: { Node: 'cn', Coord: { Vec: [1, 2, 3, 4, 5, 6, 7, 8], Error: 1.5, Adjustment: 0.5, Height: 0.1 } },
  });
  t('updated', 'GET /v1/coordinate/node/cn', {
    until: (r) => r.status === 200,
    untilMs: 15000,
    extract: (r) => [r.json[0].Coord.Vec, r.json[0].Coord.Height],
  });
  t('update with too few dimensions', 'PUT /v1/coordinate/update', {
    body: { Node: 'cn', Coord: { Vec: [1], Error: 1.5, Adjustment: 0.5, Height: 0.1 } },
  });
  t('update of unknown node', 'PUT /v1/coordinate/update', {
    body: { Node: 'nobody', Coord: { Vec: [1, 2, 3, 4, 5, 6, 7, 8], Error: 1.5, Adjustment: 0.5, Height: 0.1 } },
  });
  t('update broken json', 'PUT /v1/coordinate/update', { body: '{' });
  f('clean', 'PUT /v1/catalog/deregister', { body: { Node: 'cn' } });
});

export default [event, coordinate];
