import type { Command } from '@tribune/state-store';
import { DutyWorld } from '../testing/duty-world';
import { BindApiGateways } from './bind-api-gateways';

const entry = (kind: string, name: string, more: object): Command => ({
  type: 'entry-set',
  kind,
  name,
  value: JSON.stringify({ Kind: kind, Name: name, ...more }),
});
const GATEWAY = entry('api-gateway', 'gate', { Listeners: [{ Name: 'raw', Port: 80, Protocol: 'tcp' }] });
const ROUTE = entry('tcp-route', 'db', {
  Parents: [{ Kind: 'api-gateway', Name: 'gate' }],
  Services: [{ Name: 'db' }],
});

let world: DutyWorld;
let duty: BindApiGateways;
beforeEach(() => {
  world = new DutyWorld();
  duty = new BindApiGateways(world.collaborators);
});
afterEach(() => duty.end());

const routesOfGateway = (): unknown => {
  const row = world.machine.view.tables.entries.get('bound-api-gateway', 'gate');
  return row && (JSON.parse(row.value) as { Listeners: { Routes: unknown }[] }).Listeners[0]!.Routes;
};

it('binds routes when they come, and rests afterwards', async () => {
  duty.begin();
  world.apply(GATEWAY);
  await world.settle(100);
  expect(routesOfGateway()).toBeNull();
  world.apply(ROUTE);
  await world.settle(100);
  expect(routesOfGateway()).toEqual([{ Kind: 'tcp-route', Name: 'db', SectionName: '' }]);
  const written = world.proposed.length;
  await world.settle(60_000);
  expect(world.proposed).toHaveLength(written);
  world.apply({ type: 'entry-delete', kind: 'tcp-route', name: 'db' });
  await world.settle(100);
  expect(routesOfGateway()).toEqual([]);
});

it('answers a change after a rest at once', async () => {
  duty.begin();
  await world.settle(100);
  world.apply(GATEWAY);
  await world.settle(0);
  expect(routesOfGateway()).toBeNull();
});

it('deletes what was bound to a gateway that is gone', async () => {
  world.apply(GATEWAY);
  duty.begin();
  await world.settle(100);
  world.apply({ type: 'entry-delete', kind: 'api-gateway', name: 'gate' });
  await world.settle(100);
  expect(routesOfGateway()).toBeUndefined();
});

it('tries again after a failed write, and writes nothing after its term', async () => {
  world.apply(GATEWAY);
  world.failing = 'no quorum';
  duty.begin();
  await world.settle(100);
  expect(routesOfGateway()).toBeUndefined();
  world.failing = '';
  await world.settle(1_000);
  expect(routesOfGateway()).toBeNull();
  duty.end();
  world.apply(ROUTE);
  await world.settle(5_000);
  expect(routesOfGateway()).toBeNull();
});
