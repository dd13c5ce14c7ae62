import { CLUSTER_ID, PEERING } from '@tribune/model';
import { Harness } from '@tribune/state-store/testing';
import { requireImports } from './migrated-imports';

const founding = { type: 'entry-set', ...CLUSTER_ID, value: '"id"' };
const peering = (State) => ({ type: 'entry-set', kind: PEERING, name: 'east', value: JSON.stringify({ State }) });

function asking(commands) {
  const harness = new Harness();
  for (const command of commands) harness.apply(command);
  return () => requireImports(harness.tables, 'east');
}

test.each([
  ['before the cutover', [peering('ACTIVE')]],
  ['after the cutover', [peering('ACTIVE'), founding]],
])("the services of Consul's peer are unknown %s", (_when, commands) => {
  expect(asking(commands)).toThrow('has not sent its services');
});

test.each([
  ['an unknown peer', [founding]],
  ['a new peer', [founding, peering('ACTIVE')]],
  ['a peer that has never connected', [peering('PENDING'), founding]],
])('%s has no services', (_who, commands) => {
  expect(asking(commands)).not.toThrow();
});
